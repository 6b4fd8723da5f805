package io.mpreg.engine.consensus.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import java.util.Set;

/**
 * MicroRaft's state of each follower in one term. After a request with entries the library is in
 * <i>backoff</i>: it sends that follower nothing more until the latest request is answered, or a
 * timer repeats it.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
public final class LibraryLeader {
    private final RaftNodeImpl node;
    private final LeaderState state;

    LibraryLeader(RaftNodeImpl node) {
        this.node = node;
        this.state = node.state().leaderState();
    }

    /** Returns whether the term lasts, and a member is one of its followers. */
    public boolean leads(RaftEndpoint member) {
        return node.state().leaderState() == state && state.getFollowerStateOrNull(member) != null;
    }

    public Set<RaftEndpoint> followers() {
        return state.getFollowerStates().keySet();
    }

    public long matchIndex(RaftEndpoint member) {
        return of(member).matchIndex();
    }

    public void forgetMatch(RaftEndpoint member) {
        of(member).matchIndex(0);
    }

    public long nextIndex(RaftEndpoint member) {
        return of(member).nextIndex();
    }

    public void nextIndex(RaftEndpoint member, long index) {
        of(member).nextIndex(index);
    }

    public boolean isInBackoff(RaftEndpoint member) {
        return of(member).isRequestBackoffSet();
    }

    public void endBackoff(RaftEndpoint member) {
        of(member).resetRequestBackoff();
    }

    /**
     * Notes a response that the library does not get. That of the latest request ends the backoff.
     */
    public void responded(RaftEndpoint member, long flowNumber) {
        of(member).responseReceived(flowNumber, node.getClock().millis());
    }

    /** Sends the entries from the follower's next index on, unless it is in backoff. */
    public void send(RaftEndpoint member) {
        node.sendAppendEntriesRequest(member);
    }

    /**
     * Sends the entries from an index on, although earlier requests are unanswered. The next index
     * stays, so a repetition begins at the first unconfirmed entry.
     */
    public void sendAhead(RaftEndpoint member, long index) {
        FollowerState follower = of(member);
        long next = follower.nextIndex();
        follower.nextIndex(index);
        follower.resetRequestBackoff();
        try {
            send(member);
        } finally {
            follower.nextIndex(next);
        }
    }

    private FollowerState of(RaftEndpoint member) {
        return state.getFollowerState(member);
    }
}
