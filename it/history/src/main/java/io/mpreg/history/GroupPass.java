package io.mpreg.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The way of one group through a stream, from its creation or its last seek on. */
final class GroupPass {
    private final BitSet offsets = new BitSet();

    /** The missed messages by the offset whose delivery has announced them. */
    private final Map<Long, Long> announced = new HashMap<>();

    /** The last epoch before this pass, whose deliveries may still arrive. */
    private final long formerEpoch;

    private long epoch;
    private int start;

    /** The end of the offsets that the group had to have when the stream last rested. */
    int endAtRest;

    GroupPass() {
        this(-1);
    }

    private GroupPass(long formerEpoch) {
        this.formerEpoch = formerEpoch;
        this.epoch = formerEpoch;
    }

    /** Returns the pass that follows a seek. */
    GroupPass next() {
        return new GroupPass(epoch);
    }

    void startAt(long offset) {
        start = Math.toIntExact(offset);
    }

    void delivered(long offset, long inEpoch, long missed) {
        if (inEpoch > formerEpoch) {
            epoch = Math.max(epoch, inEpoch);
            offsets.set(Math.toIntExact(offset));
            if (missed > 0) {
                announced.merge(offset, missed, Math::max);
            }
        }
    }

    /** Returns the offset after the highest delivered one, or 0. */
    int reached() {
        return offsets.length();
    }

    long announced() {
        return announced.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns how many offsets below an end were neither delivered nor announced as missed.
     *
     * @param first the first retained offset, from which on none can be missed
     */
    long unexplained(int first, int end) {
        return unannounced(Math.min(first, end)) + lacking(Math.max(first, start), end);
    }

    /** Describes the offsets that {@link #unexplained} counts. */
    List<String> gaps(int first, int end) {
        List<String> gaps = new ArrayList<>();
        int trimmed = Math.min(first, end);
        if (unannounced(trimmed) > 0) {
            gaps.add(
                    "lacks %d trimmed offsets from %d on, and was told of %d"
                            .formatted(
                                    lacking(start, trimmed),
                                    offsets.nextClearBit(start),
                                    announced()));
        }
        int from = offsets.nextClearBit(Math.max(first, start));
        while (from < end) {
            int resumed = offsets.nextSetBit(from);
            int to = resumed < 0 ? end : Math.min(resumed, end);
            gaps.add("never got offsets " + from + " to " + (to - 1));
            from = offsets.nextClearBit(to);
        }
        return gaps;
    }

    /* A node also announces a message that was delivered, if its acknowledgement got lost. */
    private long unannounced(int trimmed) {
        return Math.max(0, lacking(start, trimmed) - announced());
    }

    private int lacking(int from, int to) {
        return from < to ? to - from - offsets.get(from, to).cardinality() : 0;
    }
}
