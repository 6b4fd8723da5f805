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
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of merges.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class QueueArrivals {
    /** The time for which a sender waits for an answer. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The request to store a {@link TransferBatch}. */
    static final MemberQuestion<byte[], Nothing> TRANSFER =
            MemberQuestion.of(FrameType.QUEUE_TRANSFER, BodyCodec.BYTES, BodyCodec.NOTHING)
                    .within(PATIENCE);

    private static final long SILENCE_MILLIS = 30_000;
    private final OwnerContext context;
    private final QueueDirectory directory;

    /** The last batch of each source, for queues that keep no receipts or have displaced them. */
    private final Map<Source, Stored> lastBatches = new ConcurrentHashMap<>();

    /**
     * The last import of each queue. They take turns, as two sources can have the same messages.
     */
    private final Map<LiveQueue, CompletableFuture<?>> imports = new ConcurrentHashMap<>();

    /** The sender of a kind of batches. A dead letter has the id of its retained message. */
    private record Source(LiveQueue into, String node, int number, boolean retained) {}

    /**
     * The trace of a batch.
     *
     * @param ids those of its messages that are stored as ordinary ones
     * @param begin the offset from which a stream has its messages; else negative
     */
    private record Stored(Set<Ulid> ids, long begin) {
        static final Stored NOTHING = new Stored(Set.of(), -1);
    }

    QueueArrivals(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        new LogProbes(context, directory).start();
        context.cluster().questions().answerLater(TRANSFER, this::receive);
    }

    private CompletableFuture<Nothing> receive(Member from, byte[] request) {
        long millis = context.shared().millis();
        return whenCurrent(context, () -> store(from, TransferBatch.of(request, millis)))
                .thenApply(done -> Nothing.VALUE);
    }

    /** Does work on a worker once this node knows all queues, which it may not after its start. */
    static <T> CompletableFuture<T> whenCurrent(
            OwnerContext context, Supplier<CompletableFuture<T>> work) {
        return context.cluster()
                .standing()
                .whenCurrent()
                .thenComposeAsync(current -> work.get(), context.workers());
    }

    /** Refuses a request that has had no effect. */
    static <T> CompletableFuture<T> refuse(OwnerContext context) {
        // The reason may be that this node is stopping. So refuse only once the sender has this
        // node's latest announcements. Otherwise the sender could choose this node again.
        return context.cluster()
                .catalog()
                .propagated()
                .thenApply(
                        known -> {
                            throw MpregException.of(
                                    ErrorCode.UNAVAILABLE,
                                    "node '"
                                            + context.cluster().self().node()
                                            + "' does not take the queue now",
                                    Map.of("uncertain", false));
                        });
    }

    /** Returns whether the sender of a hand-over is lost or silent. */
    static boolean isGone(OwnerContext context, Member sender, long heardAt) {
        return !context.cluster().members().contains(sender)
                || context.now() - heardAt > SILENCE_MILLIS;
    }

    /** Forgets the batches of closed queues. */
    void tidy() {
        lastBatches.keySet().removeIf(source -> source.into.isClosed());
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
        LiveQueue queue = pinForMerge(batch.definition());
        return queue == null
                ? refuse(context)
                : queue.pins().unpinAfter(() -> storeOnce(from, queue, batch));
    }

    private CompletableFuture<Void> storeOnce(Member from, LiveQueue queue, TransferBatch batch) {
        Source source =
                new Source(queue, from.node(), batch.definition().number(), batch.retained());
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        CompletableFuture<?> before = imports.put(queue, mine);
        CompletableFuture<?> turn =
                before == null ? CompletableFuture.completedFuture(true) : before;
        return turn.thenCompose(over -> storeFrom(source, queue, batch))
                .whenComplete(
                        (stored, failure) -> {
                            imports.remove(queue, mine);
                            mine.complete(true);
                        });
    }

    private CompletableFuture<Void> storeFrom(Source source, LiveQueue queue, TransferBatch batch) {
        Stored known = lastBatches.getOrDefault(source, Stored.NOTHING);
        Optional<LiveStream> stream = queue.stream();
        if (batch.retained() && stream.isPresent()) {
            RetainedImport appends = new RetainedImport(queue, stream.get(), batch);
            return appends.run(known.begin, context.workers())
                    .whenComplete(
                            (stored, failure) ->
                                    lastBatches.put(source, new Stored(Set.of(), appends.begin())));
        }
        Set<Ulid> ids = batch.ids();
        return new BatchImport(queue, batch)
                .run(batch.first() ? known.ids : Set.of(), context.workers())
                .thenRun(() -> lastBatches.put(source, new Stored(ids, -1)));
    }
}
