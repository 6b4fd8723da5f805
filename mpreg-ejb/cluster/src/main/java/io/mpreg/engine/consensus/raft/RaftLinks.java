package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.journal.spi.StorageDamage;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * MicroRaft's transport over the frames of the cluster. It also carries the group's clock. Used by
 * the replica's thread.
 */
final class RaftLinks implements Transport {
    /** The pause between heartbeats. MicroRaft would send one after each commit. */
    private static final long HEARTBEAT_GAP_MS = 100;

    /** Smaller differences between clocks are not corrected. */
    private static final long CLOCK_TOLERANCE_MS = 2_000;

    /** The time for which a stopping replica campaigns after a candidate with an older log. */
    private static final long NEEDED_MS = 1_000;

    private final ReplicaHost host;
    private final ReplicaLog log;
    private final LogHistory history;
    private final MachineFiles files;
    private final RaftClock clock;
    private final RunFailure failure;
    private final Supplier<LibraryNode> node;
    private final BiConsumer<ReplicaId, RaftMessage> seat;
    private final long campaignsFrom;
    private final Map<String, Long> lastSent = new HashMap<>();
    private final MemberOutboxes waiting;
    private BinaryWriter buffer = new BinaryWriter();
    private long echo;
    private int clockTerm;
    private long neededUntil;
    boolean stopping;

    /** The followers while this replica leads. */
    @Nullable Followers followers;

    /** Creates links that let the replica start no election before {@code campaignsFrom}. */
    RaftLinks(
            ReplicaHost host,
            ReplicaLog log,
            LogHistory history,
            MachineFiles files,
            RaftClock clock,
            RunFailure failure,
            Supplier<LibraryNode> node,
            BiConsumer<ReplicaId, RaftMessage> seat,
            long campaignsFrom) {
        this.seat = seat;
        this.host = host;
        this.log = log;
        this.history = history;
        this.files = files;
        this.clock = clock;
        this.failure = failure;
        this.node = node;
        this.campaignsFrom = campaignsFrom;
        this.waiting =
                host.cluster()
                        .outboxes(
                                Lane.REPLICATION,
                                OutboxPolicy.keepAll(host.memory()).countedIn(host.dropped()));
    }

    /** Passes a frame to MicroRaft, whose response to the leader returns the frame's stamp. */
    void deliver(RaftFrame frame) {
        RaftMessage message = frame.message();
        echo =
                RaftFrame.isFromLeader(message) && message.getTerm() >= node.get().term()
                        ? frame.stamp()
                        : 0;
        if (echo != 0) {
            followClock(frame);
        }
        if (message instanceof PreVoteRequest candidate
                && !frame.stopping()
                && isBehind(candidate)) {
            // Perhaps only this replica can win, so it must try even while its node is suspended.
            neededUntil = clock.millis() + NEEDED_MS;
        }
        try {
            node.get().api().handle(message);
        } finally {
            echo = 0;
        }
    }

    private boolean isBehind(PreVoteRequest candidate) {
        BaseLogEntry last = node.get().lastEntry();
        return candidate.getLastLogTerm() == last.getTerm()
                ? candidate.getLastLogIndex() < last.getIndex()
                : candidate.getLastLogTerm() < last.getTerm();
    }

    /* A delayed frame shows an earlier time, so within a term only a later one counts. */
    private void followClock(RaftFrame frame) {
        ReplicaLog.Vote vote = log.vote();
        long offset = frame.groupTime() - host.platform().clock().millis();
        long change = offset - vote.clockOffset();
        boolean first = clockTerm != frame.message().getTerm();
        clockTerm = frame.message().getTerm();
        if (change > CLOCK_TOLERANCE_MS || (first && change < -CLOCK_TOLERANCE_MS)) {
            log.saveVote(
                    new ReplicaLog.Vote(
                            vote.term(),
                            vote.candidate(),
                            Math.abs(offset) <= CLOCK_TOLERANCE_MS ? 0 : offset));
        }
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        failure.unlessFailed(
                () -> {
                    try {
                        send(
                                RaftMember.of(target),
                                followers != null && followers.isLeftOut(target)
                                        ? withoutMessages(message)
                                        : message);
                    } catch (MpregException e) {
                        // The leader hands over, and its successor sends what it cannot read.
                        if (!StorageDamage.is(e)) {
                            throw e;
                        }
                    }
                });
    }

