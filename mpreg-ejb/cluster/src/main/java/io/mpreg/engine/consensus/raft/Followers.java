package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryLeader;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A leader's knowledge of its followers in one term: who answers, who is behind, and until when
 * none of a majority votes for another.
 *
 * <p>Their responses pass through here, which corrects three habits of MicroRaft 0.9. It searches
 * for the end of a follower's log with one round trip per entry. It takes entries below {@link
 * ReplicaLog#floor} for present. And it commits on half of an even number of voters, which a change
 * of members makes unsafe.
 *
 * <p><b>Threads.</b> Used by the replica's thread; any thread may ask for the lease, the lag, the
 * full node and the need of the seat.
 */
final class Followers {
    /** Shorter than the 2 s for which a follower refuses votes after a request. */
    static final long LEASE_MS = 1_500;

    private static final long SILENT_MS = 2_500;

    /** The time without a majority's answer after which the leader asks for the seat. */
    private static final long SEAT_MS = LEASE_MS + 200;

    private final Cluster cluster;
    private final LibraryNode node;
    private final LibraryLeader leader;
    private final ReplicaLog log;
    private volatile long since;

    /** True while the leader is the only voter, and so its own majority. */
    private volatile boolean alone;

    private final Map<RaftEndpoint, Progress> progress = new HashMap<>();
    private volatile long confirmedAt = -LEASE_MS;
    private volatile Optional<String> fullNode = Optional.empty();
    private volatile Map<String, Long> lag = Map.of();

    /** The commit index of the last tick, and of the one before. */
    private long recentCommit;

    private long earlierCommit;

    private static final class Progress {
        final AppendWindow window = new AppendWindow();
        long heard;
        long stamp = -LEASE_MS;
        long stored;
        long unknownSince = Long.MAX_VALUE;

        /** The run of the follower's node that is in the view. */
        Optional<Member> process;

        /** False until that run has confirmed its log, which it may have lost. */
        boolean verified;

        boolean full;
        boolean stopping;
        boolean incomplete;
        boolean damaged;
        @Nullable AppendEntriesSuccessResponse held;

        Progress(long now, Optional<Member> process) {
            this.process = process;
            heard = now;
        }
    }

    Followers(Cluster cluster, LibraryNode node, ReplicaLog log) {
        this.cluster = cluster;
        this.node = node;
        this.leader = node.leadership();
        this.log = log;
        this.since = node.millis();
        membersChanged();
    }

    /** Follows a change of the voters. A second voter cannot be elected without the first. */
    void membersChanged() {
        boolean was = alone;
        if (was) {
            since = now();
            confirmedAt = since;
        }
        alone = node.votingMemberCount() == 1;
    }

    /** Sends to a member at once, without waiting for its response. */
    void hurry(RaftEndpoint member) {
        if (leader.leads(member)) {
            leader.endBackoff(member);
            leader.send(member);
        }
    }

    AppendWindow window(RaftEndpoint member) {
        return of(member).window;
    }

    /** Sends the new entries to the followers for whose responses MicroRaft would wait. */
    void sendAhead() {
        for (RaftEndpoint member : node.remoteMembers()) {
            AppendWindow window = window(member);
            long end = window.end();
            if (window.canExtend()
                    && end < node.lastIndex()
                    && !isGone(end + 1)
                    && isStreaming(member)) {
                leader.sendAhead(member, end + 1);
                if (window.end() == end) {
                    // The request did not leave. Each new attempt would postpone MicroRaft's
                    // repetition.
                    window.lost();
                }
            }
        }
    }

    /** Returns whether the open requests of a follower continue a log that is known to match. */
    private boolean isStreaming(RaftEndpoint member) {
        return leader.leads(member)
                && leader.isInBackoff(member)
                && leader.matchIndex(member) > 0
                && leader.nextIndex(member) == leader.matchIndex(member) + 1
                && !isLeftOut(member);
    }

