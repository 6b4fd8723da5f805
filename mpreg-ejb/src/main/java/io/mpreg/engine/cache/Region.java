package io.mpreg.engine.cache;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.peer.KeyRef;
import io.mpreg.engine.cache.peer.Traits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one namespace, and the rules by which they are kept.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Writes of one key come one at a time,
 * under its stripe; reads take no lock.
 */
final class Region implements Entry.Owner, Store.Listener {

    /** After how many reads of a thread the store catches up. */
    private static final int BETWEEN_UPKEEPS = 1023;

    /** Of reads that nothing ties to others one in 64 is remembered. */
    private static final int BETWEEN_TOLD = 63;

    private final String name;
    private final RegionSpec spec;
    private final Optional<Duration> timeToLive;
    private final Space space;
    private final long refreshMillis;
    private final Ledger ledger;
    private final RegionTopics topics;
    private final RegionEventFilter news;
    private final boolean tellsReads;
    private final CacheCluster.RegionListener listener;
    private final Store store;
    private final Meters meters = new Meters();
    private final EntryIndex<String> tags = new EntryIndex<>();
    private final AtomicLong versions = new AtomicLong();
    private volatile boolean removed;

    Region(
            String name,
            RegionSpec spec,
            CacheSettings settings,
            Ledger ledger,
            Function<Region, CacheCluster.RegionListener> coordination) {
        this.name = name;
        this.spec = spec;
        this.timeToLive = settings.timeToLiveOf(spec);
        this.space = new Space(settings.bytesOf(spec), ledger);
        this.refreshMillis =
                CacheSettings.limit(spec.refreshAfter())
                        .map(age -> Math.max(1, age.toMillis()))
                        .orElse(0L);
        this.ledger = ledger;
        this.topics = new RegionTopics(name, spec.mode());
        this.news = RegionEventFilter.of(settings, name);
        this.tellsReads = news.publishes(CacheEvent.HIT) || news.publishes(CacheEvent.MISS);
        this.listener = coordination.apply(this);
        this.store =
                Stores.open(
                        spec,
                        settings,
                        ledger.clock(),
                        entry -> ledger.dependents().has(entry.id()),
                        this);
    }

