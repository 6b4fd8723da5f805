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
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A cache region over a connection. */
public final class RemoteCache implements CacheClient {

    private static final System.Logger LOG = System.getLogger(RemoteCache.class.getName());
    private static final Duration MAX_DURATION = Duration.ofDays(36_500);

    private final String region;
    private final Connection connection;
    private final ValueCodec codec;
    private final SharedLoads loads;

    public RemoteCache(String region, Connection connection, ValueCodec codec, SharedLoads loads) {
        this.region = region;
        this.connection = connection;
        this.codec = codec;
        this.loads = loads;
    }

    private Request op(String op) {
        return Request.op(op).with("region", region).correlated();
    }

    private Request op(String op, String key) {
        return op(op).with("key", key);
    }

    private Fields ask(Request request) {
        return ClientFailures.await(connection.request(request));
    }

    private Object frame(@Nullable Object value) {
        return Payloads.toFrame(codec.encode(value));
    }

    /** Adds a duration, rounded up to milliseconds because 0 means no limit. */
    private static void limit(Request request, String name, Optional<Duration> limit) {
        limit.ifPresent(
                given ->
                        request.with(
                                name,
                                given.compareTo(MAX_DURATION) > 0
                                        ? MAX_DURATION.toMillis()
                                        : given.plusNanos(999_999).toMillis()));
    }

    @Override
    public String region() {
        return region;
    }

