package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonShape;
import io.mpreg.wire.json.Scalars;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives a type's JSON shape: the positions and valid values of its numbers, booleans and
 * characters. A property with a custom conversion accepts any JSON.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Shapes {

    private static final JsonShape ANY = new JsonShape() {};
    private static final JsonShape ANY_SINGLE = new Single() {};

    private final JsonbRules rules;
    private final Map<Type, JsonShape> known = new ConcurrentHashMap<>();

    Shapes(JsonbRules rules) {
        this.rules = rules;
    }

    JsonShape of(Type type) {
        return of(type, Converter.Lookup.NONE);
    }

    private JsonShape of(Type type, Converter.Lookup member) {
        Converter converter = rules.converter(type, member, false);
        if (converter != null) {
            return readsSingle(converter) ? ANY_SINGLE : ANY;
        }
        Class<?> raw = GenericTypes.raw(type);
        return switch (rules.model(raw).kind()) {
            case SCALAR -> Scalars.has(raw) ? new Scalar(raw) : ANY_SINGLE;
            case ENUM -> ANY_SINGLE;
            case OPTIONAL -> of(GenericTypes.item(type), member);
            case ARRAY, COLLECTION -> new Items(of(GenericTypes.item(type), member));
            case MAP ->
                    new Values(of(GenericTypes.key(type)), of(GenericTypes.value(type), member));
            case OBJECT -> known.computeIfAbsent(type, Fields::new);
            default -> ANY;
        };
    }

    /* An application's deserializer may want an array. An adapter gets the value of its target. */
    private boolean readsSingle(Converter converter) {
        Type target = converter.target();
        return converter.step() instanceof DateReading || (target != null && of(target).isSingle());
    }

    /** A value that is no list. */
    private interface Single extends JsonShape {
        @Override
        default boolean isSingle() {
            return true;
        }
    }

    /** An array. */
    private record Items(JsonShape item) implements JsonShape {}

    /** A map, as an object or as a list of entries. */
    private record Values(JsonShape key, JsonShape value) implements JsonShape {
        @Override
        public JsonShape field(String name) {
            return value;
        }

        @Override
        public JsonShape item() {
            return new JsonShape() {
                @Override
                public JsonShape field(String name) {
                    return name.equals("key") ? key : value;
                }
            };
        }
    }

    /**
     * An object with declared properties. Their shapes are built lazily, as types may be recursive.
     */
    private final class Fields implements Single {

        private final Type type;
        private final Map<String, Property> properties =
                rules.ignoresCase()
                        ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
                        : new HashMap<>();
        private final Map<String, JsonShape> made = new ConcurrentHashMap<>();

        Fields(Type type) {
            this.type = type;
            rules.model(GenericTypes.raw(type))
                    .read()
                    .forEach(property -> properties.put(property.name(), property));
        }

        @Override
        public @Nullable JsonShape field(String name) {
            JsonShape shape = made.get(name);
            if (shape != null) {
                return shape;
            }
            Property property = properties.get(name);
            return property == null
                    ? null
                    : made.computeIfAbsent(
                            property.name(),
                            absent ->
                                    of(
                                            GenericTypes.resolve(property.type(), type),
                                            property.style().converters()));
        }
    }

    /** A number, boolean or character. */
    private record Scalar(Class<?> type) implements Single {

        @Override
        public @Nullable String scalar(@Nullable Object value) {
            if (value == null) {
                if (type.isPrimitive()) {
                    throw new JsonException("null is not a valid " + type.getName());
                }
                return null;
            }
            Object fits = Scalars.of(value, type);
            // JSON-B parses these types as plain digits and refuses 3.0 and 3e2.
            boolean strict =
                    fits instanceof Byte || fits instanceof Short || fits instanceof BigInteger;
            if (value instanceof String text) {
                boolean whole = strict || fits instanceof Integer || fits instanceof Long;
                return whole && !text.equals(fits.toString()) ? fits.toString() : null;
            }
            return strict && !(value instanceof Long) ? fits.toString() : null;
        }
    }
}
