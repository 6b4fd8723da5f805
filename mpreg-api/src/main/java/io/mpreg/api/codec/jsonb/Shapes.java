package io.mpreg.api.codec.jsonb;

import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonShape;
import io.mpreg.wire.json.Scalars;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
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

    private static final Map<Class<?>, Class<?>> OPTIONAL =
            Map.of(
                    OptionalInt.class, Integer.class,
                    OptionalLong.class, Long.class,
                    OptionalDouble.class, Double.class);

    /** Keyed by type name, because callers create new instances of generic types. */
    private final Map<String, JsonShape> known = new ConcurrentHashMap<>();

    JsonShape of(Type type) {
        return of(type, Map.of());
    }

    private JsonShape of(Type type, Map<TypeVariable<?>, Type> bound) {
        if (type instanceof Class<?> plain) {
            return plain(plain);
        }
        if (type instanceof TypeVariable<?> variable) {
            Type known = bound.get(variable);
            return known == null ? ANY : of(known, bound);
        }
        if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], bound);
        }
        if (type instanceof GenericArrayType array) {
            return new Items(of(array.getGenericComponentType(), bound));
        }
        return type instanceof ParameterizedType generic ? generic(generic, bound) : ANY;
    }

    private JsonShape plain(Class<?> type) {
        Class<?> scalar = OPTIONAL.getOrDefault(type, type);
        if (Scalars.has(scalar)) {
            return new Scalar(scalar);
        }
        if (type.isArray()) {
            return new Items(plain(type.getComponentType()));
        }
        return Members.has(type)
                ? known.computeIfAbsent(type.getName(), name -> new Fields(type, Map.of()))
                : ANY;
    }

    private JsonShape generic(ParameterizedType type, Map<TypeVariable<?>, Type> bound) {
        Class<?> raw = (Class<?>) type.getRawType();
        Type[] arguments = type.getActualTypeArguments();
        if (raw == Optional.class) {
            return of(arguments[0], bound);
        }
        if (Collection.class.isAssignableFrom(raw) && arguments.length == 1) {
            return new Items(of(arguments[0], bound));
        }
        if (Map.class.isAssignableFrom(raw) && arguments.length == 2) {
            return new Values(of(arguments[1], bound));
        }
        if (!Members.has(raw)) {
            return ANY;
        }
        Map<TypeVariable<?>, Type> inner = new HashMap<>();
        StringBuilder name = new StringBuilder(raw.getName());
        for (int i = 0; i < arguments.length; i++) {
            Type argument =
                    arguments[i] instanceof TypeVariable<?> variable
                            ? bound.getOrDefault(variable, Object.class)
                            : arguments[i];
            inner.put(raw.getTypeParameters()[i], argument);
            name.append(i == 0 ? '<' : ',').append(argument.getTypeName());
        }
        return known.computeIfAbsent(name.toString(), any -> new Fields(raw, inner));
    }

    /** An array. */
    private record Items(JsonShape item) implements JsonShape {}

    /** A map with arbitrary keys. */
    private record Values(JsonShape value) implements JsonShape {
        @Override
        public JsonShape field(String name) {
            return value;
        }
    }

    /**
     * An object with declared properties. Their shapes are built lazily, as types may be recursive.
     */
    private final class Fields implements JsonShape {

        private final Map<String, Type> types;
        private final Map<TypeVariable<?>, Type> bound;
        private final Map<String, JsonShape> made = new ConcurrentHashMap<>();

        Fields(Class<?> type, Map<TypeVariable<?>, Type> given) {
            this.bound = new HashMap<>(given);
            this.types = Members.of(type, bound);
        }

        @Override
        public @Nullable JsonShape field(String name) {
            JsonShape shape = made.get(name);
            if (shape == null) {
                Type type = types.get(name);
                if (type == null) {
                    return null;
                }
                shape = Shapes.this.of(type, bound);
                made.put(name, shape);
            }
            return shape;
        }
    }

    /** A number, boolean or character. */
    private record Scalar(Class<?> type) implements JsonShape {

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
