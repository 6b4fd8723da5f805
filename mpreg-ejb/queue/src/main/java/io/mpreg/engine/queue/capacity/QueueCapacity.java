package io.mpreg.engine.queue.capacity;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The capacity that one queue uses: messages, bytes and cached content. A message counts from the
 * start of its send until none of its copies waits or is in flight.
 *
 * <p><b>Threads.</b> Senders take capacity without a lock. The queue's lock guards the cache, the
 * notes and {@link #close}.
 */
public final class QueueCapacity {

    /** One queue may use a quarter of the content cache. */
    private static final int CACHE_PART = 4;

    /** The approximate heap size of a waiting message without its content. */
    private static final int MESSAGE_BYTES = 160;

    private static final int LOT = 256;

    private static final int NOTE_LOT_BYTES = 16 << 10;

    private final QueueMemory memory;
    private final BoundedCounter messages;
    private final BoundedCounter bytes;
    private final LotReservation heap;
    private final LotReservation notes;
    private final long maxBytes;
    private final AtomicReference<@Nullable Runnable> onRelease = new AtomicReference<>();
    private volatile int maxDepth;
    private boolean hasOrphans;
    private volatile boolean hasOnlyOrphans;
    private long cached;
    private volatile int dead;

    /** True once the queue is deleted. A closed consumer may still settle deliveries after that. */
    private volatile boolean closed;

    public QueueCapacity(QueueMemory memory, int maxDepth, long maxBytes) {
        this.memory = memory;
        this.maxDepth = maxDepth;
        this.maxBytes = maxBytes;
        this.messages = new BoundedCounter(maxDepth);
        this.bytes = new BoundedCounter(maxBytes);
        this.heap = new LotReservation(memory.account(), LOT, (long) LOT * MESSAGE_BYTES);
        this.notes = new LotReservation(memory.account(), NOTE_LOT_BYTES, NOTE_LOT_BYTES);
    }

    public QueueMemory memory() {
        return memory;
    }

    public BoundedCounter messages() {
        return messages;
    }

    public BoundedCounter bytes() {
        return bytes;
    }

    /** Changes the limit on messages. Guarded by the queue's lock. */
    public void maxDepth(int changed) {
        maxDepth = changed;
        shareWithOrphans(hasOrphans, hasOnlyOrphans);
    }

    /**
     * Doubles the limits, or restores them. Orphaned groups get messages only within the single
     * limits, so the other groups always have their whole room. Guarded by the queue's lock.
     *
     * @param only true if there is no other group, for whose sake a fan-out would be refused
     */
    public void shareWithOrphans(boolean shared, boolean only) {
        hasOrphans = shared;
        hasOnlyOrphans = only;
        if (only) {
            liftLimits();
            return;
        }
        messages.limit(shared ? 2L * maxDepth : maxDepth);
        bytes.limit(shared ? 2 * Math.min(maxBytes, Long.MAX_VALUE / 2) : maxBytes);
    }

    /** Returns the used share of the limit that is nearest. */
    public double fill() {
        return Math.max(
                (double) messages.taken() / messages.limit(),
                (double) bytes.taken() / bytes.limit());
    }

    /** Returns whether no group has room for a further message, because all are orphans. */
    public boolean isFullOfOrphans(int size) {
        return hasOnlyOrphans && !hasRoomForOrphans(size);
    }

    /** Returns whether a further message would be within the single limits. */
    public boolean hasRoomForOrphans(int size) {
        return messages.taken() < maxDepth && bytes.taken() + size <= maxBytes;
    }

    /**
     * Removes the limits on messages and bytes, for a stream. Its messages count while the store,
     * which bounds them, writes them, and without their bytes while they are in a group's window.
     */
    public void liftLimits() {
        messages.limit(Long.MAX_VALUE);
        bytes.limit(Long.MAX_VALUE);
    }

    /** Returns whether the memory budget covers all counted messages. */
    public boolean hasMemory() {
        return heap.tryCover(messages.taken());
    }

    /** Returns whether the memory budget covers further messages too, and reserves it for them. */
    public boolean hasMemory(int more) {
        return heap.tryCover(messages.taken() + more);
    }

    /** Counts a recovered message, even beyond the limits. */
    public void force(int size) {
        messages.force(1);
        bytes.force(size);
        heap.adjustTo(messages.taken());
    }

    /** Counts messages that enter or leave the window of a stream's group together. */
    public void countStreamed(int change) {
        messages.force(change);
        if (!closed) {
            heap.adjustTo(messages.taken());
        }
    }

    /** Sets the number of dead letters that count as messages. Guarded by the queue's lock. */
    public void countDead(int count) {
        int more = count - dead;
        if (more != 0) {
            dead = count;
            if (more > 0) {
                messages.force(more);
            } else {
                messages.release(-more);
            }
            if (!closed) {
                heap.adjustTo(messages.taken());
            }
        }
    }

    /** Returns the number of dead letters that count as messages. */
    public int dead() {
        return dead;
    }

    /** Releases the capacity of one message. */
    public void release(int size) {
        messages.release(1);
        bytes.release(size);
        if (!closed) {
            heap.adjustTo(messages.taken());
        }
        Runnable waiting = onRelease.get() == null ? null : onRelease.getAndSet(null);
        if (waiting != null) {
            waiting.run();
        }
    }

    /** Sets the one action that the next release runs, possibly under the queue's lock. */
    public void onNextRelease(Runnable action) {
        onRelease.set(action);
    }

    /** Returns whether the budget covers this total of notes on failed copies, and books it. */
    public boolean tryBookNotes(long total) {
        return !closed && notes.tryCover(total);
    }

    /** Books this total of notes on failed copies, even beyond the budget. */
    public void bookNotes(long total) {
        if (!closed) {
            notes.adjustTo(total);
        }
    }

    /** Reserves cache space for the content of a copy; returns false if there is none. */
    public boolean tryCache(int size) {
        if (cached + size > memory.cacheLimit() / CACHE_PART || !memory.tryCache(size)) {
            return false;
        }
        cached += size;
        return true;
    }

    /** Releases the cache space of a copy. */
    public void uncache(int size) {
        if (!closed) {
            cached -= size;
            memory.uncache(size);
        }
    }

    /** Releases the memory of a deleted queue. */
    public void close() {
        closed = true;
        heap.close();
        notes.close();
        memory.uncache(cached);
        cached = 0;
    }
}
