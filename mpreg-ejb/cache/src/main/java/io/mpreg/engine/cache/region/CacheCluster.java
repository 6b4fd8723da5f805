package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.concurrent.CompletionStage;

/**
 * The port through which the cache reaches the caches of other nodes. A node without peers uses
 * {@link SingleNode}.
 *
 * <p><b>Threads.</b> Thread-safe. Called without locks unless a method says otherwise.
 */
public interface CacheCluster {

    /** Listener for the changes of one region. It may send messages, but calls no foreign code. */
    interface RegionListener {

        /** Ignores all changes. */
        RegionListener NONE = new RegionListener() {};

        /** Called under the key's lock after a caller wrote an entry. */
        default void wrote(RegionEntry entry) {}

        /** Called under the key's lock after a load stored an entry. */
        default void loaded(RegionEntry entry) {}

        /** Called under the key's lock after a key was dropped, even if it had no entry here. */
        default void dropped(String key, EntryEvent.Kind kind) {}

        /** Called under the key's lock after a caller gave an entry a new lifetime. */
        default void touched(RegionEntry before, RegionEntry after) {}

        /** Called after an entry left this node only. The store may hold its locks. */
        default void evicted(RegionEntry entry) {}

        /** Called when the region is removed, before its name can be used again. */
        default void detached() {}
    }

    /**
     * Announces a new region, and returns the definition that counts. Called under the lock of the
     * regions.
     */
    default RegionDefinition define(RegionDefinition wanted) {
        return wanted;
    }

    /** Returns the listener for a new region. Called from the region's constructor. */
    RegionListener attach(Region region);

    /**
     * Passes on an invalidation that a caller on this node requested. Called under the cascade
     * lock.
     */
    void invalidated(String region, Invalidation invalidation);

    /** Passes on the removal of a region that a caller on this node requested. */
    void regionRemoved(String region);

    /** Compares the entries of a region across the nodes, and repairs differences on request. */
    CompletionStage<CacheCheck> check(String region, boolean repair);

    /** Fetches the entries of a replicated region from a peer. */
    CompletionStage<PeerWarmUp> fetch(Region region);

    /** Does the periodic work. */
    void tick();
}