    /** Returns the region that created an entry. */
    static Region of(Entry entry) {
        return (Region) entry.owner();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isReplicated() {
        return spec.mode() == RegionSpec.Mode.REPLICATED
                && listener != CacheCluster.RegionListener.NONE;
    }

    RegionSpec spec() {
        return spec;
    }

    RegionTopics topics() {
        return topics;
    }

    /** Whether something is published when it happens here. */
    boolean published(CacheEvent event) {
        return news.publishes(event);
    }

    /** Whether reads are published. */
    boolean tellsReads() {
        return tellsReads;
    }

    /**
     * Whether somebody may want to know of a read that nothing ties to others.
     *
     * @param number which read of its kind it is on its thread
     */
    boolean tells(long number) {
        return isSample(number) || tellsReads;
    }

    /** Whether a read is one of the few that stand for others. */
    boolean isSample(long number) {
        return (number & BETWEEN_TOLD) == 1;
    }

    /** Whether something left by itself that nobody has looked after yet. */
    boolean unsettled() {
        return ledger.unsettled();
    }

    /** Whether an event is worth publishing. */
    boolean fulfils(Map<String, @Nullable Object> body, @Nullable Entry entry) {
        return news.fulfilledBy(body, entry);
    }

    /** Whether an entry is to be loaded anew, although it still holds. */
    boolean isOld(Entry entry) {
        return refreshMillis > 0
                && ledger.clock().millis() - entry.createdMillis() >= refreshMillis;
    }

    /** Returns the listener that the cluster attached to this region. */
    CacheCluster.RegionListener listener() {
        return listener;
    }

    Meters meters() {
        return meters;
    }

    /**
     * The value of a key, which counts as a use of it and as a hit of its entry; null if the entry
     * has to be looked at.
     */
    @Nullable Payload glance(String key) {
        return tellsReads ? null : store.glance(key);
    }

    /** How often an entry was read. */
    long hits(Entry entry) {
        return store.hits(entry);
    }

    /** The entry of a key, which counts as a use of it. */
    @Nullable Entry read(String key) {
        Entry entry = store.read(key);
        return entry == null || entry.doomed() ? null : entry;
    }

    /** Counts a read that found something; returns about how many there were on the same thread. */
    long countHit() {
        long hits = meters.uses.hit();
        if ((hits & BETWEEN_UPKEEPS) == 0) {
            store.upkeep();
        }
        return hits;
    }

    /** Counts a read that found nothing; returns about how many there were on the same thread. */
    long countMiss() {
        return meters.uses.miss();
    }

    /** Counts that a caller wrote. */
    void countWrite() {
        meters.uses.write();
    }

    /** The entry of a key, which does not count as a use of it. */
    @Nullable Entry peek(String key) {
        Entry entry = store.peek(key);
        return entry == null || entry.doomed() ? null : entry;
    }

    Iterable<Entry> entries() {
        return store.entries();
    }

    Optional<Duration> timeLeft(Entry entry) {
        return store.timeLeft(entry);
    }

    CacheStats stats() {
        store.settle();
        return meters.stats(store.size(), space.bytes());
    }

    /** Whether it has been removed; what is still written to it goes at once. */
    boolean isRemoved() {
        return removed;
    }

    /** Begins to remove it; who writes to it from now on sees that. */
    void remove() {
        removed = true;
        listener.detached();
    }

    /** Does what was put off. */
    void upkeep() {
        store.upkeep();
    }

    /** Answers no read any more without somebody asking whether the node's cache is open. */
    void close() {
        space.heap().close();
        store.close();
    }

    /** Does what is due. */
    void settle() {
        store.settle();
    }

    /** How an entry is kept that is written now with such options. */
    Traits traits(PutOptions options) {
        Traits lasting =
                options == PutOptions.NONE
                        ? Traits.PLAIN
                        : new Traits(
                                options.tags(),
                                Names.inputs(name, options.dependsOn()),
                                options.cost(),
                                options.weight().orElse(Traits.BY_SIZE),
                                options.quality(),
                                false,
                                0);
        Optional<Duration> life =
                options.timeToLive().isPresent()
                        ? CacheSettings.limit(options.timeToLive())
                        : timeToLive;
        return life.isEmpty() ? lasting : lasting.ending(life.get(), ledger.clock().nanos());
    }

    /** The entry that a key has now, and whether it was written just now. */
    record Written(Entry entry, boolean stored) {}

    /** Writes an entry, unless there is one and it is to stay. */
    Written put(String key, Payload value, Traits traits, boolean ifAbsent) {
        ReentrantLock stripe = ledger.stripes().of(name, key);
        stripe.lock();
        try {
            Entry present = ifAbsent ? peek(key) : null;
            return present != null
                    ? new Written(present, false)
                    : new Written(write(key, value, traits), true);
        } finally {
            stripe.unlock();
        }
    }

    /** What a change yielded, and the entry that it wrote, if any. */
    record Changed<R>(R result, @Nullable Entry written) {}

    /** Writes the successor of an entry, which is kept as the entry was. */
    interface Writer {

        void write(Payload value);

        /** Writes a structure that {@link Region#holds}. */
        void write(LiveStructure value);
    }

    /** Whether there is room for a value of that many bytes. */
    boolean holds(long size) {
        return space.fits(size);
    }

    /**
     * Changes an entry while nobody else does. The change gets the entry, if there is one, and the
     * means to write its successor.
     */
    <R> Changed<R> change(String key, BiFunction<@Nullable Entry, Writer, R> change) {
        ReentrantLock stripe = ledger.stripes().of(name, key);
        stripe.lock();
        try {
            Entry before = read(key);
            Traits traits = before == null ? traits(PutOptions.NONE) : before.traits();
            Entry[] written = new Entry[1];
            R result =
                    change.apply(
                            before,
                            new Writer() {
                                @Override
                                public void write(Payload value) {
                                    written[0] = Region.this.write(key, value, traits);
                                }

                                @Override
                                public void write(LiveStructure value) {
                                    space.admit(name, key, value.bytes());
                                    written[0] = wrote(place(entry(key, value, traits)));
                                }
                            });
            return new Changed<>(result, written[0]);
        } finally {
            stripe.unlock();
        }
    }

    /**
     * Keeps what a load yielded, unless something came between.
     *
     * @return the entry; null if it was not kept
     */
    @Nullable Entry keep(Flight flight, Payload value, Traits traits) {
        ReentrantLock stripe = ledger.stripes().of(flight.id());
        stripe.lock();
        try {
            boolean wanted = !flight.spoiled() && space.fits(value.size());
            // Filed before it lands: whoever does not find the load any more finds its entry.
            Entry entry = wanted ? place(flight.id().key(), value, traits) : null;
            if (entry == null) {
                ledger.flights().land(flight);
            } else {
                ledger.flights().spoil(flight.id());
                listener.loaded(entry);
            }
            return entry;
        } finally {
            stripe.unlock();
        }
    }

    /** Takes out whatever a key has, and spoils its load; null if there is nothing. */
    @Nullable Entry drop(KeyRef id) {
        ReentrantLock stripe = ledger.stripes().of(id);
        stripe.lock();
        try {
            ledger.flights().spoil(id);
            Entry entry = takeOut(id, present -> true);
            listener.took(id.key());
            return entry;
        } finally {
            stripe.unlock();
        }
    }

    /**
     * Drops the entries with a tag, and marks the loads with that tag as stale.
     *
     * @param dropped receives the dropped entries
     * @return the keys that are now invalid
     */
    List<KeyRef> dropTagged(String tag, Map<KeyRef, Entry> dropped) {
        // Loads first: a load that completes meanwhile has indexed its entry by then.
        List<KeyRef> keys = markLoadsStale(load -> load.tags().contains(tag));
        dropAll(tags.of(tag), entry -> entry.traits().tags().contains(tag), keys, dropped);
        return keys;
    }

    /** Like {@link #dropTagged}, for the keys that match a pattern. */
    List<KeyRef> dropMatching(KeyPattern pattern, Map<KeyRef, Entry> dropped) {
        List<KeyRef> keys = markLoadsStale(load -> pattern.matches(load.id().key()));
        dropAll(store.entries(), entry -> pattern.matches(entry.key()), keys, dropped);
        return keys;
    }

    /** Marks the matching loads of this region as stale, and returns their keys in a new list. */
    List<KeyRef> markLoadsStale(Predicate<Flight> fits) {
        return new ArrayList<>(
                ledger.flights()
                        .spoilAll(load -> load.id().region().equals(name) && fits.test(load)));
    }

    private void dropAll(
            Iterable<Entry> candidates,
            Predicate<Entry> fits,
            List<KeyRef> keys,
            Map<KeyRef, Entry> dropped) {
        for (Entry candidate : candidates) {
            if (fits.test(candidate)) {
                KeyRef id = candidate.id();
                keys.add(id);
                // The key may have a newer entry by now, which is tested again under its lock.
                Entry entry = dropIf(id, fits);
                if (entry != null) {
                    dropped.put(id, entry);
                }
            }
        }
    }

    /** Takes out what a key has if it fits; null if there is nothing that does. */
    @Nullable Entry dropIf(KeyRef id, Predicate<Entry> fits) {
        ReentrantLock stripe = ledger.stripes().of(id);
        stripe.lock();
        try {
            Entry entry = takeOut(id, fits);
            if (entry != null) {
                // Whoever loads the key anew began before, or has found this entry.
                ledger.flights().spoil(id);
                listener.took(id.key());
            }
            return entry;
        } finally {
            stripe.unlock();
        }
    }

    /** As {@link #dropIf}, on this node only. */
    @Nullable Entry dropHere(KeyRef id, Predicate<Entry> fits) {
        ReentrantLock stripe = ledger.stripes().of(id);
        stripe.lock();
        try {
            Entry entry = takeOut(id, fits);
            if (entry != null) {
                listener.left(entry);
            }
            return entry;
        } finally {
            stripe.unlock();
        }
    }

    /** Takes out whatever a key has for its coordinator, which holds its stripe. */
    @Nullable Entry dropUntold(KeyRef id) {
        return takeOut(id, present -> true);
    }

    /** Whether an entry is still here. */
    boolean holds(Entry entry) {
        return store.peek(entry.key()) == entry;
    }

    /** How many entries there are. */
    long size() {
        return store.size();
    }

    /** Takes an entry out for its coordinator, which holds its stripe. */
    boolean discard(Entry entry) {
        if (!store.remove(entry)) {
            return false;
        }
        space.left(entry);
        unindex(entry);
        return true;
    }

    /** Puts an entry in for its coordinator, which holds its stripe; null if it is too large. */
    @Nullable Entry accept(KeyRef id, Payload value, Traits traits) {
        if (!space.fits(value.size())) {
            ledger.flights().spoil(id);
            return null;
        }
        Entry entry = place(id.key(), value, traits);
        ledger.flights().spoil(id);
        return entry;
    }

    ReentrantLock stripe(KeyRef id) {
        return ledger.stripes().of(id);
    }

    private @Nullable Entry takeOut(KeyRef id, Predicate<Entry> fits) {
        Entry entry = store.peek(id.key());
        return entry != null && fits.test(entry) && discard(entry) ? entry : null;
    }

    @Override
    public void departed(Entry entry, Departure why) {
        if (why != Departure.REPLACED) {
            space.left(entry);
            meters.countEviction(why);
            ledger.leftByItself(entry, why);
            listener.left(entry);
        }
        unindex(entry);
    }

    private void index(Entry entry) {
        Traits traits = entry.traits();
        if (!traits.isPlain()) {
            traits.tags().forEach(tag -> tags.add(tag, entry));
            traits.inputs().forEach(input -> ledger.dependents().add(input, entry));
        }
    }

    private void unindex(Entry entry) {
        Traits traits = entry.traits();
        if (!traits.isPlain()) {
            traits.tags().forEach(tag -> tags.remove(tag, entry));
            traits.inputs().forEach(input -> ledger.dependents().remove(input, entry));
        }
    }

    private Entry write(String key, Payload value, Traits traits) {
        space.admit(name, key, value.size());
        return wrote(place(key, value, traits));
    }

    private Entry entry(String key, LiveStructure value, Traits traits) {
        long millis = ledger.clock().millis();
        return new Entry(this, key, value, versions.incrementAndGet(), millis, traits);
    }

    private Entry wrote(Entry entry) {
        // Afterwards: a load that begins from now on finds the entry.
        ledger.flights().spoil(name, entry.key());
        listener.wrote(entry);
        return entry;
    }

    private Entry place(String key, Payload value, Traits traits) {
        return place(
                new Entry(
                        this,
                        key,
                        value,
                        versions.incrementAndGet(),
                        ledger.clock().millis(),
                        traits));
    }

    private Entry place(Entry entry) {
        // Before it can be found, so that whoever looks for it by tag or input sees it.
        index(entry);
        store.put(entry);
        if (removed) {
            discard(entry);
        }
        space.shed(store);
        return entry;
    }

    @Override
    public void grew(int counted, int taken) {
        space.grew(counted, taken);
    }

    /** The bytes of heap that it takes. */
    HeapBook heap() {
        return space.heap();
    }

    /** Gives heap back, as {@link Space#giveBack} says. */
    long giveBack(long wanted, boolean atLeast) {
        return space.giveBack(store, wanted, atLeast);
    }
}
