package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftRole;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A replica's part in the casting vote, through all its runs.
 *
 * <p><b>Threads.</b> Thread-safe. The replica's thread reports its state and takes the marks.
 */
final class ReplicaVote implements VoteParticipant {

    /** The time that an election between two running nodes may take. */
    private static final long ELECTION_MS = 700;

    /** The time in which a replica that has just started finds its leader. */
    private static final long START_MS = 3_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Cluster cluster;
    private final int size;

    /** The present run; null while the replica is down. */
    private volatile @Nullable LibraryNode running;

    private volatile @Nullable Followers leading;
    private volatile Voters voters = new Voters(0, List.of(), 1);

    /** The time by the run's clock from which it has lacked a leader for too long. */
    private volatile long overdueAt = NEVER;

    private volatile boolean followed;
    private volatile boolean abandoned;

    /**
     * The voters as this replica knows them.
     *
     * @param others the other nodes among them
     */
    private record Voters(long seat, List<String> others, int count) {}

    /** Creates the part of a replica whose group was founded with a number of members. */
    ReplicaVote(Cluster cluster, int size) {
        this.cluster = cluster;
        this.size = size;
    }

    void started(LibraryNode node) {
        overdueAt = node.millis() + START_MS;
        running = node;
    }

    void stopped() {
        running = null;
        leading = null;
    }

    /** Sets whether the group is of no use, and cannot be led again. */
    void abandoned(boolean now) {
        abandoned = now;
    }

    /** Follows the leader, after each task. The followers are null unless the replica leads. */
    @SuppressWarnings("ReferenceEquality") // Each term has its own.
    void follow(LibraryNode node, @Nullable Followers followers) {
        if (leading != followers) {
            followed = false;
            leading = followers;
        }
        boolean led = node.leader() != null;
        if (led != (overdueAt == NEVER)) {
            overdueAt = led ? NEVER : node.millis() + ELECTION_MS;
        }
    }

    /** Follows the members, at each tick and each change. */
    void review(LibraryNode node) {
        Collection<RaftEndpoint> remote =
                node.role() == RaftRole.LEARNER ? List.of() : node.remoteVotingMembers();
        // A removal of the seat that is not committed can still be undone.
        long seat =
                Stream.concat(
                                remote.stream(),
                                node.api().getCommittedMembers().getVotingMembers().stream())
                        .map(RaftMember::of)
                        .filter(voter -> voter.isSeat() && node.role() != RaftRole.LEARNER)
                        .mapToLong(ReplicaId::token)
                        .findFirst()
                        .orElse(0);
        voters = new Voters(seat, RaftMember.nodes(remote), node.votingMemberCount());
        Followers followers = leading;
        followed = seat != 0 && followers != null && followers.doWithoutSeat();
    }

    @Override
    public long seat() {
        return abandoned && overdueAt != NEVER ? 0 : voters.seat;
    }

    @Override
    public boolean hasVoter(String node) {
        return voters.others.contains(node);
    }

    @Override
    public boolean lacksMajority() {
        LibraryNode node = running;
        Followers followers = leading;
        return node != null
                && canUseSeat()
                && (!isMajorityWith(0)
                        || (followers == null ? node.millis() >= overdueAt : followers.needSeat()));
    }

    @Override
    public boolean doesWithoutSeat() {
        return !canUseSeat()
                || (running != null && (leading == null ? overdueAt == NEVER : followed));
    }

    /* A node that is a minority even with the seat would only keep it from the others. */
    private boolean canUseSeat() {
        return seat() != 0 && isMajorityWith(1);
    }

    private boolean isMajorityWith(int seats) {
        Voters now = voters;
        long present = now.others.stream().filter(one -> cluster.member(one).isPresent()).count();
        return Quorum.isMajority(1 + present + seats, now.count);
    }

    @Override
    public void castingBegan() {
        LibraryNode node = running;
        if (node != null) {
            node.submit(
                    () -> {
                        Followers followers = leading;
                        if (followers != null) {
                            followers.hurry(new RaftMember(ReplicaId.seat(voters.seat)));
                        }
                    });
        }
    }

    @Override
    public CompletableFuture<List<Mark>> marks() {
        return onThread(this::marks);
    }

    private @Nullable List<Mark> marks(LibraryNode node) {
        review(node);
        Quorum quorum = cluster.standing().quorum();
        if (seat() != 0 && (seat() == quorum.seat() || !quorum.isSeated())) {
            // The seat may have voted in the current term, although no entry has that term.
            return List.of(new Mark("", node.term(), node.lastIndex()));
        }
        // The partner must not count as able to take over while a group still waits for the seat.
        boolean waits = size <= 3 && leading != null && quorum.isSeated() && !quorum.outgrown();
        return waits ? null : List.of();
    }

    @Override
    public CompletableFuture<Boolean> hasReached(List<Mark> marks) {
        return onThread(
                node -> {
                    node.flush();
                    review(node);
                    return node.role() != RaftRole.LEARNER
                            && marks.stream()
                                    .map(mark -> new LogEnd((int) mark.term(), mark.index()))
                                    .allMatch(end -> LogEnd.ORDER.compare(node.end(), end) >= 0);
                });
    }

    /** Asks on the replica's thread. The future is cancelled if there is no answer now. */
    private <T> CompletableFuture<T> onThread(Function<LibraryNode, @Nullable T> question) {
        CompletableFuture<T> result = new CompletableFuture<>();
        LibraryNode node = running;
        if (node == null) {
            result.cancel(false);
        } else {
            node.submit(
                    () -> {
                        T answer = question.apply(node);
                        if (answer == null) {
                            result.cancel(false);
                        } else {
                            result.complete(answer);
                        }
                    });
        }
        return result;
    }
}
