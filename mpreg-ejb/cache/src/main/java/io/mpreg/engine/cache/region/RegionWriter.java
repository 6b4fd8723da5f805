package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.structure.MutableStructure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a region: those of callers, of loads and of peers. Each gives its entry the
 * region's next version and makes the loads of its key stale.
 *
 * <p><b>Threads.</b> Thread-safe. A write takes the key lock.
 */
public final class RegionWriter {

    /** A touched entry lives for this part of its lifetime longer. */
    private static final int TOUCH_MARGIN = 64;

    private final RegionEntry.Owner owner;
    private final String name;
    private final Optional<Duration> timeToLive;
    private final SharedRegionState shared;
    private final RegionContents contents;
    private final RegionCapacity capacity;
    private final CacheCluster.RegionListener listener;
    private final AtomicLong versions = new AtomicLong();

    RegionWriter(
            RegionEntry.Owner owner,
            Optional<Duration> timeToLive,
            SharedRegionState shared,
            RegionContents contents,
            CacheCluster.RegionListener listener) {
        this.owner = owner;
        this.name = owner.name();
        this.timeToLive = timeToLive;
        this.shared = shared;
        this.contents = contents;
        this.capacity = contents.capacity();
        this.listener = listener;
    }

    /** Returns the attributes of an entry written now with these options. */
    @SuppressWarnings("ReferenceEquality") // a shortcut: an equal instance takes the general path
    public EntryAttributes attributes(PutOptions options) {
        EntryAttributes lasting =
                options == PutOptions.NONE
                        ? EntryAttributes.PLAIN
                        : new EntryAttributes(
                                options.tags(),
                                CacheNames.inputs(name, options.dependsOn()),
                                options.cost(),
                                options.weight().orElse(EntryAttributes.BY_SIZE),
                                options.quality(),
                                false,
                                0,
                                0);
        Optional<Duration> life =
                options.timeToLive().isPresent()
                        ? CacheSettings.limit(options.timeToLive())
                        : timeToLive;
        return life.isEmpty() ? lasting : lasting.expiringAfter(life.get(), shared.clock().nanos());
    }

    /** The current entry of a key, and whether this call stored it. */
    public record Written(RegionEntry entry, boolean stored) {}

    /** Writes an entry, unless {@code ifAbsent} is set and the key has one. */
    public Written put(String key, Payload value, EntryAttributes attributes, boolean ifAbsent) {
        ReentrantLock keyLock = shared.keyLocks().of(name, key);
        keyLock.lock();
        try {
            RegionEntry present = ifAbsent ? contents.peek(key) : null;
            return present != null
                    ? new Written(present, false)
                    : new Written(write(key, value, attributes), true);
        } finally {
            keyLock.unlock();
        }
    }

    /** The effects of a change on the entry of its key. */
    public enum Effect {
        NONE,
        WRITTEN,
        REMOVED,
        NEW_LIFETIME
    }

    /**
     * The result of a change.
     *
     * @param entry the entry that it stored or removed; null without an effect
     */
    public record Changed<R>(R result, Effect effect, @Nullable RegionEntry entry) {}

    /** Writes a key's next entry. */
    public interface NextEntry {

        RegionEntry write(Payload value, EntryAttributes attributes);

        /** Writes a data structure, which must fit the region. */
        void write(MutableStructure value, EntryAttributes attributes);

        /** Removes the present entry. */
        void remove(RegionEntry present);

        /** Gives the present entry a new lifetime; 0 for no limit. */
        void live(RegionEntry present, Duration life);
    }

    /** Returns whether there is room for a value of that many bytes. */
    public boolean holds(long size) {
        return capacity.fits(size);
    }

    /**
     * Runs a change under the key lock, passing it the current entry (or null) and the means to
     * write the next.
     */
    public <R> Changed<R> change(
            String key, BiFunction<@Nullable RegionEntry, NextEntry, R> change) {
        ReentrantLock keyLock = shared.keyLocks().of(name, key);
        keyLock.lock();
        try {
            RegionEntry before = contents.access(key);

            Successor next = new Successor(key);
            R result = change.apply(before, next);
            return new Changed<>(result, next.effect, next.entry);
        } finally {
            keyLock.unlock();
        }
    }

    private final class Successor implements NextEntry {
        private final String key;
        private Effect effect = Effect.NONE;
        private @Nullable RegionEntry entry;

        Successor(String key) {
            this.key = key;
        }

        @Override
        public RegionEntry write(Payload value, EntryAttributes attributes) {
            return did(Effect.WRITTEN, RegionWriter.this.write(key, value, attributes));
        }

        @Override
        public void write(MutableStructure value, EntryAttributes attributes) {
            did(Effect.WRITTEN, store(entry(key, value, attributes), value.bytes()));
        }