    /** Notes a frame, and returns true if MicroRaft must not get it from the caller. */
    boolean intercept(RaftFrame frame) {
        RaftMessage message = frame.message();
        RaftEndpoint member = message.getSender();
        if (!leader.leads(member) || message.getTerm() != node.term()) {
            return false;
        }
        Progress one = of(member);
        one.heard = now();
        one.unknownSince = Long.MAX_VALUE;
        one.stopping = frame.stopping();
        one.incomplete = frame.incomplete();
        one.damaged = frame.damaged();
        if (one.full != frame.full()) {
            one.full = frame.full();
            findFullNode();
        }
        if (frame.stamp() != 0) {
            one.stamp = Math.max(one.stamp, frame.stamp());
            confirmedAt = ofMajority(each -> each.stamp);
        }
        if (message instanceof AppendEntriesFailureResponse mismatch
                && mismatch.getExpectedNextIndex() == leader.nextIndex(member)) {
            if (leader.nextIndex(member) == leader.matchIndex(member) + 1) {
                // The follower lacks an entry that it has confirmed: it was restored from a backup.
                leader.forgetMatch(member);
                one.stored = 0;
                one.held = null;
            }
            continueAt(
                    member,
                    mismatch.getFlowControlSequenceNumber(),
                    Math.max(
                            leader.matchIndex(member) + 1,
                            Math.min(leader.nextIndex(member) - 1, frame.lastIndex() + 1)));
            return true;
        }
        if (message instanceof AppendEntriesFailureResponse gap
                && one.window.wasSentAhead(gap.getFlowControlSequenceNumber())) {
            // An earlier request was dropped, so the follower refuses all later ones too.
            one.window.lost();
            hurry(member);
            return true;
        }
        if (message instanceof AppendEntriesSuccessResponse success) {
            one.window.confirmed(success.getLastLogIndex());
            one.verified = true;
            one.stored = Math.max(one.stored, success.getLastLogIndex());
            if (one.held == null || success.getLastLogIndex() >= one.held.getLastLogIndex()) {
                one.held = success;
            }
            release();
            return true;
        }
        return false;
    }

    /* With an even number of voters, a response waits until a true majority has its entries. */
    private void release() {
        for (RaftEndpoint member : node.remoteMembers()) {
            Progress one = of(member);
            AppendEntriesSuccessResponse success = one.held;
            if (success == null) {
                continue;
            }
            long index = success.getLastLogIndex();
            if (node.votingMemberCount() % 2 == 0 && index > node.commitIndex()) {
                if (index > ofMajority(each -> each.stored)) {
                    continue;
                }
                node.flush();
            }
            one.held = null;
            if (isGone(index + 1) && index > leader.matchIndex(member)) {
                continueAt(member, success.getFlowControlSequenceNumber(), index + 1);
            } else {
                node.api().handle(success);
            }
        }
    }

    private void continueAt(RaftEndpoint member, long flowNumber, long next) {
        leader.responded(member, flowNumber);
        leader.nextIndex(member, isGone(next) ? 1 : next);
        leader.send(member);
    }

    /**
     * Directs the followers whose next entries are gone to index 1, for which MicroRaft sends the
     * snapshot.
     */
    void floorRaised() {
        for (RaftEndpoint member : leader.followers()) {
            if (isGone(leader.nextIndex(member))) {
                leader.nextIndex(member, 1);
            }
        }
    }

    private boolean isGone(long next) {
        return next - 1 <= log.floor() && next - 1 != log.snapshotIndex();
    }

    /**
     * Returns the highest value that enough voters have reached to form a majority with the leader.
     */
    private long ofMajority(ToLongFunction<Progress> value) {
        long[] values = new long[node.votingMemberCount()];
        int count = 0;
        for (RaftEndpoint voter : node.remoteVotingMembers()) {
            values[count++] = value.applyAsLong(of(voter));
        }
        values[count] = Long.MAX_VALUE / 2;
        Arrays.sort(values);
        return values[(values.length - 1) / 2];
    }

    void tick() {
        earlierCommit = recentCommit;
        recentCommit = node.commitIndex();
        progress.keySet().retainAll(node.remoteMembers());
        node.remoteMembers().forEach(this::noticeReturn);
        findFullNode();
        // A heartbeat answers no request, so MicroRaft would pause for longer than the follower
        // waits.
        node.remoteMembers().stream().filter(this::isLeftOut).forEach(leader::endBackoff);
        Map<String, Long> lacking = new HashMap<>();
        progress.forEach(
                (member, one) -> {
                    if (one.stored > 0 && RaftMember.isNode(member)) {
                        lacking.put(
                                RaftMember.nodeOf(member), Math.max(0, recentCommit - one.stored));
                    }
                });
        lag = lacking;
    }

    Map<String, Long> lag() {
        return lag;
    }

    /* MicroRaft would let a follower that is back in the view wait for up to 2 s. */
    private void noticeReturn(RaftEndpoint member) {
        Optional<Member> process = process(member);
        if (!process.equals(of(member).process)) {
            of(member).process = process;
            of(member).verified = false;
            leader.endBackoff(member);
        }
    }

    private void findFullNode() {
        fullNode =
                Quorum.isMajority(votersWithSpace() + 1, node.votingMemberCount())
                        ? Optional.empty()
                        : node.remoteVotingMembers().stream()
                                .filter(member -> of(member).full && answers(member))
                                .map(RaftMember::nodeOf)
                                .findFirst();
    }

    private long votersWithSpace() {
        return node.remoteVotingMembers().stream()
                .filter(member -> !of(member).full && answers(member))
                .count();
    }

    /**
     * Returns whether the followers with space are a majority, with the seat if one could take it.
     */
    boolean canSpareLeader() {
        return isMajority(
                0,
                member ->
                        RaftMember.of(member).isSeat()
                                ? mayPassSeat()
                                : RaftMember.isNode(member) && !of(member).full && answers(member));
    }

