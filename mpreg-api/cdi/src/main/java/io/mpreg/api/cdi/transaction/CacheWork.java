package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The values that one transaction gives to the cache. A loaded value may stem from rows that are
 * not committed, so it waits for the commit, under a reservation that any invalidation voids. A
 * value that was put is visible at once, and is invalidated unless the transaction commits.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheWork implements TransactionEnd {

    private static final System.Logger LOG = System.getLogger(CacheWork.class.getName());

    // Further loaded values are not cached. A connection holds 1024 reservations.
    private static final int MAX_LOADED = 1000;
    private static final long MAX_LOADED_BYTES = 16 * 1024 * 1024;

    /** Beyond this number of written keys in a region, a rollback invalidates the whole region. */
    private static final int MAX_WRITTEN = 100_000;

    private final ValueCodec codec;
    private final long id;

    // Guarded by this.
    private final Map<Place, Loaded> loaded = new HashMap<>();
    private final Map<String, Written> written = new HashMap<>();
    private long loadedBytes;
    private @Nullable Outcome outcome;

    /**
     * Creates the work of a transaction.
     *
     * @param id a number that differs for each transaction
     */
    CacheWork(ValueCodec codec, long id) {
        this.codec = codec;
        this.id = id;
    }

    private record Place(String region, String key, String origin) {}

    private record Written(CacheClient cache, Set<String> keys) {}

    private record Loaded(CacheReservation reservation, Value value, PutOptions options) {}

    /** Works like {@link CacheClient#getOrLoad}, but waits for no other caller's load. */
    @SuppressWarnings("unchecked") // the loader's value is of the type
    public <T> @Nullable T getOrLoad(
            CacheClient cache,
            String key,
            Class<T> type,
            CacheLoader<T> loader,
            PutOptions options) {
        CacheLookup found = getOrReserve(cache, key, EntryOrigin.markLoad(options, type));
        if (found.reservation().isPresent()) {
            try (CacheReservation reservation = found.reservation().get()) {
                T value = loader.load(key);
                reservation.keep(value);
                return value;
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                if (found.value().isEmpty()) {
                    throw MpregException.of(
                            ErrorCode.EXECUTION_FAILED,
                            "the loader of key '" + key + "' has failed: " + e,
                            Map.of("region", cache.region(), "key", key),
                            e);
                }
                LOG.log(System.Logger.Level.DEBUG, "an entry is not refreshed", LogText.of(e));
            }
        }
        Value value = found.value().orElseThrow();
        return type == Value.class ? (T) value : value.as(type);
    }

    /** Works like {@link CacheClient#getOrReserve}, and sees the values loaded so far. */
    public CacheLookup getOrReserve(CacheClient cache, String key, PutOptions options) {
        CacheLookup found = cache.getOrReserve(key, options);
        if (found.reservation().isEmpty()) {
            return found;
        }
        CacheReservation reservation = found.reservation().get();
        Place place = new Place(cache.region(), key, EntryOrigin.in(options.tags()));
        Loaded earlier;
        synchronized (this) {
            earlier = loaded.get(place);
        }
        if (earlier != null
                && earlier.reservation().generation().equals(reservation.generation())) {
            reservation.close();
            return new CacheLookup(Optional.of(earlier.value()), Optional.empty());
        }
        return new CacheLookup(
                found.value(), Optional.of(new HeldReservation(place, reservation, options)));
    }

    /** Notes a key that the transaction has written. */
    public void written(CacheClient cache, String key) {
        synchronized (this) {
            if (outcome == null) {
                Set<String> keys =
                        written.computeIfAbsent(
                                        cache.region(), none -> new Written(cache, new HashSet<>()))
                                .keys();
                if (keys.size() <= MAX_WRITTEN) {
                    keys.add(key);
                }
                return;
            }
            if (outcome == Outcome.COMMITTED) {
                return;
            }
        }
        invalidate(cache, Set.of(key));
    }

    /** Notes that the transaction removes a key. A later entry, such as a lock, is another's. */
    public synchronized void removed(String region, String key) {
        Written keys = written.get(region);
        if (keys != null && keys.keys().size() <= MAX_WRITTEN) {
            keys.keys().remove(key);
        }
    }

    /** Returns whether the transaction has ended without a certain commit. */
    public synchronized boolean hasFailed() {
        return outcome != null && outcome != Outcome.COMMITTED;
    }

    /** Drops the values loaded for a region, in which the transaction has invalidated something. */
    void invalidated(String region) {
        List<Loaded> dropped = new ArrayList<>();
        synchronized (this) {
            loaded.entrySet()
                    .removeIf(
                            entry ->
                                    entry.getKey().region().equals(region)
                                            && dropped.add(entry.getValue()));
            dropped.forEach(one -> loadedBytes -= one.value().payload().size());
        }
        dropped.forEach(one -> finish(one, false));
    }

    @Override
    public void ended(Outcome end) {
        List<Loaded> values;
        List<Written> regions;
        synchronized (this) {
            outcome = end;
            values = List.copyOf(loaded.values());
            regions = List.copyOf(written.values());
            loaded.clear();
            written.clear();
        }
        values.forEach(value -> finish(value, end == Outcome.COMMITTED));
        if (end != Outcome.COMMITTED) {
            regions.forEach(region -> invalidate(region.cache(), region.keys()));
        }
    }

    /** Takes a loaded value, and returns whether it is stored, now or with the commit. */
    private boolean add(Place place, Loaded value) {
        Loaded replaced = null;
        boolean held;
        boolean committed;
        synchronized (this) {
            long size = value.value().payload().size();
            committed = outcome == Outcome.COMMITTED;
            held =
                    outcome == null
                            && loaded.size() < MAX_LOADED
                            && loadedBytes + size <= MAX_LOADED_BYTES;
            if (held) {
                replaced = loaded.put(place, value);
                loadedBytes += size - (replaced == null ? 0 : replaced.value().payload().size());
            }
        }
        if (replaced != null) {
            finish(replaced, false);
        }
        return held || finish(value, committed);
    }

    private static boolean finish(Loaded value, boolean store) {
        try (CacheReservation reservation = value.reservation()) {
            return store && reservation.keep(value.value(), value.options());
        } catch (MpregException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a value that a transaction has loaded is not cached: {0}",
                    LogText.of(e).toString());
            return false;
        }
    }

    private static void invalidate(CacheClient cache, Set<String> keys) {
        try {
            if (keys.size() > MAX_WRITTEN) {
                cache.invalidatePattern("#");
            } else {
                keys.forEach(cache::invalidate);
            }
        } catch (MpregException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "region ''{0}'' may keep {1} values of a transaction that has not committed; invalidate it: {2}",
                    LogText.of(cache.region()),
                    keys.size(),
                    LogText.of(e).toString());
        }
    }

    /** A reservation whose value goes to the transaction. */
    private final class HeldReservation implements CacheReservation {
        private final Place place;
        private final CacheReservation reservation;
        private final PutOptions reserved;
        private final AtomicBoolean open = new AtomicBoolean(true);

        HeldReservation(Place place, CacheReservation reservation, PutOptions reserved) {
            this.place = place;
            this.reservation = reservation;
            this.reserved = reserved;
        }

        /** The value is valid for no other transaction. */
        @Override
        public String generation() {
            return reservation.generation() + " in " + id;
        }

        @Override
        public boolean keep(@Nullable Object value) {
            return keep(value, reserved);
        }

        @Override
        public boolean keep(@Nullable Object value, PutOptions options) {
            // Encoded now, because the caller may change the object before the commit.
            Value encoded = new Value(codec.encode(value), codec);
            return open.getAndSet(false) && add(place, new Loaded(reservation, encoded, options));
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                reservation.close();
            }
        }
    }
}
