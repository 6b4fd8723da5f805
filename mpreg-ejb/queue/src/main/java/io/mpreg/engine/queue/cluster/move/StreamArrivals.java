package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.form.Nothing;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end for the logs of streams. The copy of a log is staged apart from all queues
 * until it is complete, and is removed when its sender is lost or silent, or at the next start.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StreamArrivals {
    /** The request to stage a block. */
    static final MemberQuestion<LogBlock, Nothing> COPY =
            MemberQuestion.of(FrameType.STREAM_COPY, LogBlock.CODEC, BodyCodec.NOTHING)
                    .within(QueueArrivals.PATIENCE);

    static final MemberQuestion<LogProbe, LogProbe.Answer> PROBE =
            MemberQuestion.of(FrameType.STREAM_PROBE, LogProbe.CODEC, LogProbe.Answer.CODEC)
                    .within(QueueArrivals.PATIENCE);

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final Map<String, Staged> staged = new ConcurrentHashMap<>();

    /** A copy between two blocks. The thread that removes it from the map has it to itself. */
    private record Staged(Member from, long copy, StreamStore.Staging log, long heardAt) {}

    StreamArrivals(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        context.cluster()
                .questions()
                .answerLater(
                        COPY,
                        (from, block) ->
                                QueueArrivals.whenCurrent(context, () -> stage(from, block)));
        context.cluster()
                .questions()
                .answerLater(
                        PROBE,
                        (from, probe) -> QueueArrivals.whenCurrent(context, () -> answer(probe)));
    }

    /** Removes the copies that have broken off. */
    void tidy() {
        staged.forEach(
                (name, one) -> {
                    if (QueueArrivals.isGone(context, one.from, one.heardAt)
                            && staged.remove(name, one)) {
                        one.log.discard();
                    }
                });
    }

    /** Creates the stream of a complete copy; empty if this node has no such copy. */
    Optional<LiveQueue> install(StoredQueue definition, TransferBatch.TransferredLog copied) {
        Optional<StreamStore.Staging> log = take(definition.name(), copied.copy());
        try {
            return log.filter(one -> one.next() == copied.next() && takes(definition))
                    .flatMap(one -> context.host().own().adopt(definition, one));
        } finally {
            log.ifPresent(StreamStore.Staging::discard);
        }
    }

    private CompletableFuture<Nothing> stage(Member from, LogBlock block) {
        StoredQueue definition = block.definition();
        Optional<StreamStore.Staging> log =
                block.begins() ? begin(block) : take(definition.name(), block.copy());
        if (log.isEmpty() || !takes(definition)) {
            log.ifPresent(StreamStore.Staging::discard);
            return QueueArrivals.refuse(context);
        }
        try {
            log.get().accept(block.records(), block.first());
        } catch (RuntimeException e) {
            log.get().discard();
            throw e;
        }
        discard(
                staged.put(
                        definition.name(),
                        new Staged(from, block.copy(), log.get(), context.now())));
        return CompletableFuture.completedFuture(Nothing.VALUE);
    }

    private Optional<StreamStore.Staging> begin(LogBlock block) {
        StoredQueue definition = block.definition();
        discard(staged.remove(definition.name()));
        return takes(definition)
                ? Optional.of(context.shared().store.stage(definition.settings(), block.logBytes()))
                : Optional.empty();
    }

    private Optional<StreamStore.Staging> take(String name, long copy) {
        return Optional.ofNullable(staged.get(name))
                .filter(one -> one.copy == copy && staged.remove(name, one))
                .map(Staged::log);
    }

    private static void discard(@Nullable Staged one) {
        if (one != null) {
            one.log.discard();
        }
    }

    /*
     * Returns whether this node accepts a stream that another node wants to move here. It refuses
     * while it still stores a queue of that name. That queue has offsets of its own, and must first
     * be merged into the queue at the node that the registry names as the owner.
     */
    private boolean takes(StoredQueue definition) {
        KnownQueue known = context.definitions().find(definition.name());
        return !directory.hosts().isLeaving()
                && known != null
                && known.ids().contains(definition.id())
                && context.host().own().find(definition.name()) == null;
    }

    /*
     * Tells a node that is merging its part of a stream into this one which message this log has at
     * an offset, so that it can skip the shared messages. A queue that is itself being moved or
     * merged away refuses. Otherwise two parts of a stream could each skip messages because the
     * other has them, and both be deleted.
     */
    private CompletableFuture<LogProbe.Answer> answer(LogProbe probe) {
        LiveQueue queue = directory.pin(probe.queue());
        if (queue == null) {
            return QueueArrivals.refuse(context);
        }
        try {
            return CompletableFuture.completedFuture(
                    queue.stream()
                            .filter(any -> context.here().idOf(queue.definition()) == probe.id())
                            .map(LiveStream::store)
                            .map(
                                    log ->
                                            new LogProbe.Answer(
                                                    log.first(),
                                                    log.next(),
                                                    LogProbe.identity(log, probe.offset())))
                            .orElse(LogProbe.Answer.UNRELATED));
        } finally {
            queue.unpin();
        }
    }
}
