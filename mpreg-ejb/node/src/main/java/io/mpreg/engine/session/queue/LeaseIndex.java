package io.mpreg.engine.session.queue;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The leases of a session by the ids of their deliveries.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LeaseIndex {

    private record Id(String prefix, long number) {}

    private static final Comparator<Id> ORDER =
            Comparator.comparing(Id::prefix).thenComparingLong(Id::number);

    private final ConcurrentSkipListMap<Id, SentLease> byFirstId =
            new ConcurrentSkipListMap<>(ORDER);

    void add(SentLease lease) {
        byFirstId.put(new Id(lease.idPrefix, lease.firstNumber), lease);
    }

    void remove(SentLease lease) {
        byFirstId.remove(new Id(lease.idPrefix, lease.firstNumber), lease);
    }

    boolean isEmpty() {
        return byFirstId.isEmpty();
    }

    /** Returns the lease that has a place for an id; null if there is none. */
    @Nullable SentLease find(String prefix, long number) {
        Map.Entry<Id, SentLease> before = byFirstId.floorEntry(new Id(prefix, number));
        if (before == null) {
            return null;
        }
        SentLease lease = before.getValue();
        return lease.idPrefix.equals(prefix) && number - lease.firstNumber < lease.length
                ? lease
                : null;
    }
}
