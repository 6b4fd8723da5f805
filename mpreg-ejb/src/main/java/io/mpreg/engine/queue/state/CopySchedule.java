package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.live.QueueTimer;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is due later: messages that are delayed, and the ends of those that expire. Guarded by the
 * queue's lock.
 */
public final class CopySchedule {

    private static final int COMPACT_FROM = 1024;

    private PriorityQueue<Due> dues = new PriorityQueue<>();
    private long count;
    private int delayed;
    private int stale;

    /** When the next thing is due. */
    long next() {
        Due first = dues.peek();
        return first == null ? QueueTimer.NEVER : first.at;
    }

    int delayed() {
        return delayed;
    }

    void delay(Copy entry, long due) {
        entry.state = Copy.Place.DELAYED;
        delayed++;
        dues.add(new Due(due, count++, entry, false));
    }

    void expire(Copy entry, long due) {
        dues.add(new Due(due, count++, entry, true));
    }

    /** Notes that a delayed entry has left before it was due. */
    void left() {
        delayed--;
        stale();
    }

    /** Notes that an entry whose end is here is gone. */
    void stale() {
        stale++;
        if (stale > COMPACT_FROM && stale > dues.size() / 2) {
            PriorityQueue<Due> kept = new PriorityQueue<>();
            dues.stream().filter(Due::matters).forEach(kept::add);
            dues = kept;
            stale = 0;
        }
    }

    /** Takes out the earliest thing that is due by now, if there is one. */
    @Nullable Due poll(long now) {
        Due first;
        while ((first = dues.peek()) != null && first.at <= now) {
            dues.poll();
            if (first.matters()) {
                delayed -= first.end ? 0 : 1;
                return first;
            }
            stale = Math.max(0, stale - 1);
        }
        return null;
    }

    /** Everything that is delayed, in no order. */
    public void forEachDelayed(Consumer<Copy> sink) {
        for (Due due : dues) {
            if (!due.end && due.matters()) {
                sink.accept(due.entry);
            }
        }
    }

    /** Shows everything that is delayed with when it is due, in no order. */
    public void forEachDelay(Consumer<Due> sink) {
        for (Due due : dues) {
            if (!due.end && due.matters()) {
                sink.accept(due);
            }
        }
    }

    /** Everything that is delayed, the earliest first. */
    public List<Copy> allDelayed() {
        return dues.stream().filter(d -> !d.end && d.matters()).sorted().map(d -> d.entry).toList();
    }

    /** Something that is due. */
    public static final class Due implements Comparable<Due> {
        public final long at;
        public final long number;
        public final Copy entry;

        /** Whether it is the end of the entry rather than of its delay. */
        final boolean end;

        Due(long at, long number, Copy entry, boolean end) {
            this.at = at;
            this.number = number;
            this.entry = entry;
            this.end = end;
        }

        boolean matters() {
            return end
                    ? entry.state != Copy.Place.GONE && entry.state != Copy.Place.DEAD
                    : entry.state == Copy.Place.DELAYED;
        }

        @Override
        public int compareTo(Due other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }
}
