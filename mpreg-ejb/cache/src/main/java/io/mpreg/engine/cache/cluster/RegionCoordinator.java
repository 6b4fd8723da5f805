package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.Invalidation;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps one region consistent with the same region on other nodes.
 *
 * <p><b>Threads.</b> Thread-safe. The methods declared here are called without a key lock.
 */
interface RegionCoordinator extends CacheCluster.RegionListener {

    /** The coordinator of LOCAL regions, which does nothing. */
    RegionCoordinator LOCAL = new RegionCoordinator() {};

    /** Returns the coordinator that {@link PeerCluster} attached to a region. */
    static RegionCoordinator of(Region region) {
        return (RegionCoordinator) region.listener();
    }

    /** Passes on an invalidation that a local caller requested. */
    default void invalidated(Invalidation invalidation) {}

    /** Handles a peer's message about this region. */
    default void receive(String from, PeerMessage message) {}

    /** Compares a peer's progress with this node's. */
    default void digestReceived(String from, PeerMessage.Digest digest) {}

    /** Returns the keys on which atomic operations agree. A LOCAL region has none. */
    default ReplicatedKeys keys() {
        throw new IllegalStateException("the region is local");
    }

    /** Returns whether writes of peers are known to be missing. */
    default boolean isBehind() {
        return false;
    }

    /** Does this region's part of {@link PeerCluster#catchUp}. */
    default boolean catchUp(String peer) {
        return true;
    }

    /** Returns whether a starting node still lacks entries that its peers had when it met them. */
    default boolean isFetching() {
        return false;
    }

    /** Sends a peer the new lifetimes of entries, which it may have missed. */
    default void repeatLifetimes(String peer) {}

    /** Drops the entries that a missed invalidation of a peer could have named. */
    default void dropCopies(String peer) {}

    /** Does the periodic work. */
    default void tick() {}

    /** Adds this region's progress to a digest. */
    default void digest(DigestBuilder parts) {}

    /** Returns the fingerprints of the local entries; unknown for a LOCAL region. */
    default RegionFingerprints fingerprints() {
        return RegionFingerprints.UNKNOWN;
    }

    /** Returns the fingerprint of a key's entry, or 0 if it has none. */
    default long fingerprint(String key) {
        return 0;
    }

    /** Starts to repair this region from a peer in the background. */
    default void repair(String peer) {}

    /** Requests the whole region from a peer; completes with the number of entries fetched. */
    default CompletableFuture<Long> fetch(String peer) {
        return CompletableFuture.completedFuture(0L);
    }
}
