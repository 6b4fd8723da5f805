package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.state.Candidate.Verdict;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the next copy for a consumer with a selector, key affinity, or messages that it
 * cannot decode. Its own copies come first, then those of its keys and of its group in their common
 * order. A copy that the selector has not seen holds back the later ones until a <i>scan</i> has
 * examined it. Guarded by the queue's lock.
 */
final class Choice {

    /** The lines from which a consumer takes. */
    enum Source {
        /** The consumer's copies of BROADCAST and QUORUM messages. */
        OWN,
        /** The next copy of each ordering key that stays with the consumer. */
        KEYS,
        /** The copies for which the consumers of the group compete. */
        GROUP
    }

    /**
     * The next copy.
     *
     * @param seen false if a scan has to examine the copy first
     */
    record Next(Source source, CopyPosition position, boolean seen) {}

    private final Map<Source, Line> lines;

    /** Empty without a selector. */
    private final Map<Source, Selection> selections = new EnumMap<>(Source.class);

    private Source scanned = Source.GROUP;

    /** The copies of the scan that is under way, unless their messages have changed since. */
    private final Set<CopyPosition> scanning = new HashSet<>(0);

    /**
     * Creates the choice of a consumer that has seen nothing.
     *
     * @param onOverflow runs whenever a bound makes the selector examine messages again
     */
    Choice(Map<Source, Line> lines, boolean selects, Runnable onOverflow) {
        this.lines = new EnumMap<>(lines);
        if (selects) {
            this.lines.forEach(
                    (source, line) -> selections.put(source, new Selection(line, onOverflow)));
        }
    }

    /** Notes a copy that has become deliverable; see {@link Line.Watcher}. */
    void entered(Source source, CopyPosition position, boolean newest) {
        Selection selection = selections.get(source);
        if (selection != null) {
            selection.entered(position, newest);
        }
    }

    /**
     * Returns the next copy; null if the consumer has to wait.
     *
     * @param active false if the consumer may not take its group's copies
     * @param draining true if arrivals during the latest scan need not be seen
     */
    @Nullable Next next(boolean active, boolean draining) {
        Next own = front(Source.OWN, draining);
        if (own != null) {
            return own;
        }
        Next keyed = front(Source.KEYS, draining);
        Next shared = active ? front(Source.GROUP, draining) : null;
        return keyed == null || (shared != null && shared.position.isBefore(keyed.position))
                ? shared
                : keyed;
    }

    private @Nullable Next front(Source source, boolean draining) {
        Line line = lines.get(source);
        if (line == null) {
            return null;
        }
        Selection selection = selections.get(source);
        CopyPosition front =
                selection == null
                        ? line.first(CopyPosition.START, CopyPosition.END)
                        : selection.front(draining);
        return front == null
                ? null
                : new Next(source, front, selection == null || selection.isMatch(front));
    }

    /** Begins a scan of a line, and returns the copies to examine. Nothing is taken meanwhile. */
    List<Candidate> beginScan(Source source) {
        scanned = source;
        List<Candidate> batch = Objects.requireNonNull(selections.get(source)).scan();
        batch.forEach(candidate -> scanning.add(candidate.position()));
        return batch;
    }

    /** Forgets the verdict on a copy whose message has changed, before it enters a line again. */
    void forget(CopyPosition position) {
        selections.values().forEach(selection -> selection.forget(position));
        scanning.remove(position);
        outdateScans();
    }

    /**
     * Ends the scan. An unreadable message counts as a match, so that its delivery deals with the
     * failure.
     *
     * @param skipped gets the skipped copies that no other consumer could take
     * @return false if such a doubtful match was added
     */
    boolean endScan(
            List<Candidate> batch,
            List<Verdict> verdicts,
            BiConsumer<Source, CopyPosition> skipped) {
        Line line = Objects.requireNonNull(lines.get(scanned));
        Selection selection = Objects.requireNonNull(selections.get(scanned));
        boolean certain = true;
        for (int i = 0; i < batch.size(); i++) {
            CopyPosition position = batch.get(i).position();
            Verdict verdict = verdicts.get(i);
            if (!scanning.remove(position)) {
                continue;
            }
            if (verdict == Verdict.SKIPPED) {
                if (scanned != Source.GROUP && line.has(position)) {
                    skipped.accept(scanned, position);
                    // The consumer has just skipped a copy that was reserved for it, which may
                    // unblock the next message with the same ordering key. The selector has not
                    // tested that message, and it may be older than the matches in this batch.
                    // Those matches would normally be delivered without another test of the
                    // messages before them. outdateScans() forces that test, so that they do not
                    // overtake the unblocked message.
                    outdateScans();
                }
            } else if (line.has(position)) {
                selection.matched(position);
                certain &= verdict == Verdict.MATCHES;
            }
        }
        return certain;
    }

    /** Has the copy at a position examined again, if a line has it. */
    void reconsider(CopyPosition position) {
        forget(position);
        selections.values().forEach(selection -> selection.entered(position, false));
    }

    /** Makes the arrivals during the latest scans count. */
    void outdateScans() {
        selections.values().forEach(Selection::outdate);
    }
}
