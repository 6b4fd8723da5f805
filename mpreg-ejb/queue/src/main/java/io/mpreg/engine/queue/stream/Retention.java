package io.mpreg.engine.queue.stream;

import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.TickTimer;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The tick of a stream: it removes the messages that the retention no longer keeps, and lets the
 * groups do their periodic work. It runs with or without traffic.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Retention {

    /** The pause between the ticks of a stream that is in use, in milliseconds. */
    private static final long TICK_MS = 1_000;

    private static final Logger LOG = System.getLogger(Retention.class.getName());
    private static final long IDLE_TICK_MS = 60_000;
    private static final int TICKS_PER_RETAIN_TIME = 10;

    private final StreamContext context;
    private final StreamHost queue;
    private final StreamStore log;
    private final StreamReader reader;
    private final TickTimer timer;

    Retention(StreamContext context, StreamReader reader) {
        this.context = context;
        this.queue = context.queue();
        this.log = context.log();
        this.reader = reader;
        this.timer = new TickTimer(context.workers(), context.clock(), this::tick);
    }

    void tickSoon() {
        tickIn(TICK_MS);
    }

    private void tickIn(long millis) {
        timer.fireBy(TimeUnit.NANOSECONDS.toMillis(context.clock().nanos()) + millis);
    }

    void close() {
        timer.off();
    }

    private void tick() {
        timer.fired();
        long pause = TICK_MS;
        try {
            if (!queue.isClosed()) {
                pause = work();
            }
        } finally {
            tickIn(pause);
        }
    }

    /** Returns the milliseconds until the next tick. */
    private long work() {
        // Do not trim while the stream is moving, or without the leader's lease, when another node
        // may already lead.
        boolean decides = !queue.isLeaving() && context.queues().mayDeliver();
        boolean busy = queue.call(state -> state.streamFeeds().tick());
        busy |= !decides || trim();
        dateBacklog();
        long retained = queue.settings().retainTime().map(Deadlines::millis).orElse(Long.MAX_VALUE);
        long idle = Math.min(IDLE_TICK_MS, retained / TICKS_PER_RETAIN_TIME);
        return busy ? TICK_MS : Math.max(TICK_MS, idle);
    }

    /* Applies the retention. A failure is ignored, because the next tick trims again. */
    private boolean trim() {
        long first = log.firstToKeep(context.clock().millis(), queue.settings());
        if (first <= log.first()) {
            return false;
        }
        trim(first, Progress.IGNORED);
        return true;
    }

    /** Removes the messages below an offset, and moves the groups that were behind it. */
    void trim(long first, Progress progress) {
        log.trim(
                first,
                new Continuation(
                        any -> {
                            queue.run(state -> state.streamFeeds().refresh());
                            progress.reached(0, queue.settings().durability());
                        },
                        progress::failed));
    }

    private void dateBacklog() {
        long offset = queue.call(state -> state.streamFeeds().undated());
        if (offset < 0) {
            return;
        }
        List<LoadedMessage> oldest = new ArrayList<>(1);
        try {
            reader.read(offset, 1, oldest);
        } catch (MpregException e) {
            // Log quietly: a consumer's load of this message meets the same failure and warns.
            LOG.log(Logger.Level.DEBUG, "the age of a stream's backlog is unknown", LogText.of(e));
        }
        oldest.forEach(
                one -> queue.run(state -> state.streamFeeds().dated(offset, one.head().sentAt())));
    }
}
