package io.mpreg.engine.cache.operation;

import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One caller's reference to a region by name. It finds or creates the region, and waits while the
 * node's copy is not fit to be read.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionHandle {
    private final CacheContext core;
    private final ClientContext context;
    private final String name;
    private final RegionRights rights;
    private volatile @Nullable Region known;

    RegionHandle(CacheContext core, ClientContext context, String name, RegionRights rights) {
        this.core = core;
        this.context = context;
        this.name = name;
        this.rights = rights;
    }

    String name() {
        return name;
    }

    /** Returns the region that was last found, which may have been removed since. */
    @Nullable Region last() {
        return known;
    }

    /** Returns the region, if it exists. */
    @Nullable Region known() {
        Region region = known;
        if (region == null || region.isRemoved()) {
            region = core.regions().find(name);
            known = region;
        }
        return region;
    }

    /** Returns the region for the reading of a key, if it exists. */
    @Nullable Region find(String key) {
        rights.read();
        core.ensureOpen();
        CacheNames.key(key);
        awaitEntries();
        Region region = known();
        checkAwake(region);
        return region;
    }

    /** Returns the region for a write, and creates it if necessary. */
    Region obtain() {
        rights.write();
        Region region = known;
        if (region == null || region.isRemoved()) {
            if (core.regions().find(name) == null) {
                core.regions().create(name, Optional.empty(), context.permissions());
            }
            region = core.regions().obtain(name);
            known = region;
        }
        return region;
    }

    boolean readsBlock() {
        Region region = core.keys().isRecovering() ? known() : null;
        return (region != null && !region.evicts()) || lacksEntries();
    }

    private boolean lacksEntries() {
        // The results of functions are read on threads that must not wait.
        if (!core.keys().isStarting() || name.equals(Cacheability.REGION)) {
            return false;
        }
        Region region = known();
        return region == null || region.isReplicated();
    }

    /** Lets a node that has just started fetch the region. */
    void awaitEntries() {
        if (lacksEntries()) {
            core.keys().awaitEntries(name, context.caller().origin() == Caller.Origin.REMOTE);
            core.ensureOpen();
        }
    }

    /* A pause can end at any read, before the timer runs, so only the clock can tell. */
    void checkAwake(@Nullable Region region) {
        if (region != null && region.isShared()) {
            core.keys().checkAwake();
            if (!region.evicts()) {
                core.keys().awaitRecovery();
            }
        }
    }
}
