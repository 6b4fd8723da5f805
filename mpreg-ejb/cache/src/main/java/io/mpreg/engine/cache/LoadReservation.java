package io.mpreg.engine.cache;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.operation.EntryLoader;
import io.mpreg.engine.cache.operation.InvalidationCascade;

/**
 * A key reserved for a value that is being computed. The holder must always close it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LoadReservation implements AutoCloseable {

    private final EntryLoader.ReservedLoad load;
    private final InvalidationCascade cascade;

    LoadReservation(EntryLoader.ReservedLoad load, InvalidationCascade cascade) {
        this.load = load;
        this.cascade = cascade;
    }

    /** Stores the value, unless the key was written or invalidated meanwhile. */
    public void keep(Payload value) {
        load.keep(value, load.options());
        cascade.processEvictions();
    }

    /** Releases the reservation; has no effect after {@link #keep}. */
    @Override
    public void close() {
        load.abandon();
    }
}
