package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueKeeper;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of moves. This node becomes the home of a queue that is handed over only after
 * its last batch, or once its sender is lost or silent, so that no new message overtakes the old
 * ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class QueueArrivals {
    /** The request to store a {@link TransferBatch}. */
    static final MemberQuestion<byte[], Nothing> TRANSFER =
            MemberQuestion.of(FrameType.QUEUE_TRANSFER, BodyCodec.BYTES, BodyCodec.NOTHING)
                    .within(Duration.ofSeconds(20));

    private static final long SILENCE_MILLIS = 30_000;
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final QueueKeeper keeper;
    private final Map<String, HandOver> handOvers = new ConcurrentHashMap<>();

    /** The last batch of each source, whose confirmation may not have arrived. */
    private final Map<Source, CompletableFuture<Set<Ulid>>> lastBatches = new ConcurrentHashMap<>();

    private record HandOver(Member from, long heardAt) {}

    private record Source(LiveQueue into, String node, int number) {}

    QueueArrivals(OwnerContext context, QueueDirectory directory, QueueKeeper keeper) {
        this.keeper = keeper;
        this.context = context;
        this.directory = directory;
        context.cluster().questions().answerLater(TRANSFER, this::receive);
        context.cluster().onLost(member -> context.workers().execute(this::tidy));
    }

    private CompletableFuture<Nothing> receive(Member from, byte[] request) {
        long millis = context.shared().millis();
        // A node that has just started may not know the queue yet.
        return context.cluster()
                .standing()
                .whenCurrent()
                .thenApply(current -> request)
                .thenComposeAsync(
                        bytes -> store(from, TransferBatch.of(bytes, millis)), context.workers())
                .thenApply(done -> Nothing.VALUE);
    }

    /** Serves the queues whose hand-over has broken off. */
    void tidy() {
        lastBatches.keySet().removeIf(source -> source.into.isClosed());
        handOvers.forEach(
                (name, one) -> {
                    if (!context.cluster().members().contains(one.from)
                            || context.now() - one.heardAt > SILENCE_MILLIS) {
                        if (context.registry().isWritable()) {
                            serve(name, one.from);
                        }
                    }
                });
    }

    private CompletableFuture<Void> serve(String name, Member from) {
        KnownQueue known = context.definitions().find(name);
        CompletableFuture<Boolean> moved =
                known != null && known.home().equals(QueueHome.node(from.node()))
                        ? context.definitions().move(known, context.here())
                        : CompletableFuture.completedFuture(false);
        return moved.thenAccept(
                any -> {
                    handOvers.remove(name);
                    keeper.arriving(name, false);
                });
    }

    /** Returns whether the registry's queue of a name is the one that a batch is of. */
    private boolean isDefined(String name, long id) {
        KnownQueue known = context.definitions().find(name);
        return known != null && known.ids().contains(id);
    }

    private @Nullable LiveQueue pinForMerge(StoredQueue definition) {
        return isDefined(definition.name(), definition.id())
                ? directory.pin(definition.name())
                : null;
    }

    private CompletableFuture<Void> store(Member from, TransferBatch batch) {
        String name = batch.definition().name();
        LiveQueue queue =
                batch.handOver()
                        ? adopt(from, batch.definition())
                        : pinForMerge(batch.definition());
        if (queue == null) {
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
                                        new Source(queue, from.node(), batch.definition().number()),
                                        batch))
                .thenCompose(
                        stored ->
                                batch.last() && batch.handOver()
                                        ? serve(name, from)
                                        : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> storeOnce(Source source, TransferBatch batch) {
        CompletableFuture<Set<Ulid>> mine = new CompletableFuture<>();
        CompletableFuture<Set<Ulid>> before =
                Objects.requireNonNullElse(
                        lastBatches.put(source, mine), CompletableFuture.completedFuture(Set.of()));
        Set<Ulid> ids = batch.ids();
        return before.thenCompose(
                        known ->
                                new BatchImport(source.into, batch)
                                        .run(batch.first() ? known : Set.of(), context.workers()))
                .whenComplete(
                        (stored, failure) -> mine.complete(failure == null ? ids : before.join()));
    }

    /**
     * Returns the pinned queue that takes a hand-over; null if this node takes none, or still has
     * another queue of that name.
     */
    private @Nullable LiveQueue adopt(Member from, StoredQueue definition) {
        String name = definition.name();
        LiveQueue own = context.host().own().find(name);
        if (directory.hosts().isLeaving()
                || !isDefined(name, definition.id())
                || (own != null
                        && !(isDefined(name, context.here().idOf(own.definition()))
                                && !own.isLeaving()))) {
            return null;
        }
        keeper.arriving(name, true);
        LiveQueue queue;
        try {
            queue = context.host().adopt(definition);
        } catch (MpregException e) {
            keeper.arriving(name, handOvers.containsKey(name));
            throw e;
        }
        handOvers.put(name, new HandOver(from, context.now()));
        return queue.pin() ? queue : null;
    }
}
