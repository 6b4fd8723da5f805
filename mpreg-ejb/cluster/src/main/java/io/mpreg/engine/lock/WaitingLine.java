package io.mpreg.engine.lock;

import io.mpreg.engine.time.Timers;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for one lock at the leader, the longest waiting first.
 *
 * <p><b>Threads.</b> Used by the ledger's loop.
 */
final class WaitingLine {

    /** One request. Its node asks again as long as it waits. */
    static final class Waiter {
        final Claim claim;
        private final long since;
        private final long arrival;

        /** Its open question; null between two. */
        @Nullable CompletableFuture<LockQuestions.Verdict> question;

        /** The end of its open question, or of its place if it does not ask again. */
        Timers.@Nullable Timer timer;

        /** The number of its timers so far, which tells an outdated one. */
        long turn;

        private Waiter(Claim claim, long since, long arrival) {
            this.claim = claim;
            this.since = since;
            this.arrival = arrival;
        }
    }

    private final Map<LeaseId, Waiter> byId = new HashMap<>();
    private final NavigableSet<Waiter> order =
            new TreeSet<>(
                    Comparator.<Waiter>comparingLong(one -> one.since)
                            .thenComparingLong(one -> one.arrival));
    private long arrivals;

    Optional<Waiter> find(LeaseId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Adds a request that has waited since a monotonic time. */
    Waiter add(Claim claim, long since) {
        Waiter waiter = new Waiter(claim, since, arrivals++);
        byId.put(claim.id(), waiter);
        order.add(waiter);
        return waiter;
    }

    void remove(Waiter waiter) {
        byId.remove(waiter.claim.id());
        order.remove(waiter);
        Timers.cancel(waiter.timer);
    }

    Waiter first() {
        return order.first();
    }

    List<Waiter> all() {
        return List.copyOf(order);
    }

    int size() {
        return order.size();
    }
}
