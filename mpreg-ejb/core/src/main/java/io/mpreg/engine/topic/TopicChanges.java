package io.mpreg.engine.topic;

import io.mpreg.wire.name.TopicGrammar;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Validates a cached result for a topic after patterns have changed.
 *
 * <p>A change increments one counter, chosen by up to three leading literal segments of its
 * pattern. A topic checks the counters of its own prefixes. If one differs and the changes are few,
 * their patterns are matched against the topic, so only a matching pattern invalidates the result.
 *
 * <p><b>Threads.</b> Thread-safe and non-blocking. Take a mark before computing a result, and
 * report a change after making it.
 */
public final class TopicChanges {

    private static final int COUNTS = 1 << 12;
    private static final int DEPTH = 3;
    private static final int HISTORY = 256;
    private static final int MAX_CHECKED = 32;

    /** A snapshot of the counters that concern one topic. */
    public static final class Mark {
        private final int[] places;
        private volatile long sum;
        private volatile long last;

        private Mark(int[] places) {
            this.places = places;
        }
    }

    private record Change(long number, TopicPattern pattern) {}

    private final AtomicLongArray counts = new AtomicLongArray(COUNTS);
    private final AtomicReferenceArray<Change> changes = new AtomicReferenceArray<>(HISTORY);
    private final AtomicLong last = new AtomicLong();

    /** Invalidates the results for all topics that a pattern matches. */
    public void changed(TopicPattern pattern) {
        long number = last.incrementAndGet();
        changes.set((int) (number % HISTORY), new Change(number, pattern));
        long[] keys = new long[TopicGrammar.MAX_SEGMENTS];
        int segments = SegmentKeys.of(pattern.value(), keys);
        long hash = 0;
        int depth = 0;
        while (depth < Math.min(segments, DEPTH)
                && keys[depth] != SegmentKeys.STAR
                && keys[depth] != SegmentKeys.HASH) {
            hash = SegmentKeys.hash(hash ^ keys[depth++]);
        }
        counts.incrementAndGet(place(hash));
    }

    /** Takes a snapshot before a result is computed for a topic. */
    public Mark mark(TopicName topic) {
        int depth = Math.min(topic.segments(), DEPTH);
        int[] places = new int[depth + 1];
        long hash = 0;
        places[0] = place(hash);
        for (int i = 0; i < depth; i++) {
            hash = SegmentKeys.hash(hash ^ topic.key(i));
            places[i + 1] = place(hash);
        }
        Mark mark = new Mark(places);
        mark.sum = sum(places);
        mark.last = last.get();
        return mark;
    }

    /** Returns whether a result computed after the mark is still valid. */
    public boolean holds(Mark mark, TopicName topic) {
        if (last.get() == mark.last) {
            return true;
        }
        long sum = sum(mark.places);
        return sum == mark.sum || holds(mark, topic, sum);
    }

    private boolean holds(Mark mark, TopicName topic, long sum) {
        long now = last.get();
        long from = mark.last + 1;
        if (now - from >= MAX_CHECKED) {
            return false;
        }
        for (long number = from; number <= now; number++) {
            Change change = changes.get((int) (number % HISTORY));
            if (change == null || change.number != number || change.pattern.matches(topic)) {
                return false;
            }
        }
        // Write the change number first: a reader that sees the new sum relies on it.
        mark.last = now;
        mark.sum = sum;
        return true;
    }

    private long sum(int[] places) {
        long sum = 0;
        for (int place : places) {
            sum += counts.getAcquire(place);
        }
        return sum;
    }

    private static int place(long hash) {
        return (int) (hash >>> 40) & COUNTS - 1;
    }
}
