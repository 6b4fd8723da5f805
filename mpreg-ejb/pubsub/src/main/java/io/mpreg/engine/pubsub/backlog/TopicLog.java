package io.mpreg.engine.pubsub.backlog;

import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.engine.memory.FieldHandles;
import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent messages of one topic, in a growing ring.
 *
 * <p><b>Threads.</b> Written under the {@link Sequencer} lock. Any thread may read: a reader sees
 * every message that was present when it began and was not removed since, and perhaps later ones.
 */
final class TopicLog {

    private static final int INITIAL_CAPACITY = 4;

    /** Rings up to this length are copied once in each lap. */
    private static final int MAX_RENEWED = 4096;

    private static final VarHandle FIRST = FieldHandles.of(lookup(), "first", long.class);
    private static final VarHandle NEXT = FieldHandles.of(lookup(), "next", long.class);

    /*
     * Messages are numbered consecutively, and the ring holds those from "first" up to "next".
     * Its length is a power of two, so the low bits of a number are its index in whichever ring
     * a reader sees. A reader loads "next" before the other two fields. It is written after
     * them, so the reader's range covers no index twice.
     */
    private volatile @Nullable BacklogEntry[] ring = new BacklogEntry[INITIAL_CAPACITY];

    /**
     * The size of each entry, so that removing one need not fetch it; guarded by the sequencer
     * lock.
     */
    private int[] sizes = new int[INITIAL_CAPACITY];

    /** The timestamp of each entry, kept for the same reason. */
    private long[] times = new long[INITIAL_CAPACITY];

    /** The latest timestamp of a removed message. Written before {@link #first}. */
    private long lostUntil = Backlog.NOTHING_LOST;

    private long first;
    private long next;

    /** The cutoff time of the last expiry; guarded by the sequencer lock. */
    private long swept = Long.MIN_VALUE;

    void add(BacklogEntry entry) {
        @Nullable BacklogEntry[] all = ring;
        if (next - first == all.length) {
            all = grow(all);
        } else if (((int) next & all.length - 1) == 0 && all.length <= MAX_RENEWED) {
            // A store into a new array skips the memory fence of the garbage collector's write
            // barrier.
            all = all.clone();
            ring = all;
        }
        all[(int) next & all.length - 1] = entry;
        sizes[(int) next & all.length - 1] = entry.bytes;
        times[(int) next & all.length - 1] = entry.message.timestamp();
        NEXT.setRelease(this, next + 1);
    }

    /** Returns the number of messages. Needs the sequencer lock. */
    int size() {
        return (int) (next - first);
    }

    /** Returns whether the cutoff has advanced since the last call. Needs the sequencer lock. */
    boolean isDue(long expired) {
        if (expired <= swept) {
            return false;
        }
        swept = expired;
        return true;
    }

    /** Returns whether the oldest message is older than the cutoff and is not the only one. */
    boolean isStale(long expired) {
        long end = (long) NEXT.getAcquire(this);
        long from = (long) FIRST.getAcquire(this);
        if (end - from < 2) {
            return false;
        }
        BacklogEntry oldest = at(ring, from);
        return oldest != null && oldest.message.timestamp() < expired;
    }

    /** Removes the oldest message and returns its size in bytes. */
    long removeOldest() {
        @Nullable BacklogEntry[] all = ring;
        int index = (int) first & all.length - 1;
        lostUntil = Math.max(lostUntil, times[index]);
        all[index] = null;
        FIRST.setRelease(this, first + 1);
        return sizes[index];
    }

    /*
     * Copies from newest to oldest. Removal could overtake a reader that started at the oldest
     * message, and leave a gap in its copy.
     */
    void copyTo(List<BacklogEntry> sink) {
        long end = (long) NEXT.getAcquire(this);
        long from = (long) FIRST.getAcquire(this);
        @Nullable BacklogEntry[] all = ring;
        int before = sink.size();
        long later = Long.MAX_VALUE;
        for (long number = end - 1; number >= from; number--) {
            BacklogEntry entry = at(all, number);
            if (entry == null || entry.order > later) {
                break;
            }
            later = entry.order;
            sink.add(entry);
        }
        Collections.reverse(sink.subList(before, sink.size()));
    }

    /**
     * Returns the latest timestamp of a removed message, unless all of them came before a sequence
     * number.
     */
    long lostUntil(long from) {
        BacklogEntry oldest = at(ring, (long) FIRST.getAcquire(this));
        return oldest != null && oldest.order <= from ? Backlog.NOTHING_LOST : lostUntil;
    }

    @Nullable BacklogEntry newest() {
        long end = (long) NEXT.getAcquire(this);
        return end == 0 ? null : at(ring, end - 1);
    }

    private static @Nullable BacklogEntry at(@Nullable BacklogEntry[] all, long number) {
        return all[(int) number & all.length - 1];
    }

    private @Nullable BacklogEntry[] grow(@Nullable BacklogEntry[] all) {
        @Nullable BacklogEntry[] larger = new BacklogEntry[2 * all.length];
        int[] largerSizes = new int[larger.length];
        long[] largerTimes = new long[larger.length];
        for (long number = first; number < next; number++) {
            larger[(int) number & larger.length - 1] = at(all, number);
            largerSizes[(int) number & larger.length - 1] = sizes[(int) number & all.length - 1];
            largerTimes[(int) number & larger.length - 1] = times[(int) number & all.length - 1];
        }
        sizes = largerSizes;
        times = largerTimes;
        ring = larger;
        return larger;
    }
}
