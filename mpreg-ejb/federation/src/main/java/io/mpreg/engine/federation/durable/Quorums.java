package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.time.Timers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The publications that wait for the acknowledgements of several clusters, each for the federation
 * timeout at most.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Quorums {

    private record Wait(int weight, Set<String> clusters, CompletableFuture<Void> reached) {}

    private final FederationHost host;

    /** A publisher may repeat an id while it still waits. */
    private final Map<Ulid, List<Wait>> waits = new ConcurrentHashMap<>();

    Quorums(FederationHost host) {
        this.host = host;
    }

    CompletableFuture<Void> expect(Ulid id, int weight) {
        Wait wait = new Wait(weight, ConcurrentHashMap.newKeySet(), new CompletableFuture<>());
        waits.merge(
                id,
                List.of(wait),
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        Timers.Timer timer =
                host.node
                        .platform()
                        .timers()
                        .schedule(
                                host.timeout(),
                                () ->
                                        fail(
                                                id,
                                                wait,
                                                ErrorCode.TIMED_OUT,
                                                "within mpreg.router.federation-timeout"));
        return wait.reached.whenComplete(
                (done, failure) -> {
                    timer.cancel();
                    waits.computeIfPresent(
                            id,
                            (same, all) ->
                                    all.size() == 1
                                            ? null
                                            : all.stream()
                                                    .filter(other -> !other.equals(wait))
                                                    .toList());
                });
    }

    void acknowledged(Ulid id, String cluster) {
        for (Wait wait : waits.getOrDefault(id, List.of())) {
            wait.clusters.add(cluster);
            if (wait.clusters.stream().mapToLong(name -> host.settings.terms(name).weight()).sum()
                    >= wait.weight) {
                wait.reached.complete(null);
            }
        }
    }

    private static void fail(Ulid id, Wait wait, ErrorCode code, String when) {
        List<String> clusters = wait.clusters.stream().sorted().toList();
        wait.reached.completeExceptionally(
                MpregException.of(
                        code,
                        "message "
                                + id
                                + " has not reached its quorum of "
                                + wait.weight
                                + " "
                                + when
                                + "; the clusters "
                                + clusters
                                + " have acknowledged it, and it stays in the link queues of the others",
                        Map.of("messageId", id.toString(), "clusters", clusters)));
    }

    void close() {
        waits.forEach(
                (id, all) ->
                        all.forEach(
                                wait ->
                                        fail(
                                                id,
                                                wait,
                                                ErrorCode.UNAVAILABLE,
                                                "before the node stopped")));
    }
}
