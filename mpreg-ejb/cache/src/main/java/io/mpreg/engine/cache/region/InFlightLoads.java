package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loads in flight. A key has at most one load that callers can join, and any number of detached
 * loads that run outside the node. A write or invalidation marks them stale: current waiters get
 * the value, but it is not stored and no further caller joins. See {@link InFlightLoad} for the
 * invariant.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InFlightLoads {

    private final KeyLocks keyLocks;
    private final Clock clock;
    private final ConcurrentHashMap<KeyRef, InFlightLoad> loads = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<KeyRef, List<InFlightLoad>> detached =
            new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Thread, InFlightLoad> waiting = new ConcurrentHashMap<>();

    InFlightLoads(KeyLocks keyLocks, Clock clock) {
        this.clock = clock;
        this.keyLocks = keyLocks;
    }

    /** Registers a load and returns null, or returns the existing load to join. */
    public @Nullable InFlightLoad register(InFlightLoad load) {
        load.begin(clock.millis());
        return loads.putIfAbsent(load.id(), load);
    }

    /**
     * Registers a load that callers cannot join.
     *
     * @param generation used unless the key has other detached loads, whose generation is shared
     */
    public void registerDetached(InFlightLoad load, String generation) {
        load.begin(clock.millis());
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

    /** Returns one of the loads of a key, or null. */
    public @Nullable InFlightLoad first(KeyRef id) {
        List<InFlightLoad> others = detached.get(id);
        return others == null ? loads.get(id) : others.get(0);
    }

    public void unregister(InFlightLoad load) {
        load.ended().complete(null);
        if (!loads.remove(load.id(), load) && !detached.isEmpty()) {
            detached.computeIfPresent(
                    load.id(),
                    (id, present) -> {
                        List<InFlightLoad> rest = present.stream().filter(f -> f != load).toList();
                        return rest.isEmpty() ? null : rest;
                    });
        }
    }

    /** Marks the loads of a key stale. The caller holds the key lock. */
    void markStale(KeyRef id) {
        markStale(id.region(), id.key());
    }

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

    /** Marks matching loads stale and returns their keys. The caller holds no key lock. */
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
            // The key itself is invalid, so its other loads are stale too, whatever their tags.
            load.markStale();
            markStale(load.id());
        } finally {
            keyLock.unlock();
        }
        stale.add(load.id());
    }

    /**
     * Records that the calling thread is about to wait for a load.
     *
     * @return false, recording nothing, if the wait would deadlock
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

    boolean anyWithInputs() {
        return anyInFlight() && all().anyMatch(load -> !load.inputs().isEmpty());
    }

    public boolean anyInFlight() {
        return !loads.isEmpty() || !detached.isEmpty();
    }

    /** Reports the loads that are not stale. */
    public void activities(Consumer<Activity> sink) {
        all().map(InFlightLoad::activity).forEach(sink);
    }

    private Stream<InFlightLoad> all() {
        return Stream.concat(
                loads.values().stream(), detached.values().stream().flatMap(List::stream));
    }
}
