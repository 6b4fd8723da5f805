package io.mpreg.engine.cache.spi;

import io.mpreg.api.Payload;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A reservation whose holder can queue behind other loads of its key. The engine's reservations
 * implement it.
 */
public interface QueuedReservation {
    /** Completes with the value of another load, or empty when the holder is to load the value. */
    CompletableFuture<Optional<Payload>> turn();
}
