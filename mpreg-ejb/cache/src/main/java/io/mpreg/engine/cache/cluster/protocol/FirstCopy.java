package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.time.VectorClock;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The writes of a region that a starting node has to fetch: those that each peer held at its first
 * digest. Not thread-safe.
 */
public final class FirstCopy {
    private final Map<String, VectorClock> wanted = new HashMap<>();
    private VectorClock fetched = VectorClock.ZERO;

    public void heard(String peer, VectorClock held) {
        wanted.putIfAbsent(peer, held);
    }

    /** Records the progress of a peer whose reply is complete. */
    public void fetched(String peer, VectorClock held) {
        wanted.put(peer, VectorClock.ZERO);
        fetched = fetched.merge(held);
    }

    /** Returns one of some peers that has writes which this node lacks. */
    public Optional<String> source(Collection<String> peers, VectorClock held) {
        wanted.keySet().retainAll(peers);
        VectorClock have = fetched.merge(held);
        return peers.stream()
                .filter(peer -> !have.covers(wanted.getOrDefault(peer, VectorClock.ZERO)))
                .findFirst();
    }
}
