package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.time.VectorClock;
import java.util.HashMap;
import java.util.Map;

/** Collects the progress of each region into a digest. */
final class DigestBuilder {

    private final Map<String, Long> sent = new HashMap<>();
    private final Map<String, VectorClock> held = new HashMap<>();
    private final Map<String, Long> fingerprints = new HashMap<>();

    /** Adds a region in INVALIDATION mode, after its shared entries. */
    void invalidating(String region, long count) {
        sent.put(region, count);
    }

    /** Adds a replicated region. */
    void replicated(String region, long count, VectorClock clock, long fingerprint) {
        sent.put(region, count);
        held.put(region, clock);
        fingerprints.put(region, fingerprint);
    }

    PeerMessage.Digest digest(long definitions) {
        return new PeerMessage.Digest(sent, held, fingerprints, definitions);
    }
}
