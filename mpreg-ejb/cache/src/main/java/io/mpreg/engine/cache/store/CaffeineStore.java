package io.mpreg.engine.cache.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy.Eviction;
import com.github.benmanes.caffeine.cache.Policy.FixedExpiration;
import com.github.benmanes.caffeine.cache.RemovalCause;
import io.mpreg.api.Payload;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store that evicts by frequency and recency (W-TinyLFU). Eviction runs on the callers' threads
 * shortly after a write, or at once in {@link #cleanUp}.
 *
 * <p>Caffeine enforces the entry limit and the idle timeout. This class handles deadlines, so that
 * reading an entry without one needs no clock. Hot entries are found without Caffeine, which sees
 * every sixteenth access to them; a store with an idle timeout has no such shortcut.
 */
final class CaffeineStore implements EntryStore {

    /** The number of additions after which deferred evictions run. */
    private static final int MAX_DEFERRED_ADDITIONS = 32;

    /** The number of extra slots searched for an eviction candidate. */
    private static final int MAX_VACATED_SLOTS = 64;

    private final Cache<String, EntrySlot> cache;
    private final ConcurrentMap<String, EntrySlot> slots;
    private final Listener listener;
    private final Eviction<String, EntrySlot> eviction;
    private final Optional<FixedExpiration<String, EntrySlot>> idle;
    private final HotSlots hotSlots = new HotSlots();
    private final ExpiryQueue deadlines;
    private final Clock clock;
    private final MaintenanceExecutor maintain;
    private int added;

    CaffeineStore(Clock clock, long maxEntries, EntryLifetime lifetime, Listener listener) {
        this.clock = clock;
        this.listener = listener;
        this.deadlines = new ExpiryQueue();
        this.maintain = new MaintenanceExecutor(clock);
        Caffeine<Object, Object> builder =
                Caffeine.newBuilder().maximumSize(maxEntries).executor(maintain);
        if (lifetime.idles()) {
            builder.ticker(clock::nanos).expireAfterAccess(Duration.ofNanos(lifetime.idle()));
        }
        cache =
                builder.evictionListener(
                                (@Nullable String key,
                                        @Nullable EntrySlot slot,
                                        RemovalCause cause) -> evicted(slot, cause))
                        .build();
        slots = cache.asMap();
        eviction = cache.policy().eviction().orElseThrow();
        idle = cache.policy().expireAfterAccess();
    }

    @Override
    public @Nullable Payload readHot(String key) {
        EntrySlot slot = hotSlots.find(key);
        return slot == null ? null : slot.readHot();
    }

    @Override
    public @Nullable RegionEntry read(String key) {
        EntrySlot slot = access(key);
        return slot == null ? null : unlessExpired(slot.entry());
    }

    /** Returns the slot of a key and counts an access. */
    private @Nullable EntrySlot access(String key) {
        EntrySlot known = hotSlots.find(key);
        if (known != null && known.isQuiet()) {
            known.use();
            return known;
        }
        EntrySlot slot = cache.getIfPresent(key);
        if (slot != null) {
            slot.use();
            if (idle.isEmpty() && hotSlots.wants(slot)) {
                hotSlots.add(slot, cache.estimatedSize());
            }
        }
        return slot;
    }

    @Override
    public @Nullable RegionEntry peek(String key) {
        EntrySlot slot = slot(key);
        return slot == null ? null : unlessExpired(slot.entry());
    }

    /** Returns the slot of a key without counting an access. */
    private @Nullable EntrySlot slot(String key) {
        EntrySlot slot = hotSlots.find(key);
        return slot != null && slot.entry() != null
                ? slot
                : cache.policy().getIfPresentQuietly(key);
    }

    @Override
    public long hits(RegionEntry entry) {
        EntrySlot slot = slot(entry.key());
        return slot != null && slot.entry() == entry ? slot.hits() : entry.hits();
    }

    private @Nullable RegionEntry unlessExpired(@Nullable RegionEntry entry) {
        if (entry != null && entry.expires() && isExpired(entry, clock.nanos())) {
            evict(entry, RemovalReason.EXPIRED);
            return null;
        }
        return entry;
    }

    private static boolean isExpired(RegionEntry entry, long now) {
        return entry.attributes().deadline() - now <= 0;
    }

    private void notifyRemoved(RegionEntry entry, RemovalReason reason) {
        deadlines.remove(entry);
        listener.removed(entry, reason);
    }

    private void evicted(@Nullable EntrySlot slot, RemovalCause cause) {
        RegionEntry entry = slot == null ? null : slot.vacate();
        if (slot != null && entry != null) {
            hotSlots.remove(slot);
            notifyRemoved(
                    entry,
                    cause == RemovalCause.EXPIRED ? RemovalReason.EXPIRED : RemovalReason.EVICTED);
        }
    }

    private boolean vacate(RegionEntry entry) {
        EntrySlot slot = slot(entry.key());
        if (slot == null || !slot.vacate(entry)) {
            return false;
        }
        hotSlots.remove(slot);
        slots.remove(entry.key(), slot);
        return true;
    }

    private void expire() {
        RegionEntry first = deadlines.first();
        if (first == null) {
            return;
        }
        long now = clock.nanos();
        while (first != null && isExpired(first, now)) {
            // A concurrent write may have replaced the entry already.
            deadlines.remove(first);
            evict(first, RemovalReason.EXPIRED);
            first = deadlines.first();
        }
    }

    @Override
    public void put(RegionEntry entry) {
        expire();
        if (entry.expires()) {
            deadlines.add(entry);
        }
        int bytes = entry.bytes();
        int heap = entry.heap();
        EntrySlot slot = access(entry.key());
        if (slot != null) {
            boolean plain = slot.isPlain();
            int grown = bytes - slot.bytes();
            int more = heap - slot.heap();
            RegionEntry former = slot.replace(entry, bytes, heap);
            if (former != null) {
                if (!plain) {
                    notifyRemoved(former, RemovalReason.REPLACED);
                }
                listener.grew(grown, more);
                return;
            }
        }
        slots.put(entry.key(), new EntrySlot(entry, bytes, heap));
        if (++added > MAX_DEFERRED_ADDITIONS) {
            // The count is not atomic, so concurrent writers may add a few more.
            added = 0;
            maintain.catchUp();
        }
        listener.grew(bytes, heap);
    }

    @Override
    public void maintain() {
        maintain.catchUp();
    }

    @Override
    public boolean remove(RegionEntry entry) {
        if (!vacate(entry)) {
            return false;
        }
        deadlines.remove(entry);
        return true;
    }

    @Override
    public boolean evict(RegionEntry entry, RemovalReason reason) {
        listener.leaving(entry, reason);
        if (!vacate(entry)) {
            return false;
        }
        notifyRemoved(entry, reason);
        return true;
    }

    @Override
    public Iterable<RegionEntry> entries() {
        expire();
        return () ->
                slots.values().stream().map(EntrySlot::entry).filter(Objects::nonNull).iterator();
    }

    @Override
    public Collection<RegionEntry> evictionCandidates(int count) {
        List<RegionEntry> next = entries(eviction.coldest(count));
        // The coldest slots may already be vacated.
        return next.isEmpty() ? entries(eviction.coldest(count + MAX_VACATED_SLOTS)) : next;
    }

    private static List<RegionEntry> entries(Map<String, EntrySlot> coldest) {
        return coldest.values().stream().map(EntrySlot::entry).filter(Objects::nonNull).toList();
    }

    @Override
    public Optional<Duration> timeLeft(RegionEntry entry) {
        Optional<Duration> own =
                entry.attributes().expires()
                        ? Optional.of(Duration.ofNanos(entry.attributes().lifeAt(clock.nanos())))
                        : Optional.empty();
        Optional<Duration> unused =
                idle.flatMap(
                        expiration ->
                                expiration
                                        .ageOf(entry.key())
                                        .map(age -> expiration.getExpiresAfter().minus(age)));
        return Stream.concat(own.stream(), unused.stream()).min(Duration::compareTo);
    }

    @Override
    public void cleanUp() {
        expire();
        cache.cleanUp();
    }

    @Override
    public void close() {
        hotSlots.close();
    }

    @Override
    public long size() {
        return cache.estimatedSize();
    }
}
