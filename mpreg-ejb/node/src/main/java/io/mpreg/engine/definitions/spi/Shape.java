package io.mpreg.engine.definitions.spi;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.SavedJson;
import io.mpreg.wire.name.SettingName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The settings of one kind of definition in a file. They are the fields of its form in the
 * protocol, so a new field needs nothing here, except that a duration has a unit in place of the
 * suffix {@code Ms}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param <T> the definition
 */
public final class Shape<T> {

    private record Key(String field, Unit unit) {}

    private static final String MS = "Ms";

    /** The keys whose unit does not follow from their name. */
    private static final Map<String, Unit> UNITS =
            Map.of(
                    "maxLatency", Unit.FINE_MILLIS,
                    "kinds", Unit.LIST,
                    "priorities", Unit.LIST,
                    "targets", Unit.LIST);

    private final String kind;
    private final Form<T> form;
    private final Consumer<T> check;
    private final Map<String, Key> keys = new TreeMap<>();

    /**
     * Creates a shape.
     *
     * @param identity the fields that follow from the definition's place in the file
     * @param check throws if a definition is wrong for every node
     */
    Shape(String kind, Form<T> form, List<String> identity, Consumer<T> check) {
        this.kind = kind;
        this.form = form;
        this.check = check;
        for (String field : form.names()) {
            if (!identity.contains(field)) {
                Unit unit =
                        field.endsWith(MS)
                                ? Unit.MILLIS
                                : field.endsWith("Bytes") ? Unit.BYTES : Unit.PLAIN;
                keys.put(keyOf(field), new Key(field, UNITS.getOrDefault(keyOf(field), unit)));
            }
        }
    }

    /** Returns the key in a file of a field of the protocol. */
    static String keyOf(String field) {
        return switch (field) {
            case "retainMs" -> "retainTime";
            case "timeToLive" -> "ttl";
            default ->
                    field.endsWith(MS) ? field.substring(0, field.length() - MS.length()) : field;
        };
    }

    /** Returns the settings of a definition as a file spells them. */
    public SortedMap<String, Object> settings(T definition) {
        Map<String, ?> fields = form.json(definition);
        SortedMap<String, Object> settings = new TreeMap<>();
        keys.forEach(
                (name, key) -> {
                    Object value = fields.get(key.field);
                    if (value instanceof RawJson payload) {
                        Optional.ofNullable(Json.parse(payload.utf8()))
                                .ifPresent(tree -> settings.put(name, tree));
                    } else if (value != null) {
                        settings.put(name, key.unit.written(value));
                    }
                });
        return settings;
    }

    /**
     * Reads a definition; the result is empty if it has a problem.
     *
     * @param identity the values of the fields that follow from its place
     * @param others the keys that the caller reads
     */
    Optional<Entry<T>> read(
            String name,
            SavedJson json,
            Map<String, Object> identity,
            List<String> others,
            Problems problems) {
        Map<String, Integer> lines = new HashMap<>();
        json.fields().forEach((key, value) -> lines.put(keyOf(respelled(key)), value.line()));
        Place place = new Place(kind, name, json.line(), lines);
        if (!(json.value() instanceof Map<?, ?>)) {
            problems.add(place, "it must be an object of settings; write {} for the defaults");
            return Optional.empty();
        }
        int before = problems.count();
        Map<String, Object> fields = new LinkedHashMap<>(identity);
        json.fields()
                .forEach(
                        (key, value) -> {
                            if (!others.contains(key)) {
                                readKey(respelled(key), value, fields, others, place, problems);
                            }
                        });
        if (problems.count() > before) {
            return Optional.empty();
        }
        try {
            T definition = form.read(Fields.request(fields));
            check.accept(definition);
            return Optional.of(new Entry<>(definition, place));
        } catch (MpregException e) {
            problems.add(place, e);
            return Optional.empty();
        }
    }

    private String respelled(String name) {
        return SettingName.isMillis(name)
                ? name
                : SettingName.find(name, keys.keySet()).orElse(name);
    }

    /* The protocol's name of a duration is taken too, so that settings can be copied from REST. */
    private void readKey(
            String name,
            SavedJson json,
            Map<String, Object> fields,
            List<String> others,
            Place place,
            Problems problems) {
        Key key = keys.get(keyOf(name));
        if (key == null || !(keys.containsKey(name) || key.field.equals(name))) {
            SortedMap<String, Object> known = new TreeMap<>(keys);
            others.forEach(other -> known.put(other, other));
            problems.add(place.at(json.line()), Spelling.unknown("setting", name, known.keySet()));
            return;
        }
        Object value = json.plain();
        try {
            if (name.equals("retainTime")) {
                DurationText.ambiguity(String.valueOf(value))
                        .ifPresent(
                                reason -> {
                                    throw new IllegalArgumentException(reason);
                                });
            }
            if (value != null
                    && fields.put(key.field, keys.containsKey(name) ? key.unit.read(value) : value)
                            != null) {
                throw new IllegalArgumentException(
                        "it is also given as " + key.field + "; keep one of them");
            }
        } catch (IllegalArgumentException e) {
            problems.add(place, MpregRequestException.field(name, String.valueOf(e.getMessage())));
        }
    }
}
