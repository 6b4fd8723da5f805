package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.time.VectorClock;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps one region in step with the same region on other nodes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. What says so is called under the stripe
 * of the key; it hands messages over and calls nobody.
 */
interface RegionCoordinator extends CacheCluster.RegionListener {

    /** A region that is kept in step with nothing. */
    RegionCoordinator LOCAL = new RegionCoordinator() {};

    /** Returns the coordinator that {@link PeerCluster} attached to a region. */
    static RegionCoordinator of(Region region) {
        return (RegionCoordinator) region.listener();
    }

    /** Something was invalidated here, at the request of somebody here; without locks. */
    default void invalidated(Invalidation invalidation) {}

    /** Takes what another node tells of this region; without locks. */
    default void receive(String from, PeerMessage message) {}

    /** Learns how far another node is; without locks. */
    default void digestReceived(String from, PeerMessage.Digest digest) {}

    /** Does what is due; now and then, without locks. */
    default void tick() {}

    /** Adds how far this node is. */
    default void digest(DigestBuilder parts) {}

    /** The fingerprints of the entries here; unknown if they are nobody else's business. */
    default RegionFingerprints fingerprints() {
        return RegionFingerprints.UNKNOWN;
    }

    /** The print of the entry of a key; 0 if there is none. */
    default long fingerprint(String key) {
        return 0;
    }

    /** How far this node is with what each node told. */
    default VectorClock held() {
        return VectorClock.ZERO;
    }

    /** Makes this node like another where that one is right, in the background. */
    default void repair(String peer) {}

    /** Asks another node for everything; completes with how many entries that brought. */
    default CompletableFuture<Long> fetch(String peer) {
        return CompletableFuture.completedFuture(0L);
    }
}
