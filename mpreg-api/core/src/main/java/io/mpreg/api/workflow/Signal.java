package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.wire.name.NameCharacters;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The name and the type of a message to one workflow. A node refuses a payload of another kind of
 * JSON, and for a record one that both lacks some of its fields and has others.
 *
 * @param <T> the type of its payload; {@code Object} takes any
 * @since 0.4
 */
public record Signal<T>(String name, Class<T> type) {
    /**
     * The key of a wait's filter that names the kind of JSON: object, string, number or boolean.
     */
    public static final String JSON = "json";

    /** The key of a wait's filter that lists the fields of an object, with blanks between them. */
    public static final String FIELDS = "fields";

    private static final int MAX_NAME = 80;
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_-]+(\\.[\\p{L}\\p{N}_-]+)*");

    public Signal {
        checkName("signal", name);
        Objects.requireNonNull(type, "type");
    }

    /** Creates a signal. */
    public static <T> Signal<T> of(String name, Class<T> type) {
        return new Signal<>(name, type);
    }

    /** Refuses a text that cannot name a signal or a kind of workflows. */
    public static void checkName(String field, String name) {
        if (name.codePointCount(0, name.length()) > MAX_NAME
                || !NAME.matcher(NameCharacters.withoutMarks(name)).matches()) {
            throw MpregRequestException.field(
                    field, "it must have 1 to 80 letters, digits, '_', '-' or inner dots");
        }
    }

    /**
     * Returns the filter of a wait, corrected by the fields that the application's codec writes.
     */
    Map<String, String> shape(ValueCodec codec) {
        Optional<List<WrittenField>> written = codec.fields(type);
        if (written.isEmpty() && (type.isRecord() || type.isEnum())) {
            // Either the type has an adapter, or the codec tells the fields of no type.
            return codec.fields(String.class).isPresent() ? Map.of() : shape();
        }
        Map<String, String> shape = new TreeMap<>(shape());
        List<String> names =
                written.orElse(List.of()).stream()
                        .map(field -> field.name().replace(" ", ""))
                        .toList();
        shape.computeIfPresent(
                FIELDS,
                (key, components) ->
                        Set.copyOf(names).equals(Set.of(components.split(" ")))
                                ? components
                                : String.join(" ", names));
        return shape;
    }

    /* The digests of stored workflows have this filter. An annotation may change the JSON in any way. */
    Map<String, String> shape() {
        if (type.getAnnotations().length > 0) {
            return Map.of();
        }
        if (type.isRecord()) {
            List<RecordComponent> parts = List.of(type.getRecordComponents());
            return parts.stream().anyMatch(part -> part.getAccessor().getAnnotations().length > 0)
                    ? Map.of(JSON, "object")
                    : new TreeMap<>(
                            Map.of(
                                    JSON,
                                    "object",
                                    FIELDS,
                                    parts.stream()
                                            .map(RecordComponent::getName)
                                            .collect(Collectors.joining(" "))));
        }
        if (type == String.class || type.isEnum()) {
            return Map.of(JSON, "string");
        }
        if (type == Boolean.class) {
            return Map.of(JSON, "boolean");
        }
        return type == Integer.class || type == Long.class || type == Double.class
                ? Map.of(JSON, "number")
                : Map.of();
    }
}
