package io.mpreg.engine.cache.region;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Queues of callers that want a key for themselves. A lease only avoids duplicate work; no
 * consistency rule depends on it. Each ticket belongs to a load or an operation in flight, which
 * bounds their number.
 *
 * <p><b>Threads.</b> Thread-safe. Grants complete outside the lock.
 */
public final class KeyLeases {
    /** The identity of a request for a lease. */
    public record Ticket(String node, long number) {}

    /** The tickets for each name; the first holds the lease. */
    private final Map<String, Map<Ticket, CompletableFuture<String>>> queues = new HashMap<>();

    /** Completes with the node of the holder that was waited for, or with an empty text. */
    public synchronized CompletableFuture<String> acquire(String name, Ticket ticket) {
        var queue = queues.computeIfAbsent(name, unused -> new LinkedHashMap<>());
        CompletableFuture<String> grant =
                queue.isEmpty() ? CompletableFuture.completedFuture("") : new CompletableFuture<>();
        queue.put(ticket, grant);
        return grant;
    }

    /** Ends a lease, or the wait for it. */
    public void release(String name, Ticket ticket) {
        CompletableFuture<String> own;
        CompletableFuture<String> next = null;
        synchronized (this) {
            var queue = queues.get(name);
            if (queue == null) {
                return;
            }
            boolean held = holder(queue).equals(ticket);
            own = queue.remove(ticket);
            if (queue.isEmpty()) {
                queues.remove(name);
            } else if (held) {
                next = queue.get(holder(queue));
            }
        }
        if (own != null) {
            own.complete("");
        }
        if (next != null) {
            next.complete(ticket.node());
        }
    }

    /** Ends the lease of a holder that has outlasted the patience of a waiter. */
    public void revoke(String name) {
        Optional<Ticket> holder;
        synchronized (this) {
            holder = Optional.ofNullable(queues.get(name)).map(KeyLeases::holder);
        }
        holder.ifPresent(ticket -> release(name, ticket));
    }

    /** Releases all tickets of a node. */
    public void releaseAll(String node) {
        Map<Ticket, String> tickets = new LinkedHashMap<>();
        synchronized (this) {
            queues.forEach(
                    (name, queue) ->
                            queue.keySet().stream()
                                    .filter(ticket -> ticket.node().equals(node))
                                    .forEach(ticket -> tickets.put(ticket, name)));
        }
        tickets.forEach((ticket, name) -> release(name, ticket));
    }

    private static Ticket holder(Map<Ticket, ?> queue) {
        return queue.keySet().iterator().next();
    }
}
