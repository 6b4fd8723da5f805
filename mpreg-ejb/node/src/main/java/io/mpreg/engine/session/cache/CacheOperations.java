package io.mpreg.engine.session.cache;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.CACHE_READ;
import static io.mpreg.engine.gate.Action.CACHE_WRITE;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;
import static io.mpreg.wire.cache.AtomicForms.ATOMIC;
import static io.mpreg.wire.cache.AtomicForms.STRUCTURE;
import static io.mpreg.wire.cache.EntryForms.GET_ALL;
import static io.mpreg.wire.cache.EntryForms.INVALIDATE;
import static io.mpreg.wire.cache.EntryForms.PUT;
import static io.mpreg.wire.cache.EntryForms.PUT_ALL;
import static io.mpreg.wire.cache.EntryForms.RELEASE;
import static io.mpreg.wire.cache.EntryForms.REMOVE;
import static io.mpreg.wire.cache.RegionForms.CHECK;
import static io.mpreg.wire.cache.RegionForms.CLEAR;
import static io.mpreg.wire.cache.RegionForms.CONFIGURE;
import static io.mpreg.wire.cache.RegionForms.REMOVE_REGION;
import static io.mpreg.wire.cache.RegionForms.SCAN;
import static io.mpreg.wire.cache.RegionForms.STATS;
import static io.mpreg.wire.cache.RegionForms.WARM;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.engine.cache.spi.CacheNames;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.cache.spi.RegionDifferences;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.AtomicForms;
import io.mpreg.wire.cache.Correlated;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.EntryOrigin;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.cache.RegionForms;
import io.mpreg.wire.cache.RegionForms.Creation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The cache operations of one session. Each runs under the correlation id of its request. Its row
 * says where it takes effect before the reply: {@code here}, or {@code everywhere}, so that the
 * client's next request may go to any node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class CacheOperations {

    /**
     * The limit of replies that wait for other nodes. Further ones leave at once, so that a
     * pipeline stays within its open requests.
     */
    private static final int MAX_WAITING = 128;

    private final OperationContext context;
    private final SessionReservations reservations;
    private final CacheReads reads;
    private final Semaphore room = new Semaphore(MAX_WAITING);

    /** The handler of a row. */
    private interface Handler<Q, R>
            extends BiFunction<CacheOperations, InRegion<Q>, CompletionStage<Correlated<R>>> {}

    public CacheOperations(OperationContext context) {
        this.context = context;
        this.reservations = new SessionReservations(context.host());
        this.reads = new CacheReads(reservations);
    }

    /** Releases the session's reservations. */
    public void close() {
        reservations.close();
    }

    public static void operations(OperationRows<CacheOperations> rows) {
        rows.addAsync(CONFIGURE, ADMINISTER, READER, (on, q) -> on.run(q, on::configure));
        rows.addAsync(REMOVE_REGION, ADMINISTER, WORKER, everywhere((on, q) -> on.removeRegion()));
        rows.addAsync(CLEAR, CACHE_WRITE, WORKER, everywhere((on, q) -> on.clear()));
        rows.addAsync(
                SCAN,
                CACHE_READ,
                WORKER,
                here((on, q) -> on.scan(q.pattern(), q.limit(), q.cursor())));
        rows.addAsync(STATS, CACHE_READ, WORKER, here((on, q) -> on.stats()));
        rows.addAsync(WARM, CACHE_WRITE, WORKER, later((on, q) -> on.warmFromPeers()));
        rows.addAsync(CHECK, CACHE_READ, WORKER, later(CacheClient::check));

        rows.addByHand("cache.get", CACHE_READ, AtomicOperations::readsBlock, CacheOperations::get);
        rows.addAsync(GET_ALL, CACHE_READ, WORKER, here(CacheOperations::getAll));
        rows.addAsync(PUT, CACHE_WRITE, AtomicOperations::putBlocks, (on, q) -> on.run(q, on::put));
        rows.addAsync(PUT_ALL, CACHE_WRITE, WORKER, everywhere(CacheOperations::putAll));
        rows.add(RELEASE, CACHE_WRITE, READER, CacheOperations::release);
        rows.addAsync(REMOVE, CACHE_WRITE, READER, everywhere(CacheClient::remove));
        rows.addAsync(INVALIDATE, CACHE_WRITE, READER, CacheOperations::invalidate);

        rows.addAsync(
                ATOMIC,
                CACHE_WRITE,
                AtomicOperations::atomicsBlock,
                here(AtomicOperations::atomic));
        rows.addAsync(
                AtomicForms.APPLY,
                CACHE_WRITE,
                AtomicOperations::atomicsBlock,
                here(AtomicOperations::apply));
        rows.addAsync(
                EntryForms.TOUCH,
                CACHE_WRITE,
                AtomicOperations::readsBlock,
                here((on, q) -> on.touch(q.key(), q.timeToLive())));
        rows.addAsync(
                STRUCTURE,
                CACHE_WRITE,
                AtomicOperations::structureBlocks,
                here(AtomicOperations::structure));
    }

    private static <Q, R> Handler<Q, R> here(BiFunction<CacheClient, Q, R> body) {
        return later((cache, q) -> CompletableFuture.completedFuture(body.apply(cache, q)));
    }

    private static <Q, R> Handler<Q, R> everywhere(BiFunction<CacheClient, Q, R> body) {
        return (on, request) ->
                on.run(request, (cache, q) -> on.changed(cache, body.apply(cache, q)));
    }

    private static <Q, R> Handler<Q, R> later(BiFunction<CacheClient, Q, CompletionStage<R>> body) {
        return (on, request) -> on.run(request, body);
    }

    private <Q, R> CompletionStage<Correlated<R>> run(
            InRegion<Q> request, BiFunction<CacheClient, Q, CompletionStage<R>> body) {
        String correlation = correlation(request.correlationId());
        CacheClient cache = context.client().cache(request.region(), Optional.of(correlation));
        Object before = enter(correlation, request.headers());
        try {
            return body.apply(cache, request.request())
                    .thenApply(reply -> new Correlated<>(reply, correlation));
        } finally {
            Correlation.leave(before);
        }
    }

    private void get(Fields fields, PendingReply answer) {
        String correlation = correlation(fields.correlationId());
        CacheClient cache = context.client().cache(fields.text("region"), Optional.of(correlation));
        Object before = enter(correlation, fields.strings("headers"));
        try {
            reads.get(cache, correlation, fields, answer);
        } finally {
            Correlation.leave(before);
        }
    }

    private String correlation(Optional<String> given) {
        return given.orElseGet(() -> context.host().ulids().next().toString());
    }

    private static @Nullable Object enter(String correlation, Map<String, String> headers) {
        return Correlation.enter(TraceScope.of(correlation, TraceContext.in(headers).orElse(null)));
    }

    /** Holds back the reply to a change of entries, if the region shares them. */
    private <R> CompletionStage<R> changed(CacheClient cache, R reply) {
        return cache instanceof ClusteredRegion region && region.isShared()
                ? delivered(region, reply)
                : CompletableFuture.completedFuture(reply);
    }

    private <R> CompletionStage<R> delivered(ClusteredRegion region, R reply) {
        if (!room.tryAcquire()) {
            return CompletableFuture.completedFuture(reply);
        }
        return region.delivered()
                .thenApply(
                        done -> {
                            room.release();
                            return reply;
                        });
    }

    private CompletionStage<Creation> configure(
            CacheClient cache, RegionForms.Configuration asked) {
        RegionSpec spec = asked.spec();
        boolean created =
                cache instanceof RegionDifferences region
                        ? region.configure(spec, asked.declare())
                        : cache.configure(spec);
        Map<String, Object> differs = new LinkedHashMap<>();
        if (!created && cache instanceof RegionDifferences region) {
            region.differences(spec, asked.declare())
                    .forEach(
                            (name, one) ->
                                    WireValues.differ(differs, name, one.has(), one.asked()));
        }
        Creation reply = new Creation(created, differs);
        return differs.isEmpty() && cache instanceof ClusteredRegion region
                ? delivered(region, reply)
                : CompletableFuture.completedFuture(reply);
    }

    private CompletionStage<PutReceipt> put(CacheClient cache, EntryForms.Put put) {
        if (put.reservation().isEmpty()) {
            return changed(cache, cache.put(put.key(), put.value(), put.options()));
        }
        CacheReservation reserved =
                reservations.take(put.reservation().get(), cache.region(), put.key());
        boolean kept;
        // Closed after a refusal too, because other loads may wait for it.
        try (reserved) {
            kept = reserved != null && reserved.keep(put.value(), put.options());
        }
        long version = cache.entry(put.key()).map(entry -> entry.metadata().version()).orElse(0L);
        return changed(cache, new PutReceipt(kept, version));
    }

    private boolean release(InRegion<EntryForms.Release> asked) {
        CacheReservation reserved =
                reservations.take(
                        asked.request().reservation(), asked.region(), asked.request().key());
        if (reserved != null) {
            reserved.close();
        }
        return reserved != null;
    }

    private static Map<String, Payload> getAll(CacheClient cache, EntryForms.GetAll asked) {
        List<String> keys = asked.keys();
        String origin = CacheReads.origin(asked.origin().orElse(EntryOrigin.NONE));
        keys.forEach(key -> CacheNames.key("keys", key));
        Map<String, Payload> values = new LinkedHashMap<>();
        cache.getAllFitting(keys, origin).forEach((key, value) -> values.put(key, value.payload()));
        return values;
    }

    private static int putAll(CacheClient cache, EntryForms.PutAll put) {
        put.entries().keySet().forEach(key -> CacheNames.key("entries", key));
        return cache.putAll(put.entries(), put.options());
    }

    /** Invalidates entries. The result waits until the other nodes have the change. */
    public CompletionStage<Correlated<Integer>> invalidate(
            InRegion<EntryForms.Invalidation> request) {
        return run(request, (cache, one) -> changed(cache, invalidateHere(cache, one)));
    }

    private static int invalidateHere(CacheClient cache, EntryForms.Invalidation one) {
        return switch (one.by()) {
            case KEY -> cache.invalidate(one.value());
            case PATTERN -> cache.invalidatePattern(one.value());
            case TAG -> cache.invalidateTag(one.value());
            case DEPENDENCY -> cache.invalidateDependency(one.value());
        };
    }
}
