package io.mpreg.engine.consensus.raft;

import io.microraft.RaftRole;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineFiles.Range;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Fills the gaps of a replica that has lost files, from the other replicas in turn. Only a leader
 * gives up a gap, and only as far as every other replica has answered that it lacks it too.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class GapRepair {
    /** The time in which the followers of a new leader apply what their logs hold. */
    private static final long SETTLE_MS = 5_000;

    private final LibraryNode node;
    private final MachineFiles files;
    private final FileFetch fetch;

    /** The last answer of each node that could not serve a gap. */
    private final Map<String, Lack> lacks = new HashMap<>();

    private long ledSince;
    private int ledTerm;
    private int turn;

    private record Lack(Range gap, long heldFrom, long at) {}

    GapRepair(LibraryNode node, MachineFiles files, FileFetch fetch) {
        this.node = node;
        this.files = files;
        this.fetch = fetch;
    }

    void tick() {
        if (files.isComplete() || fetch.isRunning()) {
            return;
        }
        List<Range> gaps = files.gaps();
        List<String> others = RaftMember.nodes(node.remoteMembers());
        boolean leads = node.role() == RaftRole.LEADER;
        if (leads && ledTerm != node.term()) {
            ledTerm = node.term();
            ledSince = node.millis();
        }
        boolean skipped = false;
        for (Range gap : leads ? gaps : List.<Range>of()) {
            long end =
                    others.stream()
                            .mapToLong(one -> heldFrom(one, gap))
                            .reduce(gap.to(), Math::min);
            if (end > gap.from()) {
                files.skip(new Range(gap.file(), gap.from(), end));
                skipped = true;
            }
        }
        if (!skipped && !gaps.isEmpty() && !others.isEmpty()) {
            String source = others.get(Math.floorMod(turn++, others.size()));
            fetch.start(
                    source,
                    gaps,
                    lacks::clear,
                    (gap, heldFrom) -> lacks.put(source, new Lack(gap, heldFrom, node.millis())));
        }
    }

    /* A node that has not answered may hold all of the gap. */
    private long heldFrom(String other, Range gap) {
        Lack lack = lacks.get(other);
        return lack != null && lack.gap.equals(gap) && lack.at > ledSince + SETTLE_MS
                ? lack.heldFrom
                : gap.from();
    }
}
