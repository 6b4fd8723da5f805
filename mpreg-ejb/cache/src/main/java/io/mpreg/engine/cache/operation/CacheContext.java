package io.mpreg.engine.cache.operation;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.region.CacheCluster;
import io.mpreg.engine.cache.region.KeyCoordination;
import io.mpreg.engine.cache.region.Regions;

/**
 * The collaborators that all region clients share.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheContext {

    private final Regions regions;
    private final InvalidationCascade cascade;
    private final EntryLoader loader;
    private final CacheEventPublisher events;
    private final CacheCluster cluster;
    private final KeyCoordination keys;
    private volatile boolean closed;

    public CacheContext(
            Regions regions,
            InvalidationCascade cascade,
            EntryLoader loading,
            CacheEventPublisher events,
            CacheCluster cluster,
            KeyCoordination keys) {
        this.keys = keys;
        this.regions = regions;
        this.cascade = cascade;
        this.loader = loading;
        this.events = events;
        this.cluster = cluster;
    }

    public Regions regions() {
        return regions;
    }

    InvalidationCascade cascade() {
        return cascade;
    }

    public EntryLoader loader() {
        return loader;
    }

    public CacheEventPublisher events() {
        return events;
    }

    CacheCluster cluster() {
        return cluster;
    }

    public KeyCoordination keys() {
        return keys;
    }

    public void ensureOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node's cache has stopped");
        }
    }

    public boolean isOpen() {
        return !closed;
    }

    public void close() {
        closed = true;
        keys.close();
        regions.close();
    }
}
