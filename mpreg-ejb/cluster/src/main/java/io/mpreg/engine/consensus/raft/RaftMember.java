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

    static List<ReplicaId> ids(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(RaftMember::of).toList();
    }

    static List<RaftEndpoint> endpoints(List<ReplicaId> ids) {
        return ids.stream().<RaftEndpoint>map(RaftMember::new).toList();
    }
}
