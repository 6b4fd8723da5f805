package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Collection;
import java.util.List;

/** A replica as MicroRaft names it. */
record RaftMember(ReplicaId id) implements RaftEndpoint {
    @Override
    public Object getId() {
        return id;
    }

    static ReplicaId of(RaftEndpoint endpoint) {
        return ((RaftMember) endpoint).id;
    }

    static String nodeOf(RaftEndpoint endpoint) {
        return of(endpoint).node();
    }

    /** Returns whether a member has a process and a log, unlike the seat and a proxy. */
    static boolean isNode(RaftEndpoint endpoint) {
        return !of(endpoint).isSeat() && !of(endpoint).isProxy();
    }

    static List<String> nodes(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().filter(RaftMember::isNode).map(RaftMember::nodeOf).toList();
    }

    static List<ReplicaId> ids(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(RaftMember::of).toList();
    }

    static List<RaftEndpoint> endpoints(List<ReplicaId> ids) {
        return ids.stream().<RaftEndpoint>map(RaftMember::new).toList();
    }
}
