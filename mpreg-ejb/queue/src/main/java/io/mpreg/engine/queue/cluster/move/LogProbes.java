package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.concurrent.CompletableFuture;

/**
 * Answers the probes of a node that merges its part of a stream into one here.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LogProbes {

    static final MemberQuestion<LogProbe, LogProbe.Answer> PROBE =
            MemberQuestion.of(FrameType.STREAM_PROBE, LogProbe.CODEC, LogProbe.Answer.CODEC)
                    .within(QueueArrivals.PATIENCE);

    private final OwnerContext context;
    private final QueueDirectory directory;

    LogProbes(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
    }

    void start() {
        context.cluster()
                .questions()
                .answerLater(
                        PROBE,
                        (from, probe) -> QueueArrivals.whenCurrent(context, () -> answer(probe)));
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
