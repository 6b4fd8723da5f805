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
import io.mpreg.api.cache.CacheReservation;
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
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionEventFilter;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.RegionDifferences;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.traffic.TrafficMeter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One caller's client of one region.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegionClient implements CacheClient, RegionDifferences, ClusteredRegion {

    private final CacheContext core;
    private final ClientContext context;
    private final TrafficMeter traffic;
    private final String name;
    private final ChangeCause cause;

    /** True if the client has a correlation id, so that the monitor records every read. */
    private final boolean correlated;

    private final RegionRights rights;

    private final AtomicUpdates updates;
    private final DecodedValues decoded;
    private volatile @Nullable Region known;

    public RegionClient(CacheContext core, ClientContext context, String name, ChangeCause cause) {
        this.core = core;
        this.context = context;
        this.traffic = context.traffic();
        this.name = name;
        this.cause = cause;
        this.correlated = cause.correlation().isPresent();
        this.rights = new RegionRights(context.permissions(), name);

        this.decoded = new DecodedValues(context.codec());
        this.updates = new AtomicUpdates(core, context, cause);
    }

    /** Returns whether a read may use the hot slots, which record and check nothing. */
    private boolean readsHot() {
        return !correlated && rights.reads();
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
        traffic.cacheRequest();
        // No check for a closed cache is needed here: it has no hot slots.
        Region region = readsHot() ? known : null;
        checkAwake(region);
        Payload hot = region == null ? null : region.readHot(key);
        if (region == null || hot == null) {
            RegionEntry entry = read(key, region);
            return entry == null ? Optional.empty() : Optional.of(value(entry.value()));
        }
        countHotRead(region, key);
        return Optional.of(value(hot));
    }

    @Override
    public <T> Optional<T> get(String key, Class<T> type) {
        traffic.cacheRequest();
        RegionEntry entry = read(key);
        return entry == null ? Optional.empty() : decoded.of(entry, type);
    }

    @Override
    public Optional<CacheEntry> entry(String key) {
        traffic.cacheRequest();
        Region region = find(key);
        RegionEntry entry = region == null ? null : region.peek(key);
        if (region == null || entry == null) {
            return Optional.empty();
        }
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
        traffic.cacheRequest();
        CacheNames.key(key);
        CacheNames.options(options);
        RegionEntry entry = read(key);
        if (entry != null) {
            if (Region.of(entry).needsRefresh(entry) && rights.writes() && entry.beginRefresh()) {
                core.loader().refresh(request(key, type, loader, options), entry);
            }
            return decoded.of(entry, type).orElse(null);
        }
        try {
            return core.loader().load(request(key, type, loader, options));
        } finally {
            core.cascade().processEvictions();
        }
    }

    @Override
    public CacheLookup getOrReserve(String key, PutOptions options) {
        traffic.cacheRequest();
        CacheNames.key(key);
        CacheNames.options(options);
        RegionEntry entry = read(key);
        if (entry != null) {
            boolean old =
                    Region.of(entry).needsRefresh(entry) && rights.writes() && entry.beginRefresh();
            return new CacheLookup(
                    Optional.of(value(entry.value())),
                    old ? Optional.of(reserve(key, options, entry)) : Optional.empty());
        }
        CacheReservation reservation = reserve(key, options, null);
        // The key may have been written between the miss and the reservation.
        RegionEntry present = obtain().peek(key);
        if (present != null) {
            reservation.close();
        }
        return new CacheLookup(
                Optional.ofNullable(present).map(found -> value(found.value())),
                present == null ? Optional.of(reservation) : Optional.empty());
    }

    private CacheReservation reserve(String key, PutOptions options, @Nullable RegionEntry old) {
        try {
            return new ClientReservation(
                    core.loader().reserveDetached(obtain(), key, options, cause.orCurrent(), old),
                    core.cascade(),
                    context);
        } catch (MpregException refused) {
            if (old != null) {
                old.endRefresh();
            }
            throw refused;
        }
    }

    private <T> EntryLoader.Request<T> request(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        return new EntryLoader.Request<>(
                obtain(), key, type, loader, options, context, cause.orCurrent());
    }

    @Override
    public boolean contains(String key) {
        traffic.cacheRequest();
        Region region = find(key);
        return region != null && region.peek(key) != null;
    }

    @Override
    public PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        traffic.cacheRequest();
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(options);
        return store(key, context.encode(value), options);
    }

    private PutReceipt store(String key, Payload payload, PutOptions options) {
        traffic.stored(payload.weight());
        if (options.ifAbsent() && atomicsBlock()) {
            updates.awaitJoin(known());
            return updates.putIfAbsent(obtain(), key, payload, options);
        }
        Region region = obtain();
        RegionWriter.Written written =
                region.writer()
                        .put(key, payload, region.writer().attributes(options), options.ifAbsent());
        if (written.stored()) {
            core.events().written(written.entry(), cause.orCurrent());
            core.events().changes().wrote(written.entry(), cause);
        }
        core.cascade().processEvictions();
        return new PutReceipt(written.stored(), written.entry().version());
    }

    @Override
    public int putAll(Map<String, ?> values, PutOptions options) {
        traffic.cacheRequest();
        rights.write();
        core.ensureOpen();
        CacheNames.options(options);
        // Validated first, so that one bad entry stores none.
        Map<String, Payload> encoded = new LinkedHashMap<>();
        values.forEach((key, value) -> encoded.put(CacheNames.key(key), context.encode(value)));
        int stored = 0;
        for (Map.Entry<String, Payload> entry : encoded.entrySet()) {
            stored += store(entry.getKey(), entry.getValue(), options).stored() ? 1 : 0;
        }
        return stored;
    }

    @Override
    public boolean remove(String key) {
        traffic.cacheRequest();
        rights.invalidate();
        core.ensureOpen();
        return core.cascade().remove(new KeyRef(name, CacheNames.key(key)), cause.orCurrent());
    }

    @Override
    public int invalidate(String key) {
        return invalidate(Invalidation.key(key));
    }

    @Override
    public int invalidatePattern(String pattern) {
        return invalidate(Invalidation.pattern(pattern));
    }

    @Override
    public int invalidateTag(String tag) {
        return invalidate(Invalidation.tag(tag));
    }

    @Override
    public int invalidateDependency(String key) {
        if (!context.permissions().isUnrestricted()) {
            CacheNames.inputs(name, key).stream()
                    .filter(input -> core.regions().find(input.region()) != null)
                    .forEach(
                            input ->
                                    context.permissions()
                                            .authorize(Action.CACHE_WRITE, input.region()));
        }
        return invalidate(Invalidation.dependency(key));
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return atomic(key, operation, expected, value, PutOptions.NONE);
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Duration timeToLive) {
        return atomic(key, operation, expected, value, PutOptions.NONE.timeToLive(timeToLive));
    }

    private AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            PutOptions created) {
        traffic.cacheRequest();
        rights.read();
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(created);
        updates.awaitJoin(known());
        return updates.atomic(obtain(), key, operation, expected, value, created);
    }

    @Override
    public StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments) {
        return structure(key, type, operation, arguments, PutOptions.NONE);
    }

    @Override
    public StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            Duration timeToLive) {
        return structure(key, type, operation, arguments, PutOptions.NONE.timeToLive(timeToLive));
    }

    private StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            PutOptions created) {
        traffic.cacheRequest();
        core.ensureOpen();
        CacheNames.key(key);
        CacheNames.options(created);
        rights.structure(operation);
        if (!RegionRights.onlyReads(operation)) {
            updates.awaitJoin(known());
        }
        return updates.structure(this::obtain, find(key), key, type, operation, arguments, created);
    }

    @Override
    public ChangeResult apply(String key, EntryChange change) {
        traffic.cacheRequest();
        rights.read();
        rights.write();
        core.ensureOpen();
        CacheNames.key(key);
        AtomicUpdates.check(change);
        updates.awaitJoin(known());
        return updates.apply(obtain(), key, change);
    }

    @Override
    public boolean touch(String key, Duration timeToLive) {
        traffic.cacheRequest();
        rights.write();
        AtomicUpdates.checkLifetime("timeToLive", timeToLive);
        Region region = find(key);
        boolean found = region != null && region.writer().touch(key, timeToLive);
        core.cascade().processEvictions();
        return found;
    }

    @Override
    public void awaitPeers() {
        if (isShared()) {
            core.keys().awaitDelivered();
        }
    }

    @Override
    public ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        traffic.cacheRequest();
        if (rights.reads()) {
            awaitEntries();
        }

        return whole().scan(pattern, limit, cursor);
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
        return updates.blocks(known());
    }

    @Override
    public boolean structureBlocks(String operation) {
        return RegionRights.onlyReads(operation) ? readsBlock() : atomicsBlock();
    }

    @Override
    public boolean readsBlock() {
        Region region = core.keys().isRecovering() ? known() : null;
        return (region != null && !region.evicts()) || lacksEntries();
    }

    private boolean lacksEntries() {
        // The results of functions are read on threads that must not wait.
        if (!core.keys().isStarting() || name.equals(Cacheability.REGION)) {
            return false;
        }
        Region region = known();
        return region == null || region.isReplicated();
    }

    /** Lets a node that has just started fetch the region. */
    private void awaitEntries() {
        if (lacksEntries()) {
            core.keys().awaitEntries(name, context.caller().origin() == Caller.Origin.REMOTE);
            core.ensureOpen();
        }
    }

    @Override
    public boolean isShared() {
        Region region = known();
        return core.keys().isClustered()
                && (region == null || region.spec().mode() != RegionSpec.Mode.LOCAL);
    }

    @Override
    public CompletableFuture<Void> delivered() {
        return core.keys().delivered();
    }

    /** Carries out an invalidation and returns the number of entries dropped. */
    private int invalidate(Invalidation invalidation) {
        traffic.cacheRequest();
        rights.invalidate();
        core.ensureOpen();
        return core.cascade().invalidate(name, invalidation, cause.orCurrent());
    }

    /* A pause can end at any read, before the timer runs, so only the clock can tell. */
    private void checkAwake(@Nullable Region region) {
        if (region != null && region.isShared()) {
            core.keys().checkAwake();
            if (!region.evicts()) {
                core.keys().awaitRecovery();
            }
        }
    }

    private @Nullable RegionEntry read(String key) {
        return read(key, null);
    }

    /** Reads an entry; {@code checked} is a region for which {@link #checkAwake} has just run. */
    private @Nullable RegionEntry read(String key, @Nullable Region checked) {
        rights.read();
        core.ensureOpen();
        Region region = known();
        if (region != checked) {
            checkAwake(region);
        }
        boolean starting = core.keys().isStarting();
        RegionEntry entry = region == null ? null : region.read(key);
        if (entry == null && starting) {
            CacheNames.key(key);
            awaitEntries();
            region = known();
            entry = region == null ? null : region.read(key);
        }
        if (region == null || entry == null) {
            return missed(region, key);
        }
        entry.hit();
        long hits = region.countHit();
        if (correlated || region.eventFilter().reportsRead(hits)) {
            core.events().hit(region, entry, hits, cause.orCurrent());
        }
        if (region.evictionsPending()) {
            core.cascade().processEvictions();
        }
        return entry;
    }

    private void countHotRead(Region region, String key) {
        long hits = region.countHit();
        if (RegionEventFilter.isSample(hits)) {
            sampled(region, key, hits);
        }
    }

    private void sampled(Region region, String key, long hits) {
        RegionEntry entry = region.peek(key);
        if (entry != null) {
            core.events().hit(region, entry, hits, cause.orCurrent());
        }
        core.cascade().processEvictions();
    }

    private @Nullable RegionEntry missed(@Nullable Region region, String key) {
        // Validated only on a miss: the key of an entry was validated when it was written.
        CacheNames.key(key);
        if (region != null) {
            long misses = region.countMiss();
            if (correlated || region.eventFilter().reportsRead(misses)) {
                core.events().missed(region, key, misses, cause.orCurrent());
            }
        }
        core.cascade().processEvictions();
        return null;
    }

    private @Nullable Region find(String key) {
        rights.read();
        core.ensureOpen();
        CacheNames.key(key);
        awaitEntries();
        Region region = known();
        checkAwake(region);
        return region;
    }

    private @Nullable Region known() {
        Region region = known;
        if (region == null || region.isRemoved()) {
            region = core.regions().find(name);
            known = region;
        }
        return region;
    }

    private Region obtain() {
        rights.write();
        Region region = known;
        if (region == null || region.isRemoved()) {
            if (core.regions().find(name) == null) {
                core.regions().create(name, Optional.empty(), context.permissions());
            }
            region = core.regions().obtain(name);
            known = region;
        }
        return region;
    }

    private RegionAdministration whole() {
        return new RegionAdministration(core, context, name, rights, cause);
    }

    private Value value(Payload payload) {
        return new Value(payload, context.codec());
    }
}