        @Override
        public void remove(RegionEntry present) {
            shared.loads().markStale(name, key);
            contents.discard(present, EntryEvent.Kind.REMOVED);
            listener.dropped(key, EntryEvent.Kind.REMOVED);
            did(Effect.REMOVED, present);
        }

        @Override
        public void live(RegionEntry present, Duration life) {
            did(
                    Effect.NEW_LIFETIME,
                    endWith(present, present.attributes().living(life, shared.clock().nanos())));
        }

        private RegionEntry did(Effect done, RegionEntry subject) {
            effect = done;
            entry = subject;
            return subject;
        }
    }

    /**
     * Gives an entry a lifetime from now on, with a margin within which later calls change nothing.
     *
     * @param life the lifetime; 0 for no limit
     * @return whether the key has an entry
     */
    public boolean touch(String key, Duration life) {
        RegionEntry seen = contents.peek(key);
        if (seen == null || lives(seen, life)) {
            return seen != null;
        }
        ReentrantLock keyLock = shared.keyLocks().of(name, key);
        keyLock.lock();
        try {
            RegionEntry present = contents.peek(key);
            if (present != null && !lives(present, life)) {
                long nanos = EntryAttributes.nanos(life);
                EntryAttributes longer =
                        present.attributes()
                                .living(
                                        Duration.ofNanos(nanos + nanos / TOUCH_MARGIN),
                                        shared.clock().nanos());
                listener.touched(present, endWith(present, longer));
            }
            return present != null;
        } finally {
            keyLock.unlock();
        }
    }

    private boolean lives(RegionEntry entry, Duration life) {
        if (life.isZero() || !entry.attributes().expires()) {
            return life.isZero() && !entry.attributes().expires();
        }
        long nanos = EntryAttributes.nanos(life);
        long spare = entry.attributes().lifeAt(shared.clock().nanos()) - nanos;
        return spare >= 0 && spare <= nanos / TOUCH_MARGIN;
    }

    /**
     * Stores an entry again with the deadline of other attributes. The caller holds the key lock.
     */
    public RegionEntry endWith(RegionEntry present, EntryAttributes ending) {
        EntryAttributes own = present.attributes();
        // The store tells its entries apart by deadline and version.
        return own.expires() == ending.expires() && own.deadline() == ending.deadline()
                ? present
                : contents.place(present.with(own.endingWith(ending)), true);
    }

    /**
     * Stores a loaded value, unless the load is stale or the value is too large.
     *
     * @return the entry, or null if the value was not stored
     */
    public @Nullable RegionEntry keep(
            InFlightLoad load, Payload value, EntryAttributes attributes) {
        ReentrantLock keyLock = shared.keyLocks().of(load.id());
        keyLock.lock();
        try {
            RegionEntry loaded = entry(load.id().key(), value, attributes);
            boolean wanted = !load.stale() && !contents.isWithheld() && contents.admits(loaded);
            // Store before unregistering, so that an invalidation finds the load or its entry.
            RegionEntry entry = wanted ? contents.place(loaded) : null;
            if (entry == null) {
                shared.loads().unregister(load);
            } else {
                shared.loads().markStale(load.id());
                listener.loaded(entry);
            }
            return entry;
        } finally {
            keyLock.unlock();
        }
    }

    /**
     * Stores a peer's value; returns null if it is too large for a region that evicts. The caller
     * holds the key lock.
     */
    public @Nullable RegionEntry accept(
            KeyRef id, Payload value, EntryAttributes attributes, boolean repeats) {
        if (capacity.evicts() && !capacity.fits(value.size())) {
            shared.loads().markStale(id);
            return null;
        }
        RegionEntry entry = contents.place(entry(id.key(), value, attributes), repeats);
        shared.loads().markStale(id);
        return entry;
    }

    private RegionEntry write(String key, Payload value, EntryAttributes attributes) {
        return store(entry(key, value, attributes), value.size());
    }

    private RegionEntry store(RegionEntry entry, long size) {
        return wrote(contents.place(contents.admit(entry, size)));
    }

    private RegionEntry wrote(RegionEntry entry) {
        // After storing, so that a load that starts from now on finds the entry.
        shared.loads().markStale(name, entry.key());
        listener.wrote(entry);
        return entry;
    }

    private RegionEntry entry(String key, Payload value, EntryAttributes attributes) {
        long millis = shared.clock().millis();
        return new RegionEntry(owner, key, value, versions.incrementAndGet(), millis, attributes);
    }

    private RegionEntry entry(String key, MutableStructure value, EntryAttributes attributes) {
        long millis = shared.clock().millis();
        return new RegionEntry(owner, key, value, versions.incrementAndGet(), millis, attributes);
    }
}
