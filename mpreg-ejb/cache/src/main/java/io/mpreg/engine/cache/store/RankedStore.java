package io.mpreg.engine.cache.store;

import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A store that ranks its entries by a policy and evicts the lowest first.
 *
 * <p><b>Threads.</b> Thread-safe, with a single lock: these policies are chosen for their eviction
 * order, not for speed.
 */
final class RankedStore implements EntryStore {

    private final Clock clock;
    private final long maxEntries;
    private final EntryLifetime lifetime;
    private final EvictionRanking ranking;
    private final Listener listener;
    private final Map<String, RankedEntry> entries = new HashMap<>();
    private final TreeSet<RankedEntry> byRank = new TreeSet<>(RankedEntry.BY_RANK);
    private final TreeSet<RankedEntry> byEnd = new TreeSet<>(RankedEntry.BY_END);
    private long order;

    RankedStore(
            Clock clock,
            long maxEntries,
            EntryLifetime lifetime,
            EvictionRanking ranking,
            Listener listener) {
        this.clock = clock;
        this.maxEntries = maxEntries;
        this.lifetime = lifetime;
        this.ranking = ranking;
        this.listener = listener;
    }

    @Override
    public synchronized @Nullable RegionEntry read(String key) {
        RankedEntry ranked = live(key);
        if (ranked == null) {
            return null;
        }
        use(ranked);
        if (lifetime.idles()) {
            byEnd.remove(ranked);
            end(ranked, clock.nanos());
        }
        return ranked.entry();
    }

    @Override
    public synchronized @Nullable RegionEntry peek(String key) {
        RankedEntry ranked = live(key);
        return ranked == null ? null : ranked.entry();
    }

    @Override
    public synchronized void put(RegionEntry entry) {
        expire();
        RankedEntry former = entries.get(entry.key());
        if (former != null) {
            take(former, RemovalReason.REPLACED);
        }
        RankedEntry ranked = new RankedEntry(entry, ++order);
        ranking.added(ranked);
        entries.put(entry.key(), ranked);
        while (entries.size() > maxEntries) {
            // The new entry joins the rank order afterwards, so it cannot evict itself.
            take(lowest(), RemovalReason.EVICTED);
        }
        byRank.add(ranked);
        end(ranked, clock.nanos());
        if (former == null) {
            listener.grew(entry.bytes(), entry.heap());
        } else {
            RegionEntry before = former.entry();
            listener.grew(entry.bytes() - before.bytes(), entry.heap() - before.heap());
        }
    }

    @Override
    public boolean remove(RegionEntry entry) {
        return evict(entry, RemovalReason.REMOVED);
    }

    @Override
    public synchronized boolean evict(RegionEntry entry, RemovalReason reason) {
        RankedEntry ranked = entries.get(entry.key());
        if (ranked == null || ranked.entry() != entry) {
            return false;
        }
        take(ranked, reason);
        return true;
    }

    @Override
    public synchronized Iterable<RegionEntry> entries() {
        expire();
        return entries.values().stream().map(RankedEntry::entry).toList();
    }

    @Override
    public synchronized Collection<RegionEntry> evictionCandidates(int count) {
        List<RegionEntry> next =
                byRank.stream()
                        .limit(count + EvictionRanking.MAX_SPARED)
                        .filter(ranked -> !ranking.spares(ranked))
                        .limit(count)
                        .map(RankedEntry::entry)
                        .toList();
        return next.isEmpty()
                ? byRank.stream().limit(count).map(RankedEntry::entry).toList()
                : next;
    }

    @Override
    public synchronized Optional<Duration> timeLeft(RegionEntry entry) {
        RankedEntry ranked = entries.get(entry.key());
        return ranked == null || !ranked.ends()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(ranked.end() - clock.nanos()));
    }

    @Override
    public synchronized void cleanUp() {
        expire();
    }

    @Override
    public synchronized long size() {
        return entries.size();
    }

    private void use(RankedEntry ranked) {
        byRank.remove(ranked);
        ranked.use(++order);
        ranking.used(ranked);
        byRank.add(ranked);
        for (int rank = ranking.overfullRank(); rank > 0; rank = ranking.overfullRank()) {
            RankedEntry longestUnused = byRank.higher(RankedEntry.below(rank));
            byRank.remove(longestUnused);
            longestUnused.moved(++order);
            ranking.demote(longestUnused);
            byRank.add(longestUnused);
        }
    }

    private RankedEntry lowest() {
        RankedEntry lowest = byRank.first();
        for (int spared = 0;
                spared < EvictionRanking.MAX_SPARED && ranking.spares(lowest);
                spared++) {
            use(lowest);
            lowest = byRank.first();
        }
        return lowest;
    }

    private @Nullable RankedEntry live(String key) {
        RankedEntry ranked = entries.get(key);
        if (ranked != null && ranked.ends() && ranked.end() - clock.nanos() <= 0) {
            take(ranked, RemovalReason.EXPIRED);
            return null;
        }
        return ranked;
    }

    private void end(RankedEntry ranked, long now) {
        long life = lifetime.after(ranked.entry(), now);
        if (life < EntryLifetime.ENDLESS.toNanos()) {
            ranked.endAt(now + life);
            byEnd.add(ranked);
        }
    }

    private void expire() {
        long now = clock.nanos();
        while (!byEnd.isEmpty() && byEnd.first().end() - now <= 0) {
            take(byEnd.first(), RemovalReason.EXPIRED);
        }
    }

    private void take(RankedEntry ranked, RemovalReason reason) {
        entries.remove(ranked.entry().key());
        byRank.remove(ranked);
        if (ranked.ends()) {
            byEnd.remove(ranked);
        }
        ranking.removed(ranked, reason);
        if (reason != RemovalReason.REMOVED) {
            listener.removed(ranked.entry(), reason);
        }
    }
}
