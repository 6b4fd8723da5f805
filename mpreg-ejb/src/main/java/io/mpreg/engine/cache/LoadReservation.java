package io.mpreg.engine.cache;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.operation.EntryLoader;
import io.mpreg.engine.cache.operation.InvalidationCascade;

/**
 * The place of a value that is being computed; to be closed in any case.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LoadReservation implements AutoCloseable {

    private final EntryLoader.ReservedLoad place;
    private final InvalidationCascade cascade;

    LoadReservation(EntryLoader.ReservedLoad place, InvalidationCascade cascade) {
        this.place = place;
        this.cascade = cascade;
    }

    /** Puts the value there, unless the key was written or invalidated meanwhile. */
    public void keep(Payload value) {
        place.keep(value, place.options());
        cascade.processEvictions();
    }

    /** Gives the place up; nothing happens if there is a value. */
    @Override
    public void close() {
        place.abandon();
    }
}
