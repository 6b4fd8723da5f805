package io.mpreg.engine.consensus.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.BaseLogEntry;
import io.mpreg.engine.consensus.spi.LogEnd;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A MicroRaft node, with the state and the steps that its API hides.
 *
 * <p><b>Threads.</b> Used by the replica's thread, apart from {@link #submit} and {@link #millis}.
 */
public final class LibraryNode {
    public static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final RaftNodeImpl node;

    public LibraryNode(RaftNode node) {
        this.node = (RaftNodeImpl) node;
    }

    public RaftNode api() {
        return node;
    }

    /** Runs one of the library's tasks, and throws its {@link Error}. */
    public void run(Runnable task) {
        LibraryTasks.run(node, task);
    }

    public void submit(Runnable task) {
        node.getExecutor().submit(task);
    }

    public void schedule(Runnable task, long delay, TimeUnit unit) {
        node.getExecutor().schedule(task, delay, unit);
    }

    public long millis() {
        return node.getClock().millis();
    }

    public int term() {
        return node.state().term();
    }

    public RaftRole role() {
        return node.state().role();
    }

    public @Nullable RaftEndpoint leader() {
        return node.state().leader();
    }

    public long commitIndex() {
        return node.state().commitIndex();
    }

    public long lastApplied() {
        return node.state().lastApplied();
    }

    public long lastIndex() {
        return node.state().log().lastLogOrSnapshotIndex();
    }

    public BaseLogEntry lastEntry() {
        return node.state().log().lastLogOrSnapshotEntry();
    }

    public LogEnd end() {
        BaseLogEntry last = lastEntry();
        return new LogEnd(last.getTerm(), last.getIndex());
    }

    public Collection<RaftEndpoint> remoteMembers() {
        return node.state().remoteMembers();
    }

    public Collection<RaftEndpoint> remoteVotingMembers() {
        return node.state().remoteVotingMembers();
    }

    public int votingMemberCount() {
        return node.state().votingMemberCount();
    }

    public boolean isVotingMember(RaftEndpoint member) {
        return node.state().isVotingMember(member);
    }

    public boolean isSnapshotMatchingLog(long index, int term) {
        return node.isSnapshotMatchingLog(index, term);
    }

    public void flush() {
        node.state().log().flush();
    }

    /**
     * Starts a pre-vote if the leader's heartbeat is overdue. MicroRaft itself looks only once a
     * second.
     */
    public void campaignIfLeaderIsSilent() {
        if (role() == RaftRole.FOLLOWER
                && leader() != null
                && node.isLeaderHeartbeatTimeoutElapsed()) {
            node.leader(null);
            node.runPreVote();
        }
    }

    public void stepDown() {
        node.toFollower(term());
    }

    /** Sends entries or a heartbeat to each follower that owes no response. */
    public void broadcast() {
        node.broadcastAppendEntriesRequest();
    }

    /** Returns the replication state of the present term, in which this node leads. */
    public LibraryLeader leadership() {
        return new LibraryLeader(node);
    }
}
