package io.mpreg.engine.cache.operation;

import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import java.util.Locale;
import java.util.Set;

/** The rights of one caller on one region, decided once so that a read tests only a flag. */
final class RegionRights {
    private static final Set<String> READING =
            Set.of(
                    "get",
                    "contains",
                    "keys",
                    "values",
                    "entries",
                    "size",
                    "members",
                    "score",
                    "rank",
                    "range",
                    "slice",
                    "peek");

    private final Permissions permissions;
    private final String region;
    private final boolean reads;
    private final boolean invalidates;
    private final boolean writes;

    RegionRights(Permissions permissions, String region) {
        this.permissions = permissions;
        this.region = region;
        this.reads = permissions.reads(Action.CACHE_READ, region);
        this.invalidates = permissions.allows(Action.CACHE_WRITE, region);
        // An entry among the cached results would be served as a function's own answer.
        this.writes =
                invalidates
                        && (!region.equals(Cacheability.REGION)
                                || permissions.allows(Action.ADMINISTER, region));
    }

    boolean reads() {
        return reads;
    }

    boolean writes() {
        return writes;
    }

    void read() {
        if (!reads) {
            permissions.authorizeRead(Action.CACHE_READ, region);
        }
    }

    /** Checks that the region is not guarded from the caller. */
    void passGuard() {
        permissions.authorizeGuard(Action.ADMINISTER, region);
    }

    void listKeys() {
        permissions.authorizeGuard(Action.CACHE_READ, region);
        inspect();
    }

    /** Checks the reading of statistics. */
    void inspect() {
        permissions.authorize(Action.CACHE_READ, region);
    }

    void invalidate() {
        if (!invalidates) {
            permissions.authorize(Action.CACHE_WRITE, region);
        }
    }

    void write() {
        if (!writes) {
            invalidate();
            permissions.authorize(Action.ADMINISTER, region);
        }
    }

    static boolean onlyReads(String operation) {
        return READING.contains(operation.toLowerCase(Locale.ROOT));
    }

    void structure(String operation) {
        if (!writes && !onlyReads(operation)) {
            write();
        }
    }

    void administer(String owner) {
        passGuard();
        permissions.authorizeOwned(Action.ADMINISTER, region, owner, invalidates);
    }
}
