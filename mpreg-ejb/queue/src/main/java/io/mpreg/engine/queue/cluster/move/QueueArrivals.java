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
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of merges, and of the hand-overs of stopping nodes of 0.3.0. This node becomes
 * the home of a queue that is handed over only after its last batch, or once its sender is lost or
 * silent, so that no new message overtakes the old ones. A stream needs its last batch: its sender
 * keeps the log until then, and may go on with it.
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
    private final QueueKeeper keeper;
    private final StreamArrivals streams;
    private final Map<String, HandOver> handOvers = new ConcurrentHashMap<>();

    /** The last batch of each source, whose confirmation may not have arrived. */
    private final Map<Source, CompletableFuture<Stored>> lastBatches = new ConcurrentHashMap<>();

    private record HandOver(Member from, long heardAt, boolean isStream) {}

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

    QueueArrivals(OwnerContext context, QueueDirectory directory, QueueKeeper keeper) {
        this.keeper = keeper;
        this.context = context;
        this.directory = directory;
        this.streams = new StreamArrivals(context, directory);
        context.cluster().questions().answerLater(TRANSFER, this::receive);
        context.cluster().onLost(member -> context.workers().execute(this::tidy));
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

    /** Serves the queues whose hand-over has broken off, and gives such streams back. */
    void tidy() {
        streams.tidy();
        lastBatches.keySet().removeIf(source -> source.into.isClosed());
        handOvers.forEach(
                (name, one) -> {
                    if (!isGone(context, one.from, one.heardAt)) {
                        return;
                    }
                    if (one.isStream) {
                        giveBack(name, one);
                    } else if (context.registry().isWritable()) {
                        serve(name, one.from);
                    }
                });
    }

    /*
     * Abandons the hand-over of a stream. The stream stays assigned to the sender, which still has
     * the log, and QueueKeeper merges whatever has arrived here back into that log.
     */
    private void giveBack(String name, HandOver handOver) {
        if (handOvers.remove(name, handOver)) {
            keeper.arriving(name, false);
        }
    }

    /*
     * Confirms the hand-over of a stream only once the registry has assigned the stream to this
     * node, because the sender deletes its log after the confirmation.
     */
    private CompletableFuture<Void> serveStream(String name, HandOver handOver) {
        KnownQueue known = context.definitions().find(name);
        if (known == null
                || !known.home().equals(QueueHome.node(handOver.from.node()))
                || isGone(context, handOver.from, handOver.heardAt)
                || !handOvers.remove(name, handOver)) {
            return refuse(context);
        }
        return CompletableFuture.completedFuture(known)
                .thenCompose(stream -> context.definitions().move(stream, context.here()))
                .thenAccept(
                        moved -> {
                            if (!moved) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE, "its home has changed meanwhile");
                            }
                        })
                .whenComplete((moved, failure) -> keeper.arriving(name, false));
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
        if (batch.handOver() && batch.definition().settings().isStream()) {
            return storeOfStream(from, batch);
        }
        LiveQueue queue =
                batch.handOver()
                        ? adopt(from, batch.definition())
                        : pinForMerge(batch.definition());
        if (queue == null) {
            return refuse(context);
        }
        return queue.pins()
                .unpinAfter(() -> storeOnce(from, queue, batch))
                .thenCompose(
                        stored ->
                                batch.last() && batch.handOver()
                                        ? serve(name, from)
                                        : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> storeOfStream(Member from, TransferBatch batch) {
        String name = batch.definition().name();
        HandOver handOver = new HandOver(from, context.now(), true);
        boolean continues =
                batch.copied()
                        .map(copied -> install(handOver, batch.definition(), copied))
                        .orElseGet(() -> renew(name, handOver));
        if (!continues) {
            return refuse(context);
        }
        LiveQueue queue = context.host().own().find(name);
        CompletableFuture<Void> stored =
                queue != null && queue.pin()
                        ? queue.pins().unpinAfter(() -> storeWithCursors(from, queue, batch))
                        : refuse(context);
        return stored.thenCompose(
                        done ->
                                batch.last()
                                        ? serveStream(name, handOver)
                                        : CompletableFuture.<Void>completedFuture(null))
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null) {
                                giveBack(name, handOver);
                            }
                        });
    }

    private boolean install(
            HandOver handOver, StoredQueue definition, TransferBatch.TransferredLog copied) {
        String name = definition.name();
        if (context.host().own().find(name) != null) {
            return false;
        }
        keeper.arriving(name, true);
        try {
            streams.install(definition, copied).ifPresent(queue -> handOvers.put(name, handOver));
        } finally {
            keeper.arriving(name, handOvers.containsKey(name));
        }
        return handOver.equals(handOvers.get(name));
    }

    private boolean renew(String name, HandOver handOver) {
        HandOver before = handOvers.get(name);
        return before != null
                && before.from.equals(handOver.from)
                && handOvers.replace(name, before, handOver);
    }

    private CompletableFuture<Void> storeWithCursors(
            Member from, LiveQueue queue, TransferBatch batch) {
        return CompletableFuture.completedFuture(batch.copied())
                .thenCompose(
                        copied ->
                                copied.map(one -> StreamCursors.adopt(queue, one.cursors()))
                                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .thenCompose(adopted -> storeOnce(from, queue, batch));
    }

    private CompletableFuture<Void> storeOnce(Member from, LiveQueue queue, TransferBatch batch) {
        Source source =
                new Source(queue, from.node(), batch.definition().number(), batch.retained());
        CompletableFuture<Stored> mine = new CompletableFuture<>();
        CompletableFuture<Stored> before =
                Objects.requireNonNullElse(
                        lastBatches.put(source, mine),
                        CompletableFuture.completedFuture(Stored.NOTHING));
        return before.thenCompose(known -> storeAfter(known, queue, batch, mine))
                .whenComplete((stored, failure) -> mine.complete(before.join()));
    }

    /** Stores a batch, and completes its trace if it has left one. */
    private CompletableFuture<Void> storeAfter(
            Stored known, LiveQueue queue, TransferBatch batch, CompletableFuture<Stored> trace) {
        Optional<LiveStream> stream = queue.stream();
        if (batch.retained() && stream.isPresent()) {
            RetainedImport appends = new RetainedImport(queue, stream.get(), batch);
            return appends.run(known.begin, context.workers())
                    .whenComplete(
                            (stored, failure) ->
                                    trace.complete(new Stored(Set.of(), appends.begin())));
        }
        Set<Ulid> ids = batch.ids();
        return new BatchImport(queue, batch)
                .run(batch.first() ? known.ids : Set.of(), context.workers())
                .thenRun(() -> trace.complete(new Stored(ids, -1)));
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
        handOvers.put(name, new HandOver(from, context.now(), false));
        return queue.pin() ? queue : null;
    }
}
