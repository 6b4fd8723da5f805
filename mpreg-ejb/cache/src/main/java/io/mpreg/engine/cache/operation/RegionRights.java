package io.mpreg.engine.cache.operation;

import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rights of one caller on one region, decided once for each edition of the rules. */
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

    private record Decided(Object edition, boolean reads, boolean invalidates, boolean writes) {}

    private final Permissions permissions;
    private final String region;
    private final boolean passesGuard;
    private volatile @Nullable Decided decided;

    RegionRights(Permissions permissions, String region) {
        this.permissions = permissions;
        this.region = region;
        this.passesGuard = permissions.passesGuard(region);
    }

    @SuppressWarnings("ReferenceEquality") // An edition is known by its instance.
    private Decided decided() {
        Object edition = permissions.edition();
        Decided known = decided;
        if (known == null || known.edition != edition) {
            boolean invalidates = permissions.allows(Action.CACHE_WRITE, region);
            // An entry among the cached results would be served as a function's own answer.
            boolean writes =
                    invalidates
                            && (!region.equals(Cacheability.REGION)
                                    || permissions.allows(Action.ADMINISTER, region));
            known =
                    new Decided(
                            edition,
                            permissions.reads(Action.CACHE_READ, region),
                            invalidates,
                            writes);
            decided = known;
        }
        return known;
    }

    boolean reads() {
        return permissions.isUnrestricted() ? passesGuard : decided().reads;
    }

    boolean writes() {
        return permissions.isUnrestricted() ? passesGuard : decided().writes;
    }

    private boolean invalidates() {
        return permissions.isUnrestricted() ? passesGuard : decided().invalidates;
    }

    void read() {
        permissions.admitWork();
        if (!reads()) {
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
        permissions.admitWork();
        if (!invalidates()) {
            permissions.authorize(Action.CACHE_WRITE, region);
        }
    }

    void write() {
        permissions.admitWork();
        if (!writes()) {
            invalidate();
            permissions.authorize(Action.ADMINISTER, region);
        }
    }

    static boolean onlyReads(String operation) {
        return READING.contains(operation.toLowerCase(Locale.ROOT));
    }

    void structure(String operation) {
        permissions.admitWork();
        if (!writes() && !onlyReads(operation)) {
            write();
        }
    }

    void administer(String owner) {
        passGuard();
        permissions.authorizeOwned(Action.ADMINISTER, region, owner, invalidates());
    }
}
