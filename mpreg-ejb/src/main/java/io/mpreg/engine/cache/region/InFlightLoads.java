package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.spi.KeyRef;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loads under way. Others can join the one of a key, of which there is one at the most; apart
 * from these are loads that somebody outside the node carries out, of which a key may have several.
 * A load that an invalidation or another write met is spoiled: those who wait for it get its value,
 * but it is not kept, and nobody joins it any more. {@link InFlightLoad} says what holds.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class InFlightLoads {

    private final KeyLocks keyLocks;
    private final ConcurrentHashMap<KeyRef, InFlightLoad> loads = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<KeyRef, List<InFlightLoad>> detached =
            new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Thread, InFlightLoad> waiting = new ConcurrentHashMap<>();

    InFlightLoads(KeyLocks keyLocks) {
        this.keyLocks = keyLocks;
    }

    /** The load to join; null if the given one is now under way. */
    public @Nullable InFlightLoad register(InFlightLoad load) {
        return loads.putIfAbsent(load.id(), load);
    }

    /**
     * Files a load that nobody joins here.
     *
     * @param generation that of the load if there are no others of its key, else it has theirs
     */
    public void registerDetached(InFlightLoad load, String generation) {
        detached.compute(
                load.id(),
                (id, present) -> {
                    if (present == null) {
                        load.generation(generation);
                        return List.of(load);
                    }
                    load.generation(present.get(0).generation());
                    return Stream.concat(present.stream(), Stream.of(load)).toList();
                });
    }

    public void unregister(InFlightLoad load) {
        if (!loads.remove(load.id(), load) && !detached.isEmpty()) {
            detached.computeIfPresent(
                    load.id(),
                    (id, present) -> {
                        List<InFlightLoad> rest = present.stream().filter(f -> f != load).toList();
                        return rest.isEmpty() ? null : rest;
                    });
        }
    }

    /** Spoils the loads of a key; the caller holds its stripe. */
    void markStale(KeyRef id) {
        markStale(id.region(), id.key());
    }

    /** As {@link #markStale(KeyRef)}. */
    void markStale(String region, String key) {
        if (anyInFlight()) {
            KeyRef id = new KeyRef(region, key);
            InFlightLoad load = loads.remove(id);
            if (load != null) {
                load.markStale();
            }
            List<InFlightLoad> others = detached.remove(id);
            if (others != null) {
                others.forEach(InFlightLoad::markStale);
            }
        }
    }

    /** Spoils all loads that fit, and says of which keys they were; the caller holds no stripe. */
    public List<KeyRef> markAllStale(Predicate<InFlightLoad> fits) {
        if (!anyInFlight()) {
            return List.of();
        }
        List<KeyRef> stale = new ArrayList<>();
        loads.values().forEach(load -> markStaleIf(load, fits, stale));
        detached.values().forEach(all -> all.forEach(load -> markStaleIf(load, fits, stale)));
        return stale;
    }

    private void markStaleIf(InFlightLoad load, Predicate<InFlightLoad> fits, List<KeyRef> stale) {
        if (!fits.test(load)) {
            return;
        }
        ReentrantLock keyLock = keyLocks.of(load.id());
        keyLock.lock();
        try {
            // With the others of the key, whatever their tags: it is the key that is invalid.
            load.markStale();
            markStale(load.id());
        } finally {
            keyLock.unlock();
        }
        stale.add(load.id());
    }

    /**
     * Notes that the calling thread is going to wait for a load.
     *
     * @return false if it would wait for itself, directly or through others; nothing is noted then
     */
    public boolean beginWait(InFlightLoad load, Thread self) {
        waiting.put(self, load);
        InFlightLoad next = load;
        for (int step = 0; next != null && step <= waiting.size(); step++) {
            if (next.owner() == self && !next.result().isDone()) {
                waiting.remove(self);
                return false;
            }
            next = next.owner() == null ? null : waiting.get(next.owner());
        }
        return true;
    }

    public void endWait(Thread self) {
        waiting.remove(self);
    }

    /** Whether there are any. */
    public boolean anyInFlight() {
        return !loads.isEmpty() || !detached.isEmpty();
    }
}