    /** Returns a heartbeat in place of a request that would store messages. */
    private static RaftMessage withoutMessages(RaftMessage message) {
        if (!(message instanceof AppendEntriesRequest request)
                || request.getLogEntries().stream()
                        .noneMatch(
                                entry ->
                                        entry.getOperation() instanceof EntryHandle one
                                                && one.hasAttachments())) {
            return message;
        }
        return RaftCodec.startingLike(request)
                .setCommitIndex(Math.min(request.getCommitIndex(), request.getPreviousLogIndex()))
                .setLogEntries(List.of())
                .build();
    }

    private void send(ReplicaId to, RaftMessage message) {
        long now = clock.millis();
        if (isWithheld(to, message, now)) {
            return;
        }
        if (to.isSeat() || to.isProxy()) {
            lastSent.put(to.node(), now);
            seat.accept(to, message);
            return;
        }
        Member member = host.cluster().member(to.node()).orElse(null);
        if (member == null) {
            return;
        }
        lastSent.put(to.node(), now);
        buffer.clear();
        buffer.begin(0)
                .number(to.token())
                .number(log.identity().self().token())
                .number(log.identity().groupHash());
        long last =
                new RaftFrame(
                                log.isFull() || files.isFull(),
                                stopping,
                                !files.isComplete(),
                                log.isDamaged(),
                                RaftFrame.isFromLeader(message) ? now : echo,
                                host.platform().clock().millis() + log.vote().clockOffset(),
                                node.get().lastIndex(),
                                message,
                                needsHistory(to, member, message)
                                        ? history.upTo(log.lastIndex())
                                        : List.of())
                        .write(buffer, log);
        buffer.end();
        if (transmit(member, buffer.array(), buffer.size())
                && last > 0
                && followers != null
                && message instanceof AppendEntriesRequest request) {
            followers
                    .window(new RaftMember(to))
                    .sent(
                            request.getFlowControlSequenceNumber(),
                            request.getPreviousLogIndex(),
                            last,
                            buffer.size());
        }
    }

    private boolean needsHistory(ReplicaId to, Member member, RaftMessage message) {
        return RaftFrame.isFromLeader(message)
                && (followers == null || !followers.isVerified(new RaftMember(to), member));
    }

    /* MicroRaft repeats a lost request only after a second, so the latest frame waits for a full lane. */
    private boolean transmit(Member to, byte[] frame, int size) {
        FrameType type = host.frames().raft();
        SendResult result = host.cluster().send(to, Lane.REPLICATION, type, frame, 0, size);
        if (result == SendResult.FULL) {
            waiting.to(to).replace(type, Arrays.copyOf(frame, size));
        }
        return result == SendResult.QUEUED;
    }

    private boolean isWithheld(ReplicaId to, RaftMessage message, long now) {
        if (message instanceof AppendEntriesRequest request) {
            return request.getFlowControlSequenceNumber() == 0
                    && now - lastSent.getOrDefault(to.node(), 0L) < HEARTBEAT_GAP_MS;
        }
        return message instanceof InstallSnapshotRequest request
                ? !request.isSenderLeader()
                : message instanceof PreVoteRequest
                        && ((stopping && now >= neededUntil) || now < campaignsFrom);
    }

    /** Frees the buffer, which has the size of the largest frame. */
    void trim() {
        buffer = new BinaryWriter();
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return host.cluster().member(RaftMember.nodeOf(endpoint)).isPresent();
    }
}
