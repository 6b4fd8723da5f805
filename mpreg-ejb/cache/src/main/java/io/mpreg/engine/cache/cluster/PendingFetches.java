package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The requests for a whole region that still await their reply.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PendingFetches {

    private final Map<Long, Fetch> open = new ConcurrentHashMap<>();

    private static final class Fetch {
        final CompletableFuture<Long> result = new CompletableFuture<>();
        final Set<Integer> parts = new HashSet<>();
        long count;
    }

    /** Registers a request. The future completes with the number of entries fetched. */
    CompletableFuture<Long> begin(long round) {
        Fetch fetch = new Fetch();
        open.put(round, fetch);
        fetch.result.whenComplete((count, failure) -> open.remove(round));
        return fetch.result;
    }

    /** Records one part of a reply and the number of entries it added. */
    void arrived(PeerMessage.State state, long count) {
        Fetch fetch = open.get(state.round());
        if (fetch == null) {
            return;
        }
        long all;
        synchronized (fetch) {
            fetch.count += count;
            all =
                    fetch.parts.add(state.part()) && fetch.parts.size() == state.parts()
                            ? fetch.count
                            : -1;
        }
        if (all >= 0) {
            fetch.result.complete(all);
        }
    }
}
