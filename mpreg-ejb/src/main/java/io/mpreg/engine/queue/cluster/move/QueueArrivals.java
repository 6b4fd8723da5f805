package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.protocol.OwnerFrames;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of moves. A queue that is handed over is served only after its last batch, or
 * once its sender is lost or silent, so that no new message overtakes the old ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class QueueArrivals {
    private static final long SILENCE_MILLIS = 30_000;
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final Map<String, HandOver> handOvers = new ConcurrentHashMap<>();

    /** The last batch of each source, whose confirmation may not have arrived. */
    private final Map<Source, CompletableFuture<Set<Ulid>>> lastBatches = new ConcurrentHashMap<>();

    private record HandOver(Member from, long heardAt) {}

    private record Source(LiveQueue into, String node, long created) {}

    QueueArrivals(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        context.cluster().onRequest(OwnerFrames.TRANSFER, this::receive);
        context.cluster().onLost(member -> context.execute(this::tidy));
    }

    CompletableFuture<byte[]> receive(Member from, byte[] request) {
        long millis = context.shared().millis();
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(
                        bytes -> store(from, TransferBatch.of(bytes, millis)), context::execute)
                .thenApply(done -> new byte[0]);
    }

    /** Serves the queues whose hand-over has broken off. */
    void tidy() {
        lastBatches.keySet().removeIf(source -> source.into.isClosed());
        handOvers.forEach(
                (name, one) -> {
                    if (!context.cluster().members().contains(one.from)
                            || context.now() - one.heardAt > SILENCE_MILLIS) {
                        serve(name);
                    }
                });
    }

    private void serve(String name) {
        handOvers.remove(name);
        directory.arriving(name, false);
    }

    private CompletableFuture<Void> store(Member from, TransferBatch batch) {
        String name = batch.definition().name();
        LiveQueue queue =
                batch.handOver() ? adopt(from, batch.definition()) : directory.served(name);
        if (queue == null || !queue.pin()) {
            // The sender learns first that this node is leaving, and then chooses another.
            return context.cluster()
                    .catalog()
                    .propagated()
                    .thenRun(
                            () -> {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "node '"
                                                + context.cluster().self().node()
                                                + "' does not take the queue now");
                            });
        }
        return queue.unpinAfter(
                        () ->
                                storeOnce(
                                        new Source(
                                                queue, from.node(), batch.definition().created()),
                                        batch))
                .thenCompose(
                        stored -> {
                            if (!batch.last()) {
                                return CompletableFuture.completedFuture(null);
                            }
                            serve(name);
                            return context.cluster().catalog().propagated();
                        });
    }

    private CompletableFuture<Void> storeOnce(Source source, TransferBatch batch) {
        CompletableFuture<Set<Ulid>> mine = new CompletableFuture<>();
        CompletableFuture<Set<Ulid>> before =
                Objects.requireNonNullElse(
                        lastBatches.put(source, mine), CompletableFuture.completedFuture(Set.of()));
        Set<Ulid> ids =
                batch.messages().stream()
                        .map(one -> one.message().head().id())
                        .collect(Collectors.toSet());
        return before.thenCompose(
                        known ->
                                new BatchImport(source.into, batch)
                                        .run(batch.first() ? known : Set.of(), context::execute))
                .whenComplete(
                        (stored, failure) -> mine.complete(failure == null ? ids : before.join()));
    }

    /* The queue here counts as older than any rest at the sender, because it has the older messages. */
    private @Nullable LiveQueue adopt(Member from, StoredQueue definition) {
        String name = definition.name();
        if (directory.hosts().isLeaving()) {
            return null;
        }
        if (context.host().own(name) == null) {
            directory.arriving(name, true);
        }
        handOvers.put(name, new HandOver(from, context.now()));
        return context.host().adopt(definition.placed(0, definition.created() - 1, ""));
    }
}
