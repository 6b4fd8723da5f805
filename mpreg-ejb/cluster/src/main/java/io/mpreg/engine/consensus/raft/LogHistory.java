package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.TermSpan;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The latest terms of a replica's log, also those below its snapshot.
 *
 * <p>Raft promises that a term has one leader, and that every later leader has the committed
 * entries. A majority that starts from old copies breaks both promises, and cannot know it. So a
 * replica compares its history with a leader's before it lets that leader change anything. Neither
 * a lag nor an uncommitted tail is a contradiction.
 *
 * <p>After a start, a replica cannot tell its last commits from such a tail, and a leader's history
 * may be too short to compare. The {@link StoreAge} of the other nodes settles these doubts.
 *
 * <p><b>Threads.</b> Changed by the replica's thread; any thread may compare.
 */
final class LogHistory {

    /** The number of terms that are kept; the oldest is forgotten first. */
    private static final int MAX_TERMS = 64;

    private final ReplicaLog log;

    /** The spans in order. The last one is open, and ends with the log. */
    private volatile List<TermSpan> spans = List.of();

    /** The log as the replica has started with it; empty once it has caught up. */
    private volatile List<TermSpan> unsettled = List.of();

    private boolean loaded;
    private volatile boolean diverged;

    LogHistory(ReplicaLog log) {
        this.log = log;
    }

    /** Reads the history from the stored snapshot and the entries after it. */
    void load() {
        List<TermSpan> all = List.of();
        if (log.snapshotIndex() > 0) {
            BinaryReader in = BinaryReader.record(log.snapshotBytes());
            MachineImage.read(in);
            Placement.read(in);
            all = TermSpan.readLast(in);
            if (all.isEmpty()) {
                int term = (int) BinaryReader.record(log.snapshotMembers()).number();
                all = List.of(TermSpan.of(term, log.snapshotIndex()));
            }
        }
        for (EntryHandle entry : log.entries()) {
            all = with(all, entry);
        }
        spans = opened(all);
        if (!loaded) {
            loaded = true;
            unsettled = upTo(log.lastIndex());
        }
    }

    void appended(EntryHandle entry) {
        List<TermSpan> before = spans;
        spans = with(before, entry);
    }

    void truncated() {
        spans = opened(upTo(log.lastIndex()));
    }

    private List<TermSpan> with(List<TermSpan> before, EntryHandle entry) {
        if (!before.isEmpty() && before.get(before.size() - 1).term() >= entry.term()) {
            return before;
        }
        byte[] body = entry.kind() == EntryContent.Kind.NEW_TERM ? log.body(entry) : new byte[0];
        long election = body.length == 0 ? 0 : BinaryReader.record(body).number();
        List<TermSpan> all = new ArrayList<>(TermSpan.upTo(entry.index() - 1, opened(before)));
        all.add(new TermSpan(entry.term(), election, entry.index(), Long.MAX_VALUE));
        return List.copyOf(all.subList(Math.max(0, all.size() - MAX_TERMS), all.size()));
    }

    private static List<TermSpan> opened(List<TermSpan> closed) {
        List<TermSpan> all = new ArrayList<>(closed);
        if (!all.isEmpty()) {
            all.add(all.remove(all.size() - 1).endingAt(Long.MAX_VALUE));
        }
        return all;
    }

    /** Returns the history up to an index of the log. */
    List<TermSpan> upTo(long index) {
        return TermSpan.upTo(index, spans);
    }

    /**
     * Returns the committed history up to its last election or change of members, so that it seldom
     * changes.
     */
    List<TermSpan> outline(long membersIndex) {
        List<TermSpan> committed = upTo(log.committed());
        return committed.isEmpty()
                ? committed
                : TermSpan.upTo(
                        Math.max(membersIndex, committed.get(committed.size() - 1).from()),
                        committed);
    }

    /**
     * Returns whether another replica's log contradicts this one.
     *
     * @param binding the index up to which Raft promises that it agrees with the committed entries
     */
    boolean contradicts(List<TermSpan> other, long binding) {
        return anyPair(spans, other, TermSpan::isRivalOf)
                || anyPair(
                        upTo(log.committed()), TermSpan.upTo(binding, other), TermSpan::excludes);
    }

    /**
     * Returns whether another log may lack an entry with which this replica has started.
     *
     * @param replaces true if it would replace this log without a comparison of their entries
     */
    boolean doubts(List<TermSpan> other, long binding, boolean replaces) {
        List<TermSpan> mine = unsettled;
        if (mine.isEmpty()) {
            return false;
        }
        TermSpan last = mine.get(mine.size() - 1);
        return anyPair(mine, TermSpan.upTo(binding, other), TermSpan::excludes)
                || (replaces && other.stream().allMatch(span -> span.term() > last.term()));
    }

    /** Ends all doubts, because the replica has caught up. */
    void settle() {
        unsettled = List.of();
    }

    private static boolean anyPair(
            List<TermSpan> mine, List<TermSpan> theirs, BiPredicate<TermSpan, TermSpan> test) {
        return mine.stream()
                .anyMatch(one -> theirs.stream().anyMatch(other -> test.test(one, other)));
    }

    /** Notes that the group goes on with a log that contradicts this one. */
    void diverge() {
        diverged = true;
    }

    boolean hasDiverged() {
        return diverged;
    }
}
