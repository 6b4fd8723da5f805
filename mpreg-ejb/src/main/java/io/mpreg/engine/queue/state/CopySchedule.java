package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is due later: messages that are delayed, and the ends of those that expire. Guarded by the
 * queue's lock.
 */
final class CopySchedule {

    private static final int COMPACT_FROM = 1024;

    private PriorityQueue<Due> dues = new PriorityQueue<>();
    private long count;
    private int delayed;
    private int stale;

    /** When the next thing is due. */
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

    /** Notes that a delayed copy has left before it was due. */
    void delayCancelled() {
        delayed--;
        stale();
    }

    /** Notes that an copy whose end is here is gone. */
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
    void forEachDelayed(Consumer<Copy> sink) {
        for (Due due : dues) {
            if (!due.end && due.matters()) {
                sink.accept(due.copy);
            }
        }
    }

    /** Shows everything that is delayed with when it is due, in no order. */
    void forEachDelay(Consumer<Due> sink) {
        for (Due due : dues) {
            if (!due.end && due.matters()) {
                sink.accept(due);
            }
        }
    }

    /** Everything that is delayed, the earliest first. */
    List<Copy> allDelayed() {
        return dues.stream().filter(d -> !d.end && d.matters()).sorted().map(d -> d.copy).toList();
    }

    /** Something that is due. */
    static final class Due implements Comparable<Due> {
        final long at;
        final long number;
        final Copy copy;

        /** Whether it is the end of the copy rather than of its delay. */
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
