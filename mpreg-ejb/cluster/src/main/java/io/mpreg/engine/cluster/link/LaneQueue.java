package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The batches that wait in one lane to one member. Guarded by the lock of its {@link LinkSender}.
 */
final class LaneQueue {
    private static final int OVERHEAD = LinkBatch.HEADER + LinkBatch.CHUNK_HEADER;

    private final Lane lane;
    private final LinkContext context;
    private final ArrayDeque<LinkBatch> batches = new ArrayDeque<>(2);
    private final List<Runnable> waiters = new ArrayList<>();
    private long bytes;

    LaneQueue(Lane lane, LinkContext context) {
        this.lane = lane;
        this.context = context;
    }

    /**
     * Returns whether the lane is at its limit, which is one batch while the node is short of
     * memory.
     */
    boolean isFull() {
        return bytes >= context.laneBytes || (batches.size() > 1 && context.budget.isShort());
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Appends a frame. Only a frame that is longer than a batch is split. */
    void add(int type, byte[] body, int offset, int length) {
        int done = 0;
        do {
            int part = Math.min(length - done, LinkBatch.MAX_SIZE - OVERHEAD);
            LinkBatch last = batches.peekLast();
            int booked = 0;
            if (last == null || last.room() < part) {
                last = new LinkBatch(lane, last == null ? OVERHEAD + part : LinkBatch.MAX_SIZE);
                batches.add(last);
            } else {
                booked = last.capacity();
            }
            int flags =
                    (done > 0 ? LinkBatch.CONTINUED : 0)
                            | (done + part < length ? LinkBatch.MORE : 0);
            last.add(type, flags, body, offset + done, part);
            int grown = last.capacity() - booked;
            if (grown > 0) {
                bytes += grown;
                context.memory.add(grown);
            }
            done += part;
        } while (done < length);
    }

    LinkBatch remove() {
        LinkBatch batch = batches.remove();
        bytes -= batch.capacity();
        context.memory.release(batch.capacity());
        return batch;
    }

    void await(Runnable waiter) {
        waiters.add(waiter);
    }

    /** Removes and returns the waiters if at least half of the lane is free. */
    List<Runnable> dueWaiters() {
        if (waiters.isEmpty() || bytes > context.laneBytes / 2 || isFull()) {
            return List.of();
        }
        List<Runnable> due = List.copyOf(waiters);
        waiters.clear();
        return due;
    }
}
