package io.mpreg.engine.cache.operation;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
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
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.api.cache.WarmUp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.RegionDifferences;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.cache.OverlappingChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller's client of one region. It counts each request as the caller's traffic, and passes it
 * to the reads, loads, writes or administration.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegionClient implements CacheClient, RegionDifferences, ClusteredRegion {

    private final CacheContext core;
    private final ClientContext context;
    private final TrafficMeter traffic;
    private final String name;
    private final ChangeCause cause;
    private final RegionRights rights;
    private final RegionHandle handle;
    private final RegionReads reads;
    private final RegionLoads loads;
    private final RegionWrites writes;
    private final DecodedValues decoded;

    /** Not volatile: a thread that sees an older value only checks again. */
    private CheckedOptions checked = new CheckedOptions(PutOptions.NONE, EntryOrigin.NONE);

    public RegionClient(CacheContext core, ClientContext context, String name, ChangeCause cause) {
        this.core = core;
        this.context = context;
        this.traffic = context.traffic();
        this.name = name;
        this.cause = cause;
        this.rights = new RegionRights(context.permissions(), name);
        this.decoded = new DecodedValues(context.codec());
        this.handle = new RegionHandle(core, context, name, rights);
        this.reads = new RegionReads(core, handle, rights, cause);
        this.loads = new RegionLoads(core, context, handle, rights, cause, decoded);
        this.writes = new RegionWrites(core, context, handle, rights, cause);
    }

    @Override
    public String region() {
        return name;
    }

    @Override
    public boolean configure(RegionSpec spec) {
        return configure(spec, false);
    }

    @Override
    public void declare(RegionSpec spec) {
        configure(spec, true);
    }

    @Override
    public boolean configure(RegionSpec spec, boolean declared) {
        return whole().configure(spec, declared);
    }

    @Override
    public Map<String, Difference> differences(RegionSpec asked, boolean declared) {
        return whole().differences(asked, declared);
    }

    @Override
    public Optional<Value> get(String key) {
        Payload found;
        try {
            found = reads.value(key);
        } catch (MpregException e) {
            throw refusedRead(e);
        }
        traffic.cacheRequest(found);
        return found == null ? Optional.empty() : Optional.of(value(found));
    }

    @Override
    public <T> Optional<T> get(String key, Class<T> type) {
        RegionEntry entry = read(key, EntryOrigin.NONE);
        return entry == null
                ? Optional.empty()
                : Optional.ofNullable(decoded.decode(entry.value(), type));
    }

    @Override
    public Optional<Value> getFitting(String key, String origin) {
        if (origin.isEmpty()) {
            return get(key);
        }
        RegionEntry entry = read(key, origin);
        return entry == null ? Optional.empty() : Optional.of(value(entry.value()));
    }

    @Override
    public Optional<CacheEntry> entry(String key) {
        return counted(() -> peek(key));
    }

    private Optional<CacheEntry> peek(String key) {
        Region region = handle.find(key);
        RegionEntry entry = region == null ? null : region.peek(key);
        if (region == null || entry == null) {
            return Optional.empty();
        }
        traffic.payloadOut(entry.value().weight());
        return Optional.of(
                new CacheEntry(
                        value(entry.value()),
                        new EntryMetadata(
                                entry.version(),
                                Instant.ofEpochMilli(entry.createdMillis()),
                                region.hits(entry),
                                region.timeLeft(entry),
                                entry.attributes().tags(),
                                entry.attributes().cost())));
    }

    @Override
    public <T> @Nullable T getOrLoad(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        CacheNames.key(key);
        String given = originOf(options);
        String origin = given.isEmpty() ? EntryOrigin.of(type) : given;
        String place = loads.keyFor(key, origin);
        RegionEntry entry = read(place, origin);
        try {
            if (entry == null) {
                return loads.load(place, type, loader, options);
            }
            loads.refresh(place, type, loader, options, entry);
            return decoded.decode(entry.value(), type);
        } catch (MpregException e) {
            throw traffic.refused(e);
        }
    }

    @Override
    public CacheLookup getOrReserve(String key, PutOptions options) {
        CacheNames.key(key);
        String origin = originOf(options);
        String place = loads.keyFor(key, origin);
        RegionEntry entry = read(place, origin);
        try {
            return loads.lookup(place, options, entry);
        } catch (MpregException e) {
            throw traffic.refused(e);
        }
    }

    @Override
    public boolean contains(String key) {
        return containsFitting(key, EntryOrigin.NONE);
    }

    @Override
    public boolean containsFitting(String key, String origin) {
        Region region = counted(() -> handle.find(key));
        return region != null && region.peek(key, origin) != null;
    }

    @Override
    public PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        return counted(() -> writes.put(key, value, options));
    }

    @Override
    public int putAll(Map<String, ?> values, PutOptions options) {
        return counted(() -> writes.putAll(values, options));
    }

    @Override
    public boolean remove(String key) {
        return counted(() -> writes.remove(key));
    }

    @Override
    public int invalidate(String key) {
        return counted(() -> writes.invalidate(Invalidation.key(key)));
    }

    @Override
    public int invalidatePattern(String pattern) {
        return counted(() -> writes.invalidate(Invalidation.pattern(pattern)));
    }

    @Override
    public int invalidateTag(String tag) {
        return counted(() -> writes.invalidate(Invalidation.tag(tag)));
    }

    @Override
    public int invalidateDependency(String key) {
        return counted(() -> writes.invalidateDependency(key));
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return counted(() -> writes.atomic(key, operation, expected, value, PutOptions.NONE));
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Duration timeToLive) {
        return counted(
                () ->
                        writes.atomic(
                                key,
                                operation,
                                expected,
                                value,
                                PutOptions.NONE.timeToLive(timeToLive)));
    }

    @Override
    public StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments) {
        return counted(() -> writes.structure(key, type, operation, arguments, PutOptions.NONE));
    }

    @Override
    public StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            Duration timeToLive) {
        return counted(
                () ->
                        writes.structure(
                                key,
                                type,
                                operation,
                                arguments,
                                PutOptions.NONE.timeToLive(timeToLive)));
    }

    @Override
    public ChangeResult apply(String key, EntryChange change) {
        return counted(() -> writes.begin(key, change).get());
    }

    @Override
    public Map<String, ChangeResult> applyAll(
            Map<String, EntryChange> changes, BiConsumer<String, MpregException> failures) {
        traffic.cacheRequest(null);
        return OverlappingChanges.run(
                changes,
                writes::begin,
                (key, failure) -> failures.accept(key, traffic.refused(failure)));
    }

    @Override
    public boolean touch(String key, Duration timeToLive) {
        return counted(() -> writes.touch(key, timeToLive));
    }

    @Override
    public void awaitPeers() {
        if (isShared()) {
            core.keys().awaitDelivered();
        }
    }

    @Override
    public ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        return counted(
                () -> {
                    if (rights.reads()) {
                        handle.awaitEntries();
                    }
                    return whole().scan(pattern, limit, cursor);
                });
    }

    @Override
    public <T> CompletionStage<WarmUp> warm(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, WarmOptions options) {
        core.ensureOpen();
        return CacheClient.super.warm(keys, type, loader, options.unlessGiven(context.callbacks()));
    }

    @Override
    public CompletionStage<PeerWarmUp> warmFromPeers() {
        return whole().warmFromPeers();
    }

    @Override
    public CompletionStage<CacheCheck> check(boolean repair) {
        return whole().check(repair);
    }

    @Override
    public long clear() {
        return whole().clear();
    }

    @Override
    public boolean removeRegion() {
        return whole().removeRegion();
    }

    @Override
    public CacheStats stats() {
        return whole().stats();
    }

    @Override
    public boolean atomicsBlock() {
        return writes.atomicsBlock();
    }

    @Override
    public boolean structureBlocks(String operation) {
        return RegionRights.onlyReads(operation) ? readsBlock() : atomicsBlock();
    }

    @Override
    public boolean readsBlock() {
        return handle.readsBlock();
    }

    @Override
    public boolean isShared() {
        Region region = handle.known();
        return core.keys().isClustered()
                && (region == null || region.spec().mode() != RegionSpec.Mode.LOCAL);
    }

    @Override
    public CompletableFuture<Void> delivered() {
        return core.keys().delivered();
    }

    /** Runs a request, and counts it and its refusal. */
    private <T extends @Nullable Object> T counted(Supplier<T> request) {
        traffic.cacheRequest(null);
        try {
            return request.get();
        } catch (MpregException e) {
            throw traffic.refused(e);
        }
    }

    /** Validates the options of a load, and returns the origin among their tags. */
    @SuppressWarnings(
            "ReferenceEquality") // a cached method passes the same instance with each call
    private String originOf(PutOptions options) {
        CheckedOptions last = checked;
        if (last.options != options) {
            CacheNames.options(options);
            last = new CheckedOptions(options, EntryOrigin.in(options.tags()));
            checked = last;
        }
        return last.origin;
    }

    /* A read takes nanoseconds, so it is counted without a lambda, here and in get. */
    private @Nullable RegionEntry read(String key, String origin) {
        RegionEntry entry;
        try {
            entry = reads.read(key, origin);
        } catch (MpregException e) {
            throw refusedRead(e);
        }
        traffic.cacheRequest(entry == null ? null : entry.value());
        return entry;
    }

    private MpregException refusedRead(MpregException failure) {
        traffic.cacheRequest(null);
        return traffic.refused(failure);
    }

    private RegionAdministration whole() {
        return new RegionAdministration(core, context, name, rights, cause);
    }

    private Value value(Payload payload) {
        return new Value(payload, context.codec());
    }

    private record CheckedOptions(PutOptions options, String origin) {}
}
