package io.mpreg.client.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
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
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.api.cache.WarmUp;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.AtomicForms;
import io.mpreg.wire.cache.AtomicForms.Returned;
import io.mpreg.wire.cache.Correlated;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.EntryForms.Selector;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.cache.OverlappingChanges;
import io.mpreg.wire.cache.RegionForms;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A cache region over a connection. */
public final class RemoteCache implements CacheClient {

    private static final System.Logger LOG = System.getLogger(RemoteCache.class.getName());

    private final String region;
    private final Connection connection;
    private final ValueCodec codec;
    private final SharedLoads loads;
    private final RemoteAtomics atomics;

    public RemoteCache(String region, Connection connection, ValueCodec codec, SharedLoads loads) {
        this.region = region;
        this.connection = connection;
        this.codec = codec;
        this.loads = loads;
        this.atomics = new RemoteAtomics(region, connection, codec);
    }

    private <Q, R> R call(Operation<InRegion<Q>, Correlated<R>> operation, Q request) {
        return connection.call(operation, InRegion.of(region, request)).reply();
    }

    private <Q, R> CompletionStage<R> callAsync(
            Operation<InRegion<Q>, Correlated<R>> operation, Q request) {
        return connection.ask(
                Request.of(operation, InRegion.of(region, request)),
                reply -> operation.reply().read(reply).reply());
    }

    /** Begins a {@code cache.get}, which is a hot path and has no form. */
    private Request getting(String key) {
        return Request.op("cache.get").with("region", region).correlated().with("key", key);
    }

    private Optional<Value> value(Fields reply) {
        return reply.flag("found")
                ? Optional.of(new Value(reply.payload("value"), codec))
                : Optional.empty();
    }

    @Override
    public String region() {
        return region;
    }

    @Override
    public boolean configure(RegionSpec spec) {
        atomics.check(spec);
        return RegionDeclaration.reported(
                region, call(RegionForms.CONFIGURE, new RegionForms.Configuration(spec, false)));
    }

    @Override
    public void declare(RegionSpec spec) {
        atomics.check(spec);
        RegionDeclaration declaration = new RegionDeclaration(region, spec, connection);
        // Added first, so that a link which opens meanwhile restores it.
        connection.registrations().remove(declaration);
        connection.registrations().add(declaration);
        try {
            declaration.answered(connection.await(declaration.request()));
        } catch (RuntimeException e) {
            connection.registrations().remove(declaration);
            throw e;
        }
    }

    @Override
    public Optional<Value> get(String key) {
        return value(connection.await(getting(key)));
    }

    @Override
    public <T> Optional<T> get(String key, Class<T> type) {
        return get(key).map(value -> value.as(type));
    }

    @Override
    public Optional<Value> getFitting(String key, String origin) {
        return origin.isEmpty()
                ? get(key)
                : value(connection.await(getting(key).with("origin", origin)));
    }

    @Override
    public boolean containsFitting(String key, String origin) {
        return getFitting(key, origin).isPresent();
    }

    @Override
    public Optional<CacheEntry> entry(String key) {
        Fields reply = connection.await(getting(key).with("metadata", true));
        return value(reply)
                .map(value -> new CacheEntry(value, EntryForms.METADATA.read(reply, "metadata")));
    }

    @Override
    public <T> @Nullable T getOrLoad(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        CacheLookup found = getOrReserve(key, EntryOrigin.markLoad(options, type));
        if (found.value().isPresent()) {
            found.reservation().ifPresent(reservation -> refresh(key, loader, reservation));
            return found.value().get().as(type);
        }
        try (RemoteReservation reservation =
                (RemoteReservation) found.reservation().orElseThrow()) {
            Payload payload =
                    loads.join(
                            region,
                            key,
                            reservation.generation(),
                            reservation::awaitTurn,
                            () -> {
                                Payload loaded = codec.encode(loader.load(key));
                                reservation.keep(loaded);
                                return loaded;
                            });
            return codec.decode(payload, type);
        }
    }

    /** Reloads an old entry in the background. After a failure, the next reader tries again. */
    private void refresh(String key, CacheLoader<?> loader, CacheReservation reservation) {
        Object correlation = Correlation.capture();
        Runnable load =
                () -> {
                    Object before = Correlation.enter(correlation);
                    try (reservation) {
                        reservation.keep(loader.load(key));
                    } catch (Exception e) {
                        if (e instanceof InterruptedException) {
                            Thread.currentThread().interrupt();
                        }
                        LOG.log(System.Logger.Level.DEBUG, "an entry could not be refreshed", e);
                    } finally {
                        Correlation.leave(before);
                    }
                };
        try {
            connection.threads().callbacks().execute(load);
        } catch (RejectedExecutionException busy) {
            reservation.close();
        }
    }

