package io.mpreg.engine.queue.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The knowledge of one selector about one line: the positions that match, and the ranges that it
 * has yet to see. Every other copy of the line is skipped, which costs neither heap nor time.
 * Entries whose copies have left the line are dropped when they come first. Guarded by the queue's
 * lock.
 *
 * <p>Both collections are bounded. Beyond the bound their last entries become one unseen range, so
 * some messages are examined again and none is overlooked.
 */
final class Selection {

    static final int MAX_ENTRIES = 1024;

    /** The limits of one scan, which keep its steps under the lock short. */
    static final int SCAN_COPIES = 64;

    private static final int SCAN_BYTES = 256 << 10;

    private final Line line;
    private final Runnable onOverflow;
    private final TreeSet<CopyPosition> matches = new TreeSet<>();

    /** Disjoint ranges, each end by its start. */
    private final TreeMap<CopyPosition, CopyPosition> unseen = new TreeMap<>();

    /**
     * The position before which the latest scan has left nothing unseen. Arrivals during that scan
     * do not count until {@link #outdate}; else steady arrivals would keep a consumer scanning.
     */
    private CopyPosition scannedTo = CopyPosition.START;

    Selection(Line line, Runnable onOverflow) {
        this.line = line;
        this.onOverflow = onOverflow;
        unseen.put(CopyPosition.START, CopyPosition.END);
    }

    /** Notes a copy that has become deliverable. */
    void entered(CopyPosition position, boolean newest) {
        if (!matches.contains(position)) {
            // Record that the selector has yet to examine this copy. If it is the newest, also
            // cover all later positions of its priority. Further arrivals then fall into the same
            // range, so a busy consumer does not accumulate one range for each message.
            addUnseen(position, newest ? position.endOfPriority() : position.next());
        }
    }

    /** Forgets the verdict on a copy whose message has changed. */
    void forget(CopyPosition position) {
        matches.remove(position);
    }

    /**
     * Returns the first position that matches or is unseen; null if there is none.
     *
     * @param draining true if arrivals during the latest scan need not be seen
     */
    @Nullable CopyPosition front(boolean draining) {
        CopyPosition match = firstMatch();
        if (match == null
                ? draining && scannedTo.equals(CopyPosition.END)
                : match.isBefore(scannedTo)) {
            return match;
        }
        CopyPosition next = firstUnseen();
        return match == null || (next != null && next.isBefore(match)) ? next : match;
    }

    boolean isMatch(CopyPosition position) {
        return matches.contains(position);
    }

    /** Returns the first unseen copies, which count as skipped unless they are {@link #matched}. */
    List<Candidate> scan() {
        List<Candidate> batch = new ArrayList<>();
        long[] bytes = {0};
        while (!isFull(batch, bytes[0]) && firstUnseen() != null) {
            Map.Entry<CopyPosition, CopyPosition> range = unseen.pollFirstEntry();
            line.visit(
                    range.getKey(),
                    range.getValue(),
                    candidate -> {
                        if (isFull(batch, bytes[0])) {
                            unseen.put(candidate.position(), range.getValue());
                            return false;
                        }
                        bytes[0] += candidate.size();
                        return batch.add(candidate);
                    });
        }
        scannedTo = Objects.requireNonNullElse(firstUnseen(), CopyPosition.END);
        return batch;
    }

    private static boolean isFull(List<Candidate> batch, long bytes) {
        return batch.size() >= SCAN_COPIES || bytes >= SCAN_BYTES;
    }

    void matched(CopyPosition position) {
        matches.add(position);
        if (matches.size() > MAX_ENTRIES) {
            onOverflow.run();
            CopyPosition last = matches.last();
            CopyPosition first = last;
            while (matches.size() > MAX_ENTRIES / 2) {
                first = matches.pollLast();
            }
            addUnseen(first, last.next());
            outdate();
        }
    }

    /** Makes the arrivals during the latest scan count. */
    void outdate() {
        scannedTo = CopyPosition.START;
    }

    private @Nullable CopyPosition firstMatch() {
        while (!matches.isEmpty() && !line.has(matches.first())) {
            matches.pollFirst();
        }
        return matches.isEmpty() ? null : matches.first();
    }

    private @Nullable CopyPosition firstUnseen() {
        Map.Entry<CopyPosition, CopyPosition> range;
        while ((range = unseen.pollFirstEntry()) != null) {
            CopyPosition first = line.first(range.getKey(), range.getValue());
            if (first != null) {
                unseen.put(first, range.getValue());
                return first;
            }
        }
        return null;
    }

    private void addUnseen(CopyPosition from, CopyPosition to) {
        Map.Entry<CopyPosition, CopyPosition> before = unseen.floorEntry(from);
        if (before != null && !before.getValue().isBefore(to)) {
            return;
        }
        CopyPosition start =
                before != null && !before.getValue().isBefore(from) ? before.getKey() : from;
        CopyPosition end = to;
        Map.Entry<CopyPosition, CopyPosition> after;
        while ((after = unseen.higherEntry(start)) != null && !end.isBefore(after.getKey())) {
            end = end.isBefore(after.getValue()) ? after.getValue() : end;
            unseen.remove(after.getKey());
        }
        unseen.put(start, end);
        if (unseen.size() > MAX_ENTRIES) {
            shortenUnseen();
        }
    }

    private void shortenUnseen() {
        unseen.entrySet().removeIf(range -> line.first(range.getKey(), range.getValue()) == null);
        if (unseen.size() > MAX_ENTRIES / 2) {
            onOverflow.run();
            CopyPosition end = unseen.lastEntry().getValue();
            while (unseen.size() > MAX_ENTRIES / 2) {
                unseen.pollLastEntry();
            }
            unseen.put(unseen.lastKey(), end);
        }
    }

    int entries() {
        return matches.size() + unseen.size();
    }
}