    private boolean mayPassSeat() {
        return cluster.witness().status().canSpare(cluster.self().node());
    }

    /** Returns whether the other nodes confirm nothing, because they are silent or full. */
    boolean needSeat() {
        return now() - Math.max(since, confirmedAt) > SEAT_MS || fullNode.isPresent();
    }

    /**
     * Returns whether the leader would keep its lease, and commit at once, if the seat fell silent.
     */
    boolean doWithoutSeat() {
        return isMajority(
                1,
                member ->
                        RaftMember.isNode(member)
                                && isCurrent(member)
                                && now() - of(member).stamp < LEASE_MS
                                && !of(member).full);
    }

    private boolean isMajority(int own, Predicate<RaftEndpoint> counts) {
        return Quorum.isMajority(
                own + node.remoteVotingMembers().stream().filter(counts).count(),
                node.votingMemberCount());
    }

    /** Returns whether a member has announced its stop, and still answers. */
    boolean isStopping(RaftEndpoint member) {
        return of(member).stopping && answers(member);
    }

    /**
     * Returns whether a member gets no messages, because its disk is full and the majority does not
     * need it.
     */
    boolean isLeftOut(RaftEndpoint member) {
        return of(member).full && fullNode.isEmpty();
    }

    /** Returns whether a member has space, and has read all that it was asked for. */
    boolean isSound(RaftEndpoint member) {
        return !of(member).full && !of(member).damaged;
    }

    /** Returns a node whose disk is full, and without which there is no majority. */
    Optional<String> fullNode() {
        return fullNode;
    }

    boolean hasLease() {
        return alone || now() - confirmedAt < LEASE_MS;
    }

    boolean hasLostMajority() {
        return !alone && now() - Math.max(since, confirmedAt) > SILENT_MS;
    }

    /** Notes that a member's node does not have it. */
    void unknown(RaftEndpoint member) {
        of(member).unknownSince = Math.min(of(member).unknownSince, now());
    }

    /**
     * Returns whether a member's node has denied having it for longer than a new replica takes to
     * arrive.
     */
    boolean isLost(RaftEndpoint member) {
        return of(member).unknownSince < now() - SILENT_MS;
    }

    long silence(RaftEndpoint member) {
        return member.equals(node.api().getLocalEndpoint()) ? 0 : now() - of(member).heard;
    }

    boolean answers(RaftEndpoint member) {
        return silence(member) < SILENT_MS;
    }

    /**
     * Returns whether a member answers, and has its files and the entries that were committed a
     * moment ago.
     */
    boolean isCurrent(RaftEndpoint member) {
        return member.equals(node.api().getLocalEndpoint())
                || (answers(member)
                        && of(member).verified
                        && !of(member).incomplete
                        && of(member).stored >= Math.max(1, earlierCommit));
    }

    /** Returns whether the present run of a member's node has confirmed a request. */
    boolean isVerified(RaftEndpoint member, Member process) {
        Progress one = of(member);
        return one.verified && process.equals(one.process.orElse(null));
    }

    boolean isAnyCatchingUp() {
        return node.remoteMembers().stream()
                .filter(RaftMember::isNode)
                .anyMatch(
                        member ->
                                answers(member)
                                        && !isLeftOut(member)
                                        && !(isCurrent(member) && node.isVotingMember(member)));
    }

    /**
     * Returns the voters that could lead, the most recently heard first. While one of them is
     * sound, all are.
     */
    Stream<RaftEndpoint> successors() {
        List<RaftEndpoint> able =
                node.remoteVotingMembers().stream()
                        .filter(RaftMember::isNode)
                        .filter(member -> isCurrent(member) && !of(member).stopping)
                        .toList();
        boolean choosy = able.stream().anyMatch(this::isSound);
        return able.stream()
                .filter(member -> !choosy || isSound(member))
                .sorted(Comparator.comparingLong(member -> -of(member).heard));
    }

    /** Returns whether a node has a voter that could lead once it has caught up. */
    boolean mayBecomeSuccessor(String name) {
        return node.remoteVotingMembers().stream()
                .filter(member -> RaftMember.nodeOf(member).equals(name))
                .anyMatch(
                        member ->
                                process(member).isPresent()
                                        && isSound(member)
                                        && !of(member).stopping);
    }

    boolean hasWholeLog(RaftEndpoint member) {
        return of(member).stored == node.lastIndex();
    }

    private Progress of(RaftEndpoint member) {
        // A node gets time for its first answer, but the seat is usually silent.
        return progress.computeIfAbsent(
                member,
                key ->
                        new Progress(
                                now() - (RaftMember.isNode(key) ? 0 : SILENT_MS), process(key)));
    }

    private Optional<Member> process(RaftEndpoint member) {
        return cluster.member(RaftMember.nodeOf(member));
    }

    private long now() {
        return node.millis();
    }
}
