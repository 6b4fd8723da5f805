package io.mpreg.api.cdi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.api.cache.WarmUp;
import io.mpreg.api.cdi.node.AttachedNode;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.CacheWork;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.transaction.DeferredOperation.Scope;
import io.mpreg.wire.cache.EntryOrigin;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A cache region of the current node. */
final class InjectedCache implements CacheClient {

    private final NodeTracker node;
    private final Joining joining;
    private final String region;
    private volatile @Nullable Held held;

    InjectedCache(NodeTracker node, Joining joining, String region) {
        this.node = node;
        this.joining = joining;
        this.region = region;
    }

    private record Held(AttachedNode at, CacheClient cache) {}

    private CacheClient cache() {
        AttachedNode now = node.attach();
        Held known = held;
        if (known != null && known.at().isSame(now)) {
            return known.cache();
        }
        CacheClient made = node.regions().open(now.client(), region);
        held = new Held(now, made);
        return made;
    }

    @Override
    public String region() {
        return region;
    }

    @Override
    public boolean configure(RegionSpec spec) {
        return cache().configure(spec);
    }

    @Override
    public void declare(RegionSpec spec) {
        node.regions().declare(region, spec);
    }

    @Override
    public Optional<Value> get(String key) {
        return cache().get(key);
    }

    @Override
    public <T> Optional<T> get(String key, Class<T> type) {
        return cache().get(key, type);
    }

    @Override
    public Optional<Value> getFitting(String key, String origin) {
        return cache().getFitting(key, reader(origin));
    }

    @Override
    public Map<String, Value> getAllFitting(Collection<String> keys, String origin) {
        return cache().getAllFitting(keys, reader(origin));
    }

    @Override
    public boolean containsFitting(String key, String origin) {
        return cache().containsFitting(key, reader(origin));
    }

    @Override
    public Optional<CacheEntry> entry(String key) {
        return cache().entry(key);
    }

    @Override
    public <T> @Nullable T getOrLoad(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions given) {
        PutOptions options = EntryOrigin.mark(given, reader(EntryOrigin.in(given.tags())));
        Optional<CacheWork> work = joining.cacheWork();
        return work.isPresent()
                ? work.get().getOrLoad(cache(), key, type, loader, options)
                : cache().getOrLoad(key, type, loader, options);
    }

    @Override
    public CacheLookup getOrReserve(String key, PutOptions options) {
        Optional<CacheWork> work = joining.cacheWork();
        return work.isPresent()
                ? work.get().getOrReserve(cache(), key, options)
                : cache().getOrReserve(key, options);
    }

    @Override
    public boolean contains(String key) {
        return cache().contains(key);
    }

    @Override
    public PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        CacheClient cache = cache();
        boolean stored = true;
        try {
            PutReceipt receipt = cache.put(key, value, options);
            stored = receipt.stored();
            return receipt;
        } finally {
            // A write that has timed out may have happened.
            if (stored) {
                written(cache, List.of(key));
            }
        }
    }

    @Override
    public Map<String, Value> getAll(Collection<String> keys) {
        return cache().getAll(keys);
    }

    @Override
    public int putAll(Map<String, ?> values, PutOptions options) {
        if (options.ifAbsent() && joining.transactions().isActive(joining.mode())) {
            // Only single receipts tell which entries are the transaction's.
            return CacheClient.super.putAll(values, options);
        }
        CacheClient cache = cache();
        try {
            return cache.putAll(values, options);
        } finally {
            written(cache, values.keySet());
        }
    }

    @Override
    public boolean remove(String key) {
        if (joining.transactions().isActive(joining.mode())) {
            joining.cacheWork().ifPresent(work -> work.removed(region, key));
        }
        return cache().remove(key);
    }

    @Override
    public int invalidate(String key) {
        return deferred(Scope.KEY, key) ? 0 : cache().invalidate(key);
    }

    @Override
    public int invalidatePattern(String pattern) {
        return deferred(Scope.PATTERN, pattern) ? 0 : cache().invalidatePattern(pattern);
    }

    @Override
    public int invalidateTag(String tag) {
        return deferred(Scope.TAG, tag) ? 0 : cache().invalidateTag(tag);
    }

    @Override
    public int invalidateDependency(String key) {
        return deferred(Scope.DEPENDENCY, key) ? 0 : cache().invalidateDependency(key);
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return cache().atomic(key, operation, expected, value);
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Duration timeToLive) {
        return cache().atomic(key, operation, expected, value, timeToLive);
    }

    @Override
    public boolean change(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return cache().change(key, operation, expected, value);
    }

    @Override
    public StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments) {
        return cache().structure(key, type, operation, arguments);
    }

    @Override
    public StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            Duration timeToLive) {
        return cache().structure(key, type, operation, arguments, timeToLive);
    }

    @Override
    public Map<String, ChangeResult> applyAll(
            Map<String, EntryChange> changes, BiConsumer<String, MpregException> failures) {
        return cache().applyAll(changes, failures);
    }

    @Override
    public ChangeResult apply(String key, EntryChange change) {
        return cache().apply(key, change);
    }

    @Override
    public boolean touch(String key, Duration timeToLive) {
        return cache().touch(key, timeToLive);
    }

    @Override
    public void awaitPeers() {
        cache().awaitPeers();
    }

    @Override
    public ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        return cache().scan(pattern, limit, cursor);
    }

    @Override
    public <T> CompletionStage<WarmUp> warm(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, WarmOptions options) {
        return cache().warm(keys, type, loader, options);
    }

    @Override
    public CompletionStage<PeerWarmUp> warmFromPeers() {
        return cache().warmFromPeers();
    }

    @Override
    public CompletionStage<CacheCheck> check(boolean repair) {
        return cache().check(repair);
    }

    @Override
    public long clear() {
        return cache().clear();
    }

    @Override
    public boolean removeRegion() {
        return cache().removeRegion();
    }

    @Override
    public CacheStats stats() {
        return cache().stats();
    }

    /** Has entries invalidated unless the caller's transaction commits, if it joins one. */
    private void written(CacheClient cache, Collection<String> keys) {
        if (joining.transactions().isActive(joining.mode())) {
            joining.cacheWork().ifPresent(work -> keys.forEach(key -> work.written(cache, key)));
        }
    }

    /** Adds an invalidation to the caller's transaction, if it joins one. */
    private boolean deferred(Scope scope, String selector) {
        boolean joins = joining.joins(Optional.empty());
        if (joins) {
            joining.transactions().deferInvalidation(region, scope, selector);
        }
        return joins;
    }

    /* 0.2.0 converted an entry of a changed type as far as it fitted. */
    private String reader(String origin) {
        return !node.application().settings().edition().has(EditionOption.CACHE_TYPE_CHECK)
                        && !EntryOrigin.hasCall(origin)
                ? EntryOrigin.ANY
                : origin;
    }
}
