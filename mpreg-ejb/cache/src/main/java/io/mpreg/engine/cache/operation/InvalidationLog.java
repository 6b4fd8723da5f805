package io.mpreg.engine.cache.operation;

import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.LastInvalidation;
import io.mpreg.engine.memory.RecentMap;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The latest invalidation of each of the keys that were invalidated most recently.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InvalidationLog {
    private static final int MAX_KEYS = 4096;

    private record Note(long millis, ChangeCause cause) {}

    private final Map<KeyRef, Note> notes = RecentMap.lastAdded(MAX_KEYS);

    InvalidationLog() {}

    synchronized void record(KeyRef id, ChangeCause cause, long millis) {
        notes.remove(id);
        notes.put(id, new Note(millis, cause));
    }

    public synchronized Optional<LastInvalidation> last(KeyRef id) {
        Note note = notes.get(id);
        if (note == null) {
            return Optional.empty();
        }
        ChangeCause cause = note.cause();
        Invalidation selection =
                Optional.ofNullable(cause.selection()).orElse(Invalidation.key(id.key()));
        return Optional.of(
                new LastInvalidation(
                        Instant.ofEpochMilli(note.millis()),
                        selection.by().name(),
                        selection.value(),
                        cause.source().name(),
                        cause.actor(),
                        cause.correlation()));
    }
}