    @Override
    public boolean configure(RegionSpec spec) {
        Request request = op("cache.region");
        if (spec.chosen().contains(RegionSpec.Choice.MODE)) {
            request.with("mode", spec.mode().name());
        }
        if (spec.chosen().contains(RegionSpec.Choice.POLICY)) {
            request.with("policy", spec.policy().name());
        }
        limit(request, "ttlMs", spec.timeToLive());
        limit(request, "maxIdleMs", spec.maxIdle());
        spec.maxEntries().ifPresent(entries -> request.with("maxEntries", entries));
        spec.maxBytes().ifPresent(bytes -> request.with("maxBytes", bytes));
        if (spec.chosen().contains(RegionSpec.Choice.CONFLICT)) {
            request.with("conflict", spec.conflict().name());
        }
        limit(request, "refreshAfterMs", spec.refreshAfter());
        Fields reply = ask(request);
        Map<?, ?> differs = reply.object("differs").fields();
        if (!differs.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "region ''{0}'' exists, with other settings than asked for: {1}",
                    region,
                    differs);
        }
        return reply.flag("created");
    }

    @Override
    public Optional<Value> get(String key) {
        Fields reply = ask(op("cache.get", key));
        return reply.flag("found")
                ? Optional.of(new Value(reply.payload("value"), codec))
                : Optional.empty();
    }

    @Override
    public <T> Optional<T> get(String key, Class<T> type) {
        return get(key).map(value -> value.as(type));
    }

    @Override
    public Optional<CacheEntry> entry(String key) {
        Fields reply = ask(op("cache.get", key).with("metadata", true));
        return reply.flag("found")
                ? Optional.of(
                        new CacheEntry(
                                new Value(reply.payload("value"), codec),
                                metadata(reply.object("metadata"))))
                : Optional.empty();
    }

    private static EntryMetadata metadata(Fields frame) {
        return new EntryMetadata(
                frame.whole("version"),
                frame.instant("createdAt", Instant.EPOCH),
                frame.whole("hits"),
                frame.optionalMillis("ttlLeftMs"),
                Set.copyOf(frame.texts("tags")),
                frame.millis("costMs"));
    }

    @Override
    public <T> @Nullable T getOrLoad(
            String key, Class<T> type, CacheLoader<T> loader, PutOptions options) {
        CacheLookup found = getOrReserve(key, options);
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
                ask(
                        op("cache.get", key)
                                .with("reserve", true)
                                .unlessEmpty("tags", options.tags())
                                .unlessEmpty("dependsOn", options.dependsOn()));
        boolean found = reply.flag("found");
        String id = reply.text("reservation", "");
        return new CacheLookup(
                found ? Optional.of(new Value(reply.payload("value"), codec)) : Optional.empty(),
                found && id.isEmpty()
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
            Fields reply = ask(op("cache.get", key).with("reservation", reservation));
            return reply.flag("found") ? Optional.of(reply.payload("value")) : Optional.empty();
        } catch (MpregTimeoutException impatient) {
            return Optional.empty();
        }
    }

    /** Releases a reservation without waiting for the reply. */
    void release(String key, String reservation) {
        connection.request(op("cache.release", key).with("reservation", reservation));
    }

    @Override
    public boolean contains(String key) {
        return entry(key).isPresent();
    }

    @Override
    public PutReceipt put(String key, @Nullable Object value, PutOptions options) {
        return put(key, value, options, "");
    }

    /** Writes an entry, under a reservation if one is given. */
    PutReceipt put(String key, @Nullable Object value, PutOptions options, String reservation) {
        Request request =
                op("cache.put", key)
                        .with("value", frame(value))
                        .unlessEmpty("reservation", reservation);
        Fields reply = ask(with(request, options));
        return new PutReceipt(reply.flag("stored"), reply.whole("version"));
    }

    @Override
    public Map<String, Value> getAll(Collection<String> keys) {
        try {
            return ask(op("cache.getAll").with("keys", List.copyOf(keys)))
                    .object("values")
                    .each(value -> new Value(Payloads.fromFrame(value), codec));
        } catch (MpregException e) {
            requireSingleRequests(e);
            return CacheClient.super.getAll(keys);
        }
    }

    @Override
    public int putAll(Map<String, ?> values, PutOptions options) {
        Map<String, Object> entries = new LinkedHashMap<>();
        values.forEach((key, value) -> entries.put(key, frame(value)));
        try {
            return ask(with(op("cache.putAll"), options).with("entries", entries))
                    .integer("stored");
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

    private static Request with(Request request, PutOptions options) {
        request.unlessEmpty("tags", options.tags())
                .unlessEmpty("dependsOn", options.dependsOn())
                .millis("costMs", options.cost())
                .flag("ifAbsent", options.ifAbsent());
        limit(request, "ttlMs", options.timeToLive());
        options.weight().ifPresent(weight -> request.with("weight", weight));
        if (options.quality() != 0) {
            request.with("quality", options.quality());
        }
        return request;
    }

    @Override
    public boolean remove(String key) {
        return ask(op("cache.remove", key)).flag("removed");
    }

    private int invalidate(String by, String value) {
        return ask(op("cache.invalidate").with(by, value)).integer("invalidated");
    }

    @Override
    public int invalidate(String key) {
        return invalidate("key", key);
    }

    @Override
    public int invalidatePattern(String pattern) {
        return invalidate("pattern", pattern);
    }

    @Override
    public int invalidateTag(String tag) {
        return invalidate("tag", tag);
    }

    @Override
    public int invalidateDependency(String key) {
        return invalidate("dependency", key);
    }

    @Override
    public AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        Fields reply = ask(request(key, operation, expected, value).with("return", "BOTH"));
        return new AtomicResult(
                reply.flag("success"),
                new Value(reply.payload("oldValue"), codec),
                new Value(reply.payload("newValue"), codec),
                reply.text("reason", ""));
    }

    @Override
    public boolean change(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        return ask(request(key, operation, expected, value).with("return", "NONE")).flag("success");
    }

    private Request request(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value) {
        Request request = op("cache.atomic", key).with("operation", operation.name());
        if (expected != null) {
            request.with("expected", frame(expected));
        }
        if (value != null) {
            request.with("value", frame(value));
        }
        return request;
    }

    @Override
    public StructureResult structure(
            String key, StructureType type, String operation, Map<String, ?> arguments) {
        Request request = Request.object();
        arguments.forEach((name, value) -> request.with(name, frame(value)));
        request.with("op", "cache.structure")
                .with("region", region)
                .with("key", key)
                .with("type", type.name())
                .with("operation", operation)
                .correlated();
        Fields reply = ask(request);
        return new StructureResult(new Value(reply.payload("result"), codec), reply.whole("size"));
    }

    @Override
    public ScanPage scan(String pattern, int limit, Optional<String> cursor) {
        Fields reply =
                ask(
                        op("cache.scan")
                                .with("pattern", pattern)
                                .with("limit", limit)
                                .with("cursor", cursor));
        return new ScanPage(reply.texts("keys"), reply.optionalText("cursor"));
    }

    @Override
    public <T> CompletionStage<WarmUp> warm(
            Collection<String> keys, Class<T> type, CacheLoader<T> loader, WarmOptions options) {
        return CacheClient.super.warm(
                keys, type, loader, options.unlessGiven(connection.threads().callbacks()));
    }

    @Override
    public CompletionStage<PeerWarmUp> warmFromPeers() {
        return connection.ask(
                op("cache.warm"),
                reply ->
                        new PeerWarmUp(
                                reply.optionalText("peer"),
                                reply.whole("fetched"),
                                reply.whole("entries")));
    }

    @Override
    public CompletionStage<CacheCheck> check(boolean repair) {
        return connection.ask(op("cache.check").flag("repair", repair), CheckReplies::read);
    }

    @Override
    public long clear() {
        return ask(op("cache.clear")).whole("cleared");
    }

    @Override
    public boolean removeRegion() {
        return ask(op("cache.region.remove")).flag("removed");
    }

    @Override
    public CacheStats stats() {
        Fields stats = ask(op("cache.stats"));
        return new CacheStats(
                stats.whole("hits"),
                stats.whole("misses"),
                stats.number("hitRate"),
                stats.whole("size"),
                stats.whole("bytes"),
                stats.whole("loads"),
                stats.number("averageLoadMs"),
                stats.whole("evictions"),
                stats.whole("expirations"),
                stats.whole("invalidations"),
                stats.whole("memoryEvictions"));
    }
}
