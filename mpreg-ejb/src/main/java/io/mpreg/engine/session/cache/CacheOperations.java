package io.mpreg.engine.session.cache;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.CACHE_READ;
import static io.mpreg.engine.gate.Action.CACHE_WRITE;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheDifference;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.cache.spi.QueuedReservation;
import io.mpreg.engine.cache.spi.RegionDifferences;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.ProtocolOperation;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.name.NameGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cache operations of one session. Each runs under the correlation id of its request. */
public final class CacheOperations {

    private static final int SCAN = 1000;

    private final SessionCore session;
    private final SessionReservations reservations;
    private final ChangeReplies replies = new ChangeReplies();

    public CacheOperations(SessionCore session) {
        this.session = session;
        this.reservations = new SessionReservations(session.host());
    }

    /** Releases the session's reservations. */
    public void close() {
        reservations.close();
    }

    public static void operations(OperationRows<CacheOperations> rows) {
        rows.addByHand("cache.region", ADMINISTER, READER, in(CacheOperations::region));
        rows.addByHand(
                "cache.put", CACHE_WRITE, CacheOperations::putBlocks, in(CacheOperations::put));
        rows.addByHand("cache.putAll", CACHE_WRITE, WORKER, in(BulkOperations::putAll));
        rows.addByHand("cache.getAll", CACHE_READ, WORKER, in(BulkOperations::getAll));
        rows.addByHand("cache.get", CACHE_READ, READER, in(CacheOperations::get));
        rows.addByHand("cache.remove", CACHE_WRITE, READER, in(CacheOperations::remove));
        rows.addByHand("cache.invalidate", CACHE_WRITE, READER, in(CacheOperations::invalidate));
        rows.addByHand(
                "cache.atomic",
                CACHE_WRITE,
                CacheOperations::atomicsBlock,
                in(AtomicOperations::atomic));
        rows.addByHand(
                "cache.structure",
                CACHE_WRITE,
                CacheOperations::structureBlocks,
                in(AtomicOperations::structure));
        rows.addByHand("cache.release", CACHE_WRITE, READER, CacheOperations::release);
        rows.addByHand("cache.scan", CACHE_READ, WORKER, in(CacheOperations::scan));
        rows.addByHand(
                "cache.region.remove", ADMINISTER, WORKER, in(CacheOperations::removeRegion));
        rows.addByHand("cache.clear", CACHE_WRITE, WORKER, in(CacheOperations::clear));
        rows.addByHand("cache.warm", CACHE_WRITE, WORKER, in(CacheOperations::warm));
        rows.addByHand("cache.check", CACHE_READ, WORKER, in(CacheOperations::check));
        rows.addByHand("cache.stats", CACHE_READ, WORKER, in(CacheOperations::stats));
    }

    private static boolean putBlocks(OperationContext context, Fields fields) {
        return Boolean.TRUE.equals(fields.fields().get("ifAbsent"))
                && atomicsBlock(context, fields);
    }

    private static boolean atomicsBlock(OperationContext context, Fields fields) {
        return blocks(context, fields, ClusteredRegion::atomicsBlock);
    }

    private static boolean structureBlocks(OperationContext context, Fields fields) {
        return fields.fields().get("operation") instanceof String operation
                && blocks(context, fields, region -> region.structureBlocks(operation));
    }

    private static boolean blocks(
            OperationContext context, Fields fields, Predicate<ClusteredRegion> test) {
        return context.client().cluster().isPresent()
                && fields.fields().get("region") instanceof String name
                && NameGrammar.isRegion(name)
                && context.client().cache(name, Optional.empty()) instanceof ClusteredRegion region
                && test.test(region);
    }

    /** An operation on a region. */
    @FunctionalInterface
    private interface RegionOperation {
        void run(RegionRequest target, Fields fields, PendingReply answer);
    }

    private static ProtocolOperation<CacheOperations> in(RegionOperation operation) {
        return (handler, fields, answer) -> {
            RegionRequest target =
                    RegionRequest.of(
                            handler.session, handler.reservations, handler.replies, fields);

            Object before =
                    Correlation.enter(
                            TraceScope.of(
                                    target.correlation(),
                                    TraceContext.in(fields.strings("headers")).orElse(null)));
            try {
                operation.run(target, fields, answer);
            } finally {
                Correlation.leave(before);
            }
        };
    }

    private static void region(RegionRequest target, Fields fields, PendingReply answer) {
        RegionSpec spec =
                new RegionSpec(
                        fields.choice("mode", RegionSpec.Mode.class, RegionSpec.Mode.INVALIDATION),
                        fields.choice(
                                "policy", RegionSpec.Policy.class, RegionSpec.Policy.W_TINY_LFU),
                        positive(fields, "maxEntries"),
                        positive(fields, "maxBytes"),
                        fields.optionalMillis("ttlMs"),
                        fields.optionalMillis("maxIdleMs"),
                        fields.choice(
                                "conflict",
                                RegionSpec.Conflict.class,
                                RegionSpec.Conflict.VECTOR_CLOCK),
                        fields.optionalMillis("refreshAfterMs"),
                        Stream.of(RegionSpec.Choice.values())
                                .filter(
                                        choice ->
                                                fields.has(choice.name().toLowerCase(Locale.ROOT)))
                                .collect(Collectors.toSet()));
        boolean created = target.cache().configure(spec);
        Map<String, Object> differs = new LinkedHashMap<>();
        if (!created && target.cache() instanceof RegionDifferences region) {
            region.differences(spec).forEach((name, one) -> differ(differs, name, one));
        }
        if (differs.isEmpty()) {
            target.replies()
                    .send(
                            target.cache(),
                            answer,
                            "created",
                            created,
                            "correlationId",
                            target.correlation());
        } else {
            answer.ok("created", false, "differs", differs, "correlationId", target.correlation());
        }
    }

