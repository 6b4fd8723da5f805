package io.mpreg.client.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.client.request.ClientFailures;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Cache loads in flight. Of the callers that miss a key at the same time, one loads and the others
 * get its value. A miss after a write or invalidation belongs to a new generation and loads again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. A loader that asks for its own key
 * loads again.
 */
public final class SharedLoads {

    private final Map<Key, Flight> flights = new ConcurrentHashMap<>();

    /**
     * Loads a key, or waits for the load in flight.
     *
     * @param generation equal for callers that may share a value
     * @param elsewhere waits for the loads of other clients
     */
    public Payload join(
            String region,
            String key,
            String generation,
            Supplier<Optional<Payload>> elsewhere,
            Callable<Payload> load) {
        Key place = new Key(region, key, generation);
        Flight mine = new Flight(Thread.currentThread(), new CompletableFuture<>());
        Flight leader = flights.putIfAbsent(place, mine);
        if (leader != null && leader.thread() == Thread.currentThread()) {
            return loaded(key, load);
        }
        if (leader != null) {
            return ClientFailures.await(leader.value());
        }
        try {
            Payload payload = elsewhere.get().orElseGet(() -> loaded(key, load));
            mine.value().complete(payload);
            return payload;
        } catch (RuntimeException | Error e) {
            mine.value().completeExceptionally(e);
            throw e;
        } finally {
            flights.remove(place, mine);
        }
    }

    private static Payload loaded(String key, Callable<Payload> load) {
        try {
            return load.call();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw MpregException.of(
                    ErrorCode.EXECUTION_FAILED,
                    "the loader of '" + key + "' failed: " + e,
                    Map.of("key", key),
                    e);
        }
    }

    private record Key(String region, String key, String generation) {}

    private record Flight(Thread thread, CompletableFuture<Payload> value) {}
}
