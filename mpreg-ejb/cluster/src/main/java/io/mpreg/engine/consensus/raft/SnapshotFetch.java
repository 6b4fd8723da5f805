package io.mpreg.engine.consensus.raft;

import io.microraft.model.message.InstallSnapshotRequest;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds a snapshot back from MicroRaft until this replica has its files and then its attachments.
 * Only the missing parts travel, and they still count when the leader moves on to a later snapshot.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class SnapshotFetch {
    private static final int MAX_REFS = 2048;
    private static final int REPLY_BYTES = 1 << 20;

    private final Cluster cluster;
    private final MemberQuestion<ConsensusProtocol.Wanted, List<Attachment>> question;
    private final ReplicaLog log;
    private final LibraryNode node;
    private final RaftLinks links;
    private final MachineFiles files;
    private final FileFetch blocks;
    private @Nullable RaftFrame held;
    private long[] missing = new long[0];
    private int next;
    private boolean asking;
    private boolean wedged;

    SnapshotFetch(
            ReplicaHost host,
            ReplicaLog log,
            LibraryNode node,
            RaftLinks links,
            MachineFiles files,
            FileFetch blocks) {
        this.cluster = host.cluster();
        this.question = host.frames().fetch();
        this.log = log;
        this.node = node;
        this.links = links;
        this.files = files;
        this.blocks = blocks;
    }

    /** Delivers a frame, or holds it if it has a snapshot with missing parts. */
    void deliver(RaftFrame frame) {
        if (frame.message() instanceof InstallSnapshotRequest request
                && request.getSnapshotChunk() != null
                && isNeeded(request)) {
            offered(frame, (SnapshotHandle) request.getSnapshotChunk().getOperation());
        } else {
            links.deliver(frame);
        }
    }

    /* The files come first: they take longest, and the leader frees attachments meanwhile. */
    private void offered(RaftFrame frame, SnapshotHandle snapshot) {
        held = frame;
        missing = new long[0];
        next = 0;
        if (blocks.isRunning()) {
            return;
        }
        MachineImage image = snapshot.adopt(log, files);
        List<MachineFiles.Range> lacking = files.prepare(image);
        if (!lacking.isEmpty()) {
            blocks.start(
                    RaftMember.nodeOf(frame.message().getSender()),
                    lacking,
                    this::resume,
                    (range, heldFrom) -> held = null);
            return;
        }
        missing = log.missing(image.refs(), node.commitIndex());
        wedged =
                missing.length > 0
                        && log.isFull()
                        && log.obsolete(image.refs())
                                > Math.max(missing.length, log.attachmentCount() / 2);
        if (missing.length > 0) {
            ask(frame);
            return;
        }
        held = null;
        if (files.force()) {
            links.deliver(frame);
        }
    }

    /**
     * Returns whether the disk has no space for a snapshot because of the messages which that
     * snapshot would free.
     */
    boolean isWedged() {
        return wedged && log.isFull();
    }

    private void resume() {
        RaftFrame frame = held;
        held = null;
        if (frame != null) {
            deliver(frame);
        }
    }

    private boolean isNeeded(InstallSnapshotRequest request) {
        return request.getTerm() >= node.term()
                && request.getSnapshotIndex() > node.commitIndex()
                && !node.isSnapshotMatchingLog(
                        request.getSnapshotIndex(), request.getSnapshotTerm());
    }

    private void ask(RaftFrame frame) {
        ReplicaId leader = RaftMember.of(frame.message().getSender());
        Optional<Member> member = cluster.member(leader.node());
        if (asking || member.isEmpty() || log.isFull()) {
            return;
        }
        asking = true;
        long[] refs = Arrays.copyOfRange(missing, next, Math.min(missing.length, next + MAX_REFS));
        ConsensusProtocol.Wanted wanted =
                new ConsensusProtocol.Wanted(leader.token(), Arrays.stream(refs).boxed().toList());
        var unused =
                cluster.questions()
                        .ask(member.get(), question, wanted)
                        .exceptionally(failure -> List.of())
                        .thenAccept(found -> node.submit(() -> received(refs, found)));
    }

    private void received(long[] refs, List<Attachment> found) {
        asking = false;
        RaftFrame frame = held;
        if (frame == null || found.isEmpty()) {
            // The leader offers its snapshot again.
            held = null;
            return;
        }
        for (int i = 0; i < found.size() && next < missing.length; i++) {
            if (refs[i] == missing[next]) {
                log.addFetched(missing[next++], found.get(i));
            }
        }
        if (next < missing.length) {
            ask(frame);
            log.flush();
        } else {
            resume();
        }
    }

    /**
     * Answers a request with its first attachments, up to a size or to one that is gone. Any thread
     * may call it.
     */
    static List<Attachment> answer(ReplicaLog log, List<Long> refs) {
        return log.readFirst(refs.stream().mapToLong(Long::longValue).toArray(), REPLY_BYTES);
    }
}