    /* Adds a differing setting, with the protocol's name and unit. */
    private static void differ(
            Map<String, Object> all, String name, RegionDifferences.Difference one) {
        if (one.has() instanceof Duration has && one.asked() instanceof Duration asked) {
            all.put(
                    name.equals("timeToLive") ? "ttlMs" : name + "Ms",
                    WireValues.object(
                            "has", WireValues.millis(has), "asked", WireValues.millis(asked)));
        } else {
            all.put(name, WireValues.object("has", one.has(), "asked", one.asked()));
        }
    }

    private static OptionalLong positive(Fields fields, String name) {
        if (!fields.has(name)) {
            return OptionalLong.empty();
        }
        long value = fields.whole(name);
        if (value < 1) {
            throw fields.invalid(name, "it must be at least 1, is " + value);
        }
        return OptionalLong.of(value);
    }

    static PutOptions options(Fields fields) {
        return new PutOptions(
                fields.optionalMillis("ttlMs"),
                Set.copyOf(fields.texts("tags")),
                Set.copyOf(fields.texts("dependsOn")),
                fields.millis("costMs"),
                fields.flag("ifAbsent", false),
                fields.has("weight")
                        ? OptionalInt.of(fields.integer("weight", 0))
                        : OptionalInt.empty(),
                fields.has("quality") ? fields.number("quality") : 0);
    }

    private static void put(RegionRequest target, Fields fields, PendingReply answer) {
        PutOptions options = options(fields);
        String key = fields.text("key");
        Payload value = fields.payload("value");
        Optional<String> reservation = fields.optionalText("reservation");
        PutReceipt receipt =
                reservation.isPresent()
                        ? keep(target, reservation.get(), key, value, options)
                        : target.cache().put(key, value, options);
        target.changed(
                answer,
                "stored",
                receipt.stored(),
                "version",
                receipt.version(),
                "correlationId",
                target.correlation());
    }

    private static PutReceipt keep(
            RegionRequest target, String id, String key, Payload value, PutOptions options) {
        CacheReservation reserved = target.reservations().take(id, target.cache().region(), key);
        boolean kept;
        // Closed after a refusal too, because other loads may wait for it.
        try (reserved) {
            kept = reserved != null && reserved.keep(value, options);
        }
        return new PutReceipt(
                kept,
                target.cache().entry(key).map(entry -> entry.metadata().version()).orElse(0L));
    }

    private void release(Fields fields, PendingReply answer) {
        CacheReservation reserved =
                reservations.take(
                        fields.text("reservation"), fields.text("region"), fields.text("key"));
        if (reserved != null) {
            reserved.close();
        }
        answer.ok("released", reserved != null);
    }

    private static void get(RegionRequest target, Fields fields, PendingReply answer) {
        String key = fields.text("key");
        if (fields.has("reservation")) {
            awaitTurn(target, key, fields, answer);
            return;
        }
        boolean metadata = fields.flag("metadata", false);
        List<@Nullable Object> reservation = List.of();
        Optional<Value> value;
        if (fields.flag("reserve", false)) {
            PutOptions options = options(fields);
            CacheLookup found = target.cache().getOrReserve(key, options);
            value = found.value();
            if (found.reservation().isPresent()) {
                CacheReservation reserved = found.reservation().get();
                reservation =
                        List.of(
                                "reservation",
                                target.reservations()
                                        .add(target.cache().region(), key, options, reserved),
                                "generation",
                                reserved.generation(),
                                "queues",
                                true);
            }
        } else {
            for (String name : List.of("tags", "dependsOn")) {
                if (fields.has(name)) {
                    throw fields.invalid(name, "it needs reserve: true");
                }
            }
            value = target.cache().get(key);
        }
        Optional<CacheEntry> entry =
                metadata && value.isPresent() ? target.cache().entry(key) : Optional.empty();
        List<@Nullable Object> reply = new ArrayList<>(10);
        Collections.addAll(reply, "found", value.isPresent());
        if (value.isPresent()) {
            Collections.addAll(reply, "value", entry.map(CacheEntry::value).orElse(value.get()));
        }
        if (entry.isPresent()) {
            Collections.addAll(
                    reply, "metadata", metadata(target.session(), entry.get().metadata()));
        }
        reply.addAll(reservation);
        Collections.addAll(reply, "correlationId", target.correlation());
        answer.ok(reply.toArray());
    }

