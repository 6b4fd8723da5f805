package io.mpreg.wire.cache;

import static io.mpreg.wire.cache.InRegion.operation;
import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.INTEGER;
import static io.mpreg.wire.form.FieldTypes.PAYLOAD;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.PutReceipt;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations that read, write and remove the entries of a cache region. */
public final class EntryForms {

    /** A write, under a reservation if one is given. */
    public record Put(
            String key, Payload value, Optional<String> reservation, PutOptions options) {}

    /** A read of many entries, for a reader of an {@link EntryOrigin} if one is given. */
    public record GetAll(List<String> keys, Optional<String> origin) {}

    /** A write of many entries. */
    public record PutAll(PutOptions options, Map<String, Payload> entries) {}

    /** The end of a reservation without a value. */
    public record Release(String key, String reservation) {}

    /** A new lifetime of an entry. */
    public record Touch(String key, Duration timeToLive) {}

    /** The entries to invalidate. */
    public record Invalidation(Selector by, String value) {}

    /** The ways to select the entries of an invalidation. Each has a field of its name. */
    public enum Selector {
        KEY,
        PATTERN,
        TAG,
        DEPENDENCY;

        String field() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static final Form<PutOptions> OPTIONS =
            Form.builder(PutOptions.class)
                    .rename("timeToLive", "ttlMs")
                    .as("timeToLive", RegionForms.LIMIT)
                    .atLeast("weight", 0)
                    .omitPreset("tags", "dependsOn", "cost", "ifAbsent", "quality")
                    .order("tags dependsOn costMs ifAbsent")
                    .build();

    /**
     * The field {@code metadata} in the reply to {@code cache.get}, which is otherwise written by
     * hand.
     */
    public static final Form<EntryMetadata> METADATA =
            Form.builder(EntryMetadata.class).rename("timeLeft", "ttlLeftMs").build();

    private static final FieldType<Map<String, Payload>> VALUES = PAYLOAD.byKey(TEXT);

    private static final List<String> SELECTORS =
            Stream.of(Selector.values()).map(Selector::field).toList();

    public static final Operation<InRegion<Put>, Correlated<PutReceipt>> PUT =
            operation(
                    "cache.put",
                    Form.builder(Put.class).inline("options", OPTIONS).build(),
                    Form.of(PutReceipt.class));

    public static final Operation<InRegion<PutAll>, Correlated<Integer>> PUT_ALL =
            operation(
                    "cache.putAll",
                    Form.builder(PutAll.class)
                            .inline("options", OPTIONS)
                            .as("entries", FieldType.of(EntryForms::entries, VALUES::json))
                            .build(),
                    INTEGER.in("stored"));

    public static final Operation<InRegion<GetAll>, Correlated<Map<String, Payload>>> GET_ALL =
            operation(
                    "cache.getAll",
                    Form.builder(GetAll.class).as("keys", TEXT.list().required()).build(),
                    VALUES.in("values"));

    public static final Operation<InRegion<Release>, Boolean> RELEASE =
            Operation.of(
                    "cache.release", InRegion.form(Form.of(Release.class)), FLAG.in("released"));

    public static final Operation<InRegion<Touch>, Correlated<Boolean>> TOUCH =
            operation(
                    "cache.touch",
                    Form.builder(Touch.class)
                            .rename("timeToLive", "ttlMs")
                            .as("timeToLive", RegionForms.LIFETIME)
                            .build(),
                    FLAG.in("found"));

    public static final Operation<InRegion<String>, Correlated<Boolean>> REMOVE =
            operation("cache.remove", TEXT.in("key"), FLAG.in("removed"));

    public static final Operation<InRegion<Invalidation>, Correlated<Integer>> INVALIDATE =
            operation(
                    "cache.invalidate",
                    Form.byHand(
                            SELECTORS,
                            EntryForms::invalidation,
                            (one, out) -> out.put(one.by().field(), one.value())),
                    INTEGER.in("invalidated"));

    private EntryForms() {}

    /* The parser keeps the whole object raw, so that each value may use the full nesting limit. */
    private static Map<String, Payload> entries(Fields in, String name) {
        RawJson object =
                in.raw(name)
                        .filter(raw -> raw.utf8()[0] == '{')
                        .orElseThrow(
                                () ->
                                        in.invalid(
                                                name,
                                                "it must be an object of keys and their values"));
        return VALUES.readValue(in, name, Json.fields(object));
    }

    private static Invalidation invalidation(Fields in) {
        List<String> given = SELECTORS.stream().filter(in::has).toList();
        if (given.size() != 1) {
            throw in.invalid(
                    "key", "one of " + String.join(", ", SELECTORS) + " is needed, not " + given);
        }
        String field = given.get(0);
        return new Invalidation(Selector.valueOf(field.toUpperCase(Locale.ROOT)), in.text(field));
    }
}
