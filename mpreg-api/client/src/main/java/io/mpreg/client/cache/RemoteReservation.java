package io.mpreg.client.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A cache reservation held at the node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RemoteReservation implements CacheReservation {

    private final RemoteCache region;
    private final String key;
    private final String id;
    private final String generation;
    private final boolean queues;
    private final PutOptions options;
    private final @Nullable Object correlation = Correlation.capture();
    private final AtomicBoolean over = new AtomicBoolean();

    /**
     * Creates a reservation.
     *
     * @param id the node's id for it; empty if the node does not support reservations
     * @param queues whether the node lets it wait for other loads
     */
    RemoteReservation(
            RemoteCache region,
            String key,
            String id,
            String generation,
            boolean queues,
            PutOptions options) {
        this.queues = queues;
        this.region = region;
        this.key = key;
        this.id = id;
        this.generation = generation;
        this.options = options;
    }

    @Override
    public String generation() {
        return generation;
    }

    @Override
    public boolean keep(@Nullable Object value) {
        return keep(value, options);
    }

    @Override
    public boolean keep(@Nullable Object value, PutOptions how) {
        if (!over.compareAndSet(false, true)) {
            return false;
        }
        Object before = Correlation.enter(correlation);
        try {
            return id.isEmpty()
                    ? region.put(key, value, how.ifAbsent(true)).stored()
                    : region.put(key, value, how, Optional.of(id)).stored();
        } finally {
            Correlation.leave(before);
        }
    }

    @Override
    public void close() {
        if (over.compareAndSet(false, true) && !id.isEmpty()) {
            region.release(key, id);
        }
    }

    /** Waits for the loads of other clients, and returns their value if there is one. */
    Optional<Payload> awaitTurn() {
        return queues ? region.awaitTurn(key, id) : Optional.empty();
    }
}
