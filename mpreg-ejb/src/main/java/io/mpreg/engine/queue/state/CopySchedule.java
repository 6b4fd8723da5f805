package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending delays, backoffs and expiries of a queue, in one heap. Obsolete items are removed
 * lazily. Guarded by the queue's lock.
 */
final class CopySchedule {

    private static final int COMPACT_FROM = 1024;

    private PriorityQueue<Due> dues = new PriorityQueue<>();
    private long count;
    private int delayed;
    private int stale;

    /** Returns the earliest due time. */
    long next() {
        Due first = dues.peek();
        return first == null ? Deadlines.NEVER : first.at;
    }

    int delayed() {
        return delayed;
    }

    void delay(Copy copy, long due) {
        delayed++;
        dues.add(new Due(due, count++, copy, false));
    }

    void expire(Copy copy, long due) {
        dues.add(new Due(due, count++, copy, true));
    }

    /** Records that a delayed copy has ended before it was due. */
    void delayCancelled() {
        delayed--;
        stale();
    }

    /** Counts an obsolete item, and compacts the heap if there are many. */
    void stale() {
        stale++;
        if (stale > COMPACT_FROM && stale > dues.size() / 2) {
            PriorityQueue<Due> kept = new PriorityQueue<>();
            dues.stream().filter(Due::matters).forEach(kept::add);
            dues = kept;
            stale = 0;
        }
    }

    /** Removes and returns the earliest item that is due, if any. */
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

    /** Visits the delayed copies, unsorted. */
    void forEachDelayed(Consumer<Copy> sink) {
        forEachDelay(due -> sink.accept(due.copy));
    }

    /** Visits the delayed copies with their due times, unsorted. */
    void forEachDelay(Consumer<Due> sink) {
        for (Due due : dues) {
            if (!due.end && due.matters()) {
                sink.accept(due);
            }
        }
    }

    /** Returns the delayed copies, earliest first. */
    List<Copy> allDelayed() {
        return dues.stream().filter(d -> !d.end && d.matters()).sorted().map(d -> d.copy).toList();
    }

    /** One scheduled item. */
    static final class Due implements Comparable<Due> {
        final long at;
        final long number;
        final Copy copy;

        /** True for an expiry, false for the end of a delay. */
        final boolean end;

        Due(long at, long number, Copy copy, boolean end) {
            this.at = at;
            this.number = number;
            this.copy = copy;
            this.end = end;
        }

        boolean matters() {
            return end
                    ? !copy.state.hasEnded() && copy.state != Copy.State.FANNED_OUT
                    : copy.state == Copy.State.SCHEDULED || copy.state == Copy.State.BACKOFF;
        }

        @Override
        public int compareTo(Due other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }
}
