package io.mpreg.jms.work;

import io.mpreg.api.transaction.BranchId;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The branches that this JVM has seen prepared and not decided. Only for these does a start ask the
 * node whether its Xid is in use, which saves every other transaction a round trip.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PreparedIds {

    /** Another JVM may decide a branch, so the oldest ids go beyond this number. */
    private static final int LIMIT = 10_000;

    private final Set<BranchId> ids = new LinkedHashSet<>();

    synchronized void add(BranchId id) {
        ids.add(id);
        if (ids.size() > LIMIT) {
            ids.remove(ids.iterator().next());
        }
    }

    synchronized void remove(BranchId id) {
        ids.remove(id);
    }

    synchronized boolean contains(BranchId id) {
        return ids.contains(id);
    }
}
