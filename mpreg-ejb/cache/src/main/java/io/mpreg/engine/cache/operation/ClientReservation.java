package io.mpreg.engine.cache.operation;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.QueuedReservation;
import io.mpreg.engine.gate.ClientContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A key reserved through the public API. It encodes the value with the caller's codec.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record ClientReservation(
        EntryLoader.ReservedLoad load, InvalidationCascade cascade, ClientContext context)
        implements CacheReservation, QueuedReservation {
    @Override
    public CompletableFuture<Optional<Payload>> turn() {
        return load.turn();
    }

    @Override
    public String generation() {
        return load.generation();
    }

    @Override
    public boolean keep(@Nullable Object value) {
        return keep(value, load.options());
    }

    @Override
    public boolean keep(@Nullable Object value, PutOptions options) {
        CacheNames.options(options);
        boolean kept = load.keep(context.encodeCounted(value), options) != null;
        cascade.processEvictions();
        return kept;
    }

    @Override
    public void close() {
        load.abandon();
    }
}
