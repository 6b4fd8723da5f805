package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a link. One batch is in flight; the frames that arrive meanwhile share the
 * next.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. It calls neither the group nor a waiter
 * under its lock.
 */
final class LinkSender {
    /** The batches that a thread sends before a worker takes over. */
    private static final int TURN = 16;

    private final Member to;
    private final int epoch;
    private final LinkContext context;
    private final LaneQueue[] lanes;

    /** Counts the returns and the completions of sends. The later of a send's two continues. */
    private final AtomicInteger steps = new AtomicInteger();

    private final Runnable done = this::sent;
    final Runnable flusher = this::flush;
    private int sequence;
    private int lastLane;
    private boolean sending;
    private boolean closed;

    LinkSender(Member to, int epoch, LinkContext context) {
        this.to = to;
        this.epoch = epoch;
        this.context = context;
        lanes =
                Arrays.stream(Lane.values())
                        .map(lane -> new LaneQueue(lane, context))
                        .toArray(LaneQueue[]::new);
    }

    @CheckReturnValue
    SendResult send(Lane lane, int type, byte[] body, int offset, int length) {
        SendResult result = enqueue(lane, type, body, offset, length);
        flush();
        return result;
    }

    /** Adds a frame, which leaves with the next flush. */
    @CheckReturnValue
    synchronized SendResult enqueue(Lane lane, int type, byte[] body, int offset, int length) {
        if (closed) {
            return SendResult.NO_MEMBER;
        }
        LaneQueue queue = lanes[lane.ordinal()];
        if (queue.isFull()) {
            context.counter(LinkCounter.LANE_FULL).increment();
            return SendResult.FULL;
        }
        queue.add(type, body, offset, length);
        return SendResult.QUEUED;
    }

    private void flush() {
        synchronized (this) {
            if (sending) {
                return;
            }
            sending = true;
        }
        drain();
    }

    void whenWritable(Lane lane, Runnable waiter) {
        synchronized (this) {
            LaneQueue queue = lanes[lane.ordinal()];
            if (queue.isFull()) {
                queue.await(waiter);
                return;
            }
        }
        context.workers.execute(waiter);
    }

    private void sent() {
        if (isLaterStep()) {
            drain();
        }
    }

    private boolean isLaterStep() {
        return (steps.incrementAndGet() & 1) == 0;
    }

    private void drain() {
        for (int i = 0; i < TURN; i++) {
            LinkBatch batch;
            byte[] bytes;
            List<Runnable> waiters;
            synchronized (this) {
                LaneQueue queue = nextLane();
                if (queue == null) {
                    sending = false;
                    notifyAll();
                    return;
                }
                batch = queue.remove();
                bytes = batch.seal(epoch, sequence++, context.clock.next());
                waiters = queue.dueWaiters();
            }
            context.counter(LinkCounter.BATCHES_OUT).increment();
            context.counter(LinkCounter.BYTES_OUT).add(batch.size());
            context.group.send(to, bytes, batch.size(), done);
            waiters.forEach(context.workers::execute);
            if (!isLaterStep()) {
                return;
            }
        }
        context.workers.execute(this::drain);
    }

    private @Nullable LaneQueue nextLane() {
        if (!lanes[0].isEmpty()) {
            return lanes[0];
        }
        for (int i = 1; i < lanes.length; i++) {
            lastLane = lastLane % (lanes.length - 1) + 1;
            if (!lanes[lastLane].isEmpty()) {
                return lanes[lastLane];
            }
        }
        return null;
    }

    /** Discards the waiting frames and releases the waiters. */
    void close() {
        List<Runnable> waiters = new ArrayList<>();
        synchronized (this) {
            closed = true;
            for (LaneQueue queue : lanes) {
                while (!queue.isEmpty()) {
                    context.counter(LinkCounter.BYTES_DISCARDED).add(queue.remove().size());
                }
                waiters.addAll(queue.dueWaiters());
            }
        }
        waiters.forEach(context.workers::execute);
    }

    /**
     * Waits until the group has taken all frames, and returns the milliseconds left of the limit.
     */
    synchronized int awaitDrained(int millis) throws InterruptedException {
        int left = millis;
        while (sending && left > 0) {
            wait(1);
            left--;
        }
        return left;
    }
}