    @Override
    public CacheLookup getOrReserve(String key, PutOptions options) {
        Fields reply =
                connection.await(
                        getting(key)
                                .with("reserve", true)
                                .unlessEmpty("tags", options.tags())
                                .unlessEmpty("dependsOn", options.dependsOn()));
        Optional<Value> value = value(reply);
        String id = reply.text("reservation", "");
        return new CacheLookup(
                value,
                value.isPresent() && id.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new RemoteReservation(
                                        this,
                                        key,
                                        id,
                                        reply.text("generation", ""),
                                        reply.flag("queues"),
                                        options)));
    }

    /** Waits for the loads of other clients, and returns their value if there is one. */
    Optional<Payload> awaitTurn(String key, String reservation) {
        try {
            return value(connection.await(getting(key).with("reservation", reservation)))
                    .map(Value::payload);
        } catch (MpregTimeoutException impatient) {
            return Optional.empty();
        }
    }

    /** Releases a reservation without waiting for the reply. */
    void release(String key, String reservation) {
        connection.request(
                Request.of(
                        EntryForms.RELEASE,
                        InRegion.of(region, new EntryForms.Release(key, reservation))));
    }

    @Override
    public boolean contains(String key) {
        return entry(key).isPresent();
    }

    @Override
    public PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        return put(key, value, EntryOrigin.markPut(options, value), Optional.empty());
    }

    /** Writes an entry, under a reservation if one is given. */
    PutReceipt put(
            String key, @Nullable Object value, PutOptions options, Optional<String> reservation) {
        return call(
                EntryForms.PUT, new EntryForms.Put(key, codec.encode(value), reservation, options));
    }

    @Override
    public Map<String, Value> getAll(Collection<String> keys) {
        return getAllFitting(keys, EntryOrigin.NONE);
    }

    @Override
    public Map<String, Value> getAllFitting(Collection<String> keys, String origin) {
        Optional<String> reader = origin.isEmpty() ? Optional.empty() : Optional.of(origin);
        try {
            Map<String, Value> values = new LinkedHashMap<>();
            call(EntryForms.GET_ALL, new EntryForms.GetAll(List.copyOf(keys), reader))
                    .forEach((key, value) -> values.put(key, new Value(value, codec)));
            return values;
        } catch (MpregException e) {
            requireSingleRequests(e);
            return CacheClient.super.getAllFitting(keys, origin);
        }
    }

    @Override
    public int putAll(Map<String, ?> values, PutOptions options) {
        EntryForms.PutAll request =
                new EntryForms.PutAll(
                        EntryOrigin.markPuts(options, values.values()), encoded(values));
        try {
            return call(EntryForms.PUT_ALL, request);
        } catch (MpregException e) {
            requireSingleRequests(e);
            return CacheClient.super.putAll(values, options);
        }
    }

    /**
     * Throws the failure of a bulk request, unless the node does not know it or it is too large for
     * a frame.
     */
    private static void requireSingleRequests(MpregException failure) {
        if (failure.code() != ErrorCode.PAYLOAD_TOO_LARGE
                && !"op".equals(failure.details().get("field"))) {
            throw failure;
        }
    }

    private Map<String, Payload> encoded(Map<String, ?> values) {
        Map<String, Payload> payloads = new LinkedHashMap<>();
        values.forEach((name, value) -> payloads.put(name, codec.encode(value)));
        return payloads;
    }

    @Override
    public boolean remove(String key) {
        return call(EntryForms.REMOVE, key);
    }

    private int invalidate(Selector by, String value) {
        return call(EntryForms.INVALIDATE, new EntryForms.Invalidation(by, value));
    }

    @Override
    public int invalidate(String key) {
        return invalidate(Selector.KEY, key);
    }

    @Override
    public int invalidatePattern(String pattern) {
        return invalidate(Selector.PATTERN, pattern);
    }

    @Override
    public int invalidateTag(String tag) {
        return invalidate(Selector.TAG, tag);
    }

    @Override
    public int invalidateDependency(String key) {
        return invalidate(Selector.DEPENDENCY, key);
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return atomics.atomic(key, operation, expected, value, Returned.BOTH, Optional.empty());
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Duration timeToLive) {
        return atomics.atomic(
                key, operation, expected, value, Returned.BOTH, Optional.of(timeToLive));
    }

    @Override
    public boolean change(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return atomics.atomic(key, operation, expected, value, Returned.NONE, Optional.empty())
                .success();
    }

    @Override
    public StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments) {
        return atomics.structure(
                new AtomicForms.Structure(
                        key, type, operation, Optional.empty(), encoded(arguments)));
    }

    @Override
    public StructureResult structure(
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            Duration timeToLive) {
        return atomics.structure(
                new AtomicForms.Structure(
                        key, type, operation, Optional.of(timeToLive), encoded(arguments)));
    }

    @Override
    public ChangeResult apply(String key, EntryChange change) {
        return atomics.begin(key, change).get();
    }

    @Override
    public Map<String, ChangeResult> applyAll(
            Map<String, EntryChange> changes, BiConsumer<String, MpregException> failures) {
        return OverlappingChanges.run(changes, atomics::begin, failures);
    }

    @Override
    public boolean touch(String key, Duration timeToLive) {
        return call(EntryForms.TOUCH, new EntryForms.Touch(key, timeToLive));
    }

    @Override
    public ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        return call(RegionForms.SCAN, new RegionForms.Scan(pattern, limit, cursor));
    }

    @Override
    public <T> CompletionStage<WarmUp> warm(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, WarmOptions options) {
        return CacheClient.super.warm(
                keys, type, loader, options.unlessGiven(connection.threads().callbacks()));
    }

    @Override
    public CompletionStage<PeerWarmUp> warmFromPeers() {
        return callAsync(RegionForms.WARM, Nothing.VALUE);
    }

    @Override
    public CompletionStage<CacheCheck> check(boolean repair) {
        return callAsync(RegionForms.CHECK, repair);
    }

    @Override
    public long clear() {
        return call(RegionForms.CLEAR, Nothing.VALUE);
    }

    @Override
    public boolean removeRegion() {
        return call(RegionForms.REMOVE_REGION, Nothing.VALUE);
    }

    @Override
    public CacheStats stats() {
        return call(RegionForms.STATS, Nothing.VALUE);
    }
}
