package io.mpreg.engine.cache.operation;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.structure.AtomicOutcome;
import io.mpreg.engine.cache.structure.JsonTrees;
import io.mpreg.engine.cache.structure.MutableStructure;
import io.mpreg.engine.cache.structure.StructureArguments;
import io.mpreg.engine.cache.structure.StructureOutcome;
import io.mpreg.engine.gate.ClientContext;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Atomic and data structure operations. Each reads, computes and writes under the key lock.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AtomicUpdates {

    private final CacheContext core;
    private final ClientContext context;
    private final ChangeCause cause;

    AtomicUpdates(CacheContext core, ClientContext context, ChangeCause cause) {
        this.core = core;
        this.context = context;
        this.cause = cause;
    }

    /**
     * Returns whether an atomic operation on a region, which need not exist, waits for other nodes.
     */
    boolean blocks(@Nullable Region region) {
        return region != null
                ? region.isShared()
                : core.keys().isJoining()
                        || (core.keys().isClustered()
                                && core.regions().settings().mode() != RegionSpec.Mode.LOCAL);
    }

    /** Lets a node catch up with its cluster before it creates or changes a region. */
    void awaitJoin(@Nullable Region region) {
        if (blocks(region)) {
            core.keys()
                    .awaitJoin(
                            region == null
                                    ? RegionSpec.WithoutMajority.AUTO
                                    : region.spec().withoutMajority());
            if (region != null && !region.evicts()) {
                core.keys().awaitEntries(region.name(), false);
            }
        }
    }

    PutReceipt putIfAbsent(Region region, String key, Payload value, PutOptions options) {
        return change(
                region,
                key,
                (before, writer) ->
                        before != null
                                ? new PutReceipt(false, before.version())
                                : new PutReceipt(
                                        true,
                                        writer.write(value, region.writer().attributes(options))
                                                .version()));
    }

    AtomicResult atomic(
            Region region,
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            PutOptions created) {
        Payload wanted = context.encode(expected);
        Payload given = context.encodeCounted(value);
        return change(
                region,
                key,
                (before, writer) -> {
                    Payload old = before == null ? null : before.value();
                    AtomicOutcome step = AtomicOutcome.of(operation, old, wanted, given);
                    step.write()
                            .ifPresent(
                                    payload -> {
                                        context.gate().admitPayload(payload);
                                        writer.write(payload, attributes(region, before, created));
                                    });
                    Value former = value(old == null ? Payload.NULL : old);
                    return new AtomicResult(
                            step.write().isPresent(),
                            former,
                            step.write().map(this::value).orElse(former),
                            step.reason());
                });
    }

    /** Refuses a change with an option that cannot take effect. */
    static void check(EntryChange change) {
        boolean puts = change.action() == EntryChange.Action.PUT;
        if (!puts && change.value() != null) {
            throw MpregRequestException.field(
                    "value", "it needs the action PUT, not " + change.action());
        }
        if (change.condition() != EntryChange.Condition.EQUAL && change.expected() != null) {
            throw MpregRequestException.field(
                    "expected", "it needs the condition EQUAL, not " + change.condition());
        }
        if (!puts && change.createdLifetime().isPresent()) {
            throw MpregRequestException.field(
                    "createdLifetime", "it needs the action PUT, not " + change.action());
        }
        if (change.action() == EntryChange.Action.REMOVE && change.updatedLifetime().isPresent()) {
            throw MpregRequestException.field(
                    "updatedLifetime", "it needs the action PUT or KEEP, not REMOVE");
        }
        if (change.renews() && (!puts || change.updatedLifetime().isPresent())) {
            throw MpregRequestException.field(
                    "renew", "it needs the action PUT, and no other lifetime for an update");
        }
        change.createdLifetime().ifPresent(life -> checkLifetime("createdLifetime", life));
        change.updatedLifetime().ifPresent(life -> checkLifetime("updatedLifetime", life));
    }

    static void checkLifetime(String field, Duration life) {
        if (life.isNegative()) {
            throw MpregRequestException.field(field, "it is negative; 0 is no limit");
        }
    }

    Supplier<ChangeResult> begin(Region region, String key, EntryChange change) {
        Payload expected = context.encode(change.expected());
        Payload given = context.encodeCounted(change.value());
        return start(
                region,
                key,
                (before, writer) -> {
                    Optional<Payload> found = Optional.ofNullable(before).map(RegionEntry::value);
                    boolean holds =
                            switch (change.condition()) {
                                case ANY -> true;
                                case ABSENT -> found.isEmpty();
                                case PRESENT -> found.isPresent();
                                case EQUAL -> found.filter(expected::equals).isPresent();
                            };
                    if (holds && change.action() == EntryChange.Action.PUT) {
                        writer.write(given, attributes(region, before, change));
                    } else if (holds
                            && before != null
                            && change.action() == EntryChange.Action.REMOVE) {
                        writer.remove(before);
                    } else if (holds && before != null) {
                        change.updatedLifetime().ifPresent(life -> writer.live(before, life));
                    }
                    return new ChangeResult(holds, found.map(this::value));
                });
    }

    private static EntryAttributes attributes(
            Region region, @Nullable RegionEntry before, EntryChange change) {
        Optional<Duration> life =
                before == null || change.renews()
                        ? change.createdLifetime()
                        : change.updatedLifetime();
        if (before != null && life.isEmpty() && !change.renews()) {
            return before.attributes().withoutOrigin();
        }
        EntryAttributes fresh =
                region.writer()
                        .attributes(life.map(PutOptions.NONE::timeToLive).orElse(PutOptions.NONE));
        return before == null || before.attributes().isPlain()
                ? fresh
                : before.attributes().withoutOrigin().endingWith(fresh);
    }

    /**
     * Applies an operation to a data structure.
     *
     * @param present the region, if it exists; only an operation that writes creates it
     */
    StructureResult structure(
            Supplier<Region> obtain,
            @Nullable Region present,
            String key,
            StructureType type,
            String operation,
            Map<String, ?> arguments,
            PutOptions created) {
        StructureArguments given = StructureArguments.encode(operation, arguments, context);
        if (present == null) {
            StructureOutcome step = new MutableStructure(type, null).apply(operation, given);
            if (!step.changed()) {
                return result(step);
            }
        }
        Region region = present == null ? obtain.get() : present;
        BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, StructureResult> apply =
                (before, writer) -> {
                    MutableStructure own = before == null ? null : before.structure();
                    boolean inPlace =
                            own != null
                                    && own.type() == type
                                    && fits(region, own, given)
                                    // An event needs the old value.
                                    && (RegionRights.onlyReads(operation)
                                            || !core.events().watches(region));
                    MutableStructure live =
                            inPlace
                                    ? Objects.requireNonNull(own)
                                    : new MutableStructure(
                                            type, before == null ? null : before.value());
                    StructureOutcome step = live.apply(operation, given);
                    StructureResult result = result(step);
                    if (step.changed()) {
                        if (!inPlace) {
                            context.gate().admitPayload(live.payload());
                        }
                        writer.write(live, attributes(region, before, created));
                    }
                    return result;
                };
        return RegionRights.onlyReads(operation)
                ? finish(
                        region.writer()
                                .change(
                                        key,
                                        (before, writer) ->
                                                apply.apply(
                                                        region.contents().isWithheld()
                                                                ? null
                                                                : before,
                                                        writer)))
                : change(region, key, apply);
    }

    private static EntryAttributes attributes(
            Region region, @Nullable RegionEntry before, PutOptions created) {
        return before == null
                ? region.writer().attributes(created)
                : before.attributes().withoutOrigin();
    }

    /*
     * A change in place cannot be undone. A change that might exceed a limit works on a copy, whose JSON is checked before it is stored.
     */
    private boolean fits(Region region, MutableStructure live, StructureArguments given) {
        long size = (long) live.bytes() + given.size();
        return context.gate().holds(size) && region.writer().holds(size) && !given.isDeep();
    }

    private <R> R change(
            Region region,
            String key,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        return start(region, key, change).get();
    }

    private <R> Supplier<R> start(
            Region region,
            String key,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        Supplier<RegionWriter.Changed<R>> begun = core.keys().begin(region, key, change);
        return () -> finish(begun.get());
    }

    private <R> R finish(RegionWriter.Changed<R> changed) {
        RegionEntry entry = changed.entry();
        if (entry != null && changed.effect() == RegionWriter.Effect.WRITTEN) {
            core.events().written(entry, cause.orCurrent());
            core.events().changes().wrote(entry, cause);
        } else if (entry != null && changed.effect() == RegionWriter.Effect.REMOVED) {
            core.cascade().removed(entry, cause.orCurrent());
        }
        core.cascade().processEvictions();
        return changed.result();
    }

    private StructureResult result(StructureOutcome step) {
        return new StructureResult(value(JsonTrees.payload(step.result())), step.size());
    }

    private Value value(Payload payload) {
        return new Value(payload, context.codec());
    }
}
