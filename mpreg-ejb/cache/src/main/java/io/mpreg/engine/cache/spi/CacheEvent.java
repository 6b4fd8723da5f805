package io.mpreg.engine.cache.spi;

import java.util.Locale;

/** The event types published on {@code mpreg.cache.events.{region}.{event}}. */
public enum CacheEvent {
    /** An entry was written. */
    PUT,
    /** An entry was removed by its key. */
    REMOVE,
    /** An entry was invalidated. */
    INVALIDATE,
    /** An entry was evicted to make room. */
    EVICT,
    /** An entry expired. */
    EXPIRE,
    /** A read found an entry. */
    HIT,
    /** A read found no entry. */
    MISS,
    /** Several nodes wrote a key concurrently. */
    CONFLICT;

    /** Returns the event's topic segment. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
