package io.mpreg.api.cache;

import org.jspecify.annotations.Nullable;

/**
 * A key reserved for a value that the holder computes later, on any thread. Other callers do not
 * wait for it. See {@link CacheClient#getOrReserve}.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.2
 */
public interface CacheReservation extends AutoCloseable {

    /**
     * Returns an id shared by the reservations of a key with no write, removal or invalidation
     * between them. A value computed for one of them is valid for all.
     */
    String generation();

    /** Writes the value with the options of the reservation. */
    boolean keep(@Nullable Object value);

    /**
     * Writes the value, unless the key was written, removed or invalidated since the reservation.
     * Only the first value counts.
     *
     * @param options the options of the entry; until this call, invalidations match the tags and
     *     dependencies of the reservation
     * @return whether the value was written
     */
    boolean keep(@Nullable Object value, PutOptions options);

    /** Releases the reservation; has no effect if the value was written. */
    @Override
    void close();
}