    private static void awaitTurn(
            RegionRequest target, String key, Fields fields, PendingReply answer) {
        for (String name : List.of("metadata", "reserve", "tags", "dependsOn")) {
            if (fields.has(name)) {
                throw fields.invalid(name, "it cannot be combined with reservation");
            }
        }
        CacheReservation reserved =
                target.reservations()
                        .find(fields.text("reservation"), target.cache().region(), key);
        CompletableFuture<Optional<Payload>> turn =
                reserved instanceof QueuedReservation queued
                        ? queued.turn()
                        : CompletableFuture.completedFuture(Optional.empty());
        answer.okWhenDone(
                turn,
                value ->
                        WireValues.fields(
                                new LinkedHashMap<>(
                                        WireValues.object(
                                                "found",
                                                value.isPresent(),
                                                "value",
                                                value.orElse(null),
                                                "correlationId",
                                                target.correlation()))));
    }

    private static Map<String, Object> metadata(SessionCore session, EntryMetadata metadata) {
        return WireValues.object(
                "version", metadata.version(),
                "createdAt", session.host().timestamps().text(metadata.createdAt()),
                "hits", metadata.hits(),
                "ttlLeftMs", metadata.timeLeft().map(WireValues::millis).orElse(null),
                "tags", new TreeSet<>(metadata.tags()),
                "costMs", WireValues.millis(metadata.cost()));
    }

    private static void remove(RegionRequest target, Fields fields, PendingReply answer) {
        target.changed(
                answer,
                "removed",
                target.cache().remove(fields.text("key")),
                "correlationId",
                target.correlation());
    }

    private static void invalidate(RegionRequest target, Fields fields, PendingReply answer) {
        List<String> given =
                List.of("key", "pattern", "tag", "dependency").stream()
                        .filter(fields::has)
                        .toList();
        if (given.size() != 1) {
            throw fields.invalid(
                    "key", "one of key, pattern, tag, dependency is needed, not " + given);
        }
        CacheClient cache = target.cache();
        String what = fields.text(given.get(0));
        int count =
                switch (given.get(0)) {
                    case "key" -> cache.invalidate(what);
                    case "pattern" -> cache.invalidatePattern(what);
                    case "tag" -> cache.invalidateTag(what);
                    default -> cache.invalidateDependency(what);
                };
        target.changed(answer, "invalidated", count, "correlationId", target.correlation());
    }

    private static void scan(RegionRequest target, Fields fields, PendingReply answer) {
        ScanPage page =
                target.cache()
                        .scan(
                                fields.text("pattern", "#"),
                                fields.integer("limit", SCAN, 1),
                                fields.optionalText("cursor"));
        if (page.cursor().isPresent()) {
            answer.ok(
                    "keys", page.keys(),
                    "cursor", page.cursor().get(),
                    "correlationId", target.correlation());
        } else {
            answer.ok("keys", page.keys(), "correlationId", target.correlation());
        }
    }

    private static void warm(RegionRequest target, Fields fields, PendingReply answer) {
        answer.okWhenDone(
                target.cache().warmFromPeers(),
                end ->
                        new Object[] {
                            "peer", end.peer().orElse(null),
                            "fetched", end.fetched(),
                            "entries", end.entries(),
                            "correlationId", target.correlation()
                        });
    }

    private static void check(RegionRequest target, Fields fields, PendingReply answer) {
        answer.okWhenDone(
                target.cache().check(fields.flag("repair", false)),
                check ->
                        new Object[] {
                            "keys", check.keys(),
                            "agrees", check.agrees(),
                            "differences",
                                    check.differences().stream()
                                            .map(CacheOperations::difference)
                                            .toList(),
                            "more", check.more(),
                            "repaired", check.repaired(),
                            "nodes", new TreeMap<>(check.nodes()),
                            "silent", new TreeSet<>(check.silent()),
                            "correlationId", target.correlation()
                        });
    }

    private static Map<String, Object> difference(CacheDifference difference) {
        return WireValues.object(
                "key", difference.key(),
                "kind", difference.kind().name(),
                "node", difference.node());
    }

    private static void clear(RegionRequest target, Fields fields, PendingReply answer) {
        target.changed(
                answer, "cleared", target.cache().clear(), "correlationId", target.correlation());
    }

    private static void removeRegion(RegionRequest target, Fields fields, PendingReply answer) {
        target.changed(
                answer,
                "removed",
                target.cache().removeRegion(),
                "correlationId",
                target.correlation());
    }

    private static void stats(RegionRequest target, Fields fields, PendingReply answer) {
        CacheStats stats = target.cache().stats();
        answer.ok(
                "hits", stats.hits(),
                "misses", stats.misses(),
                "hitRate", stats.hitRate(),
                "size", stats.size(),
                "bytes", stats.bytes(),
                "loads", stats.loads(),
                "averageLoadMs", Math.round(stats.averageLoadMs()),
                "evictions", stats.evictions(),
                "expirations", stats.expirations(),
                "invalidations", stats.invalidations(),
                "memoryEvictions", stats.memoryEvictions(),
                "correlationId", target.correlation());
    }
}
