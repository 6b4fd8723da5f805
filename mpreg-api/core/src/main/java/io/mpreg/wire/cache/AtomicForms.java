package io.mpreg.wire.cache;

import static io.mpreg.wire.form.FieldTypes.PAYLOAD;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.StructureType;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operations that change a cache entry in place. */
public final class AtomicForms {

    /** The values to include in the reply to an atomic operation. */
    public enum Returned {
        NONE,
        OLD,
        NEW,
        BOTH
    }

    /** An atomic operation. JSON null is a value, and differs from an absent field. */
    public record Atomic(
            String key,
            AtomicOperation operation,
            Optional<Payload> expected,
            Optional<Payload> value,
            Optional<Returned> returned,
            Optional<Duration> timeToLive) {}

    /**
     * The result of an atomic operation.
     *
     * @param truncated whether the values were too long to be sent without being asked for
     */
    public record Outcome(
            boolean success,
            boolean truncated,
            Optional<Payload> oldValue,
            Optional<Payload> newValue,
            String reason) {}

    /** An operation on a data structure. Each argument is a field of the request. */
    public record Structure(
            String key,
            StructureType type,
            String operation,
            Optional<Duration> timeToLive,
            Map<String, Payload> arguments) {}

    /** The result of an operation on a data structure, and the size of the structure after it. */
    public record StructureOutcome(Payload result, long size) {}

    /** A conditional change. JSON null is a value, and differs from an absent field. */
    public record Change(
            String key,
            EntryChange.Action action,
            Optional<Payload> value,
            Optional<EntryChange.Condition> condition,
            Optional<Payload> expected,
            Optional<Duration> createdLifetime,
            Optional<Duration> updatedLifetime,
            boolean renew) {}

    /** The result of a conditional change, with the value that it found. */
    public record ChangeOutcome(boolean applied, Optional<Payload> oldValue) {}

    private static final Set<String> NO_ARGUMENTS =
            Set.of("op", "id", "region", "key", "type", "operation", "ttlMs", "correlationId");

    private static final Form<Map<String, Payload>> ARGUMENTS =
            Form.byHand(
                    List.of(),
                    AtomicForms::arguments,
                    (all, out) ->
                            all.forEach(
                                    (name, value) -> {
                                        if (!NO_ARGUMENTS.contains(name)) {
                                            out.put(name, PAYLOAD.json(value));
                                        }
                                    }));

    public static final Operation<InRegion<Atomic>, Correlated<Outcome>> ATOMIC =
            Operation.of(
                    "cache.atomic",
                    InRegion.form(
                            Form.builder(Atomic.class)
                                    .rename("returned", "return")
                                    .rename("timeToLive", "ttlMs")
                                    .as("timeToLive", RegionForms.LIMIT)
                                    .build()),
                    Correlated.form(
                            Form.builder(Outcome.class).omitPreset("truncated", "reason").build(),
                            List.of("success", "truncated", "oldValue", "newValue")));

    public static final Operation<InRegion<Structure>, Correlated<StructureOutcome>> STRUCTURE =
            InRegion.operation(
                    "cache.structure",
                    Form.builder(Structure.class)
                            .rename("timeToLive", "ttlMs")
                            .as("timeToLive", RegionForms.LIMIT)
                            .inline("arguments", ARGUMENTS)
                            .build(),
                    Form.of(StructureOutcome.class));

    public static final Operation<InRegion<Change>, Correlated<ChangeOutcome>> APPLY =
            InRegion.operation(
                    "cache.apply",
                    Form.builder(Change.class)
                            .rename("createdLifetime", "createdTtlMs")
                            .as("createdLifetime", RegionForms.LIMIT)
                            .rename("updatedLifetime", "updatedTtlMs")
                            .as("updatedLifetime", RegionForms.LIMIT)
                            .omitPreset("renew")
                            .build(),
                    Form.of(ChangeOutcome.class));

    private AtomicForms() {}

    /* Value fields arrive as raw JSON and the others as trees; both become payloads. */
    private static Map<String, Payload> arguments(Fields in) {
        Map<String, Payload> all = new LinkedHashMap<>();
        in.fields()
                .forEach(
                        (name, value) -> {
                            if (name instanceof String text && !NO_ARGUMENTS.contains(text)) {
                                all.put(
                                        text,
                                        value instanceof RawJson
                                                ? in.payload(text)
                                                : Payload.json(Json.write(value)));
                            }
                        });
        return all;
    }
}
