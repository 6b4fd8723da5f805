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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

    /** A class with the shapes of its type arguments; none for a raw or plain class. */
    private record Applied(Class<?> type, List<JsonShape> arguments) {}

    private final Map<Applied, JsonShape> known = new ConcurrentHashMap<>();

    JsonShape of(Type type) {
        return of(type, variable -> ANY);
    }

    private JsonShape of(Type type, Function<TypeVariable<?>, JsonShape> bound) {
        if (type instanceof Class<?> plain) {
            return plain(plain);
        }
        if (type instanceof TypeVariable<?> variable) {
            return bound.apply(variable);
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
                ? known.computeIfAbsent(new Applied(type, List.of()), Fields::new)
                : ANY;
    }

    private JsonShape generic(ParameterizedType type, Function<TypeVariable<?>, JsonShape> bound) {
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
        // Resolve the arguments here, where the variables nested in them are in scope.
        List<JsonShape> shapes = new ArrayList<>(arguments.length);
        for (Type argument : arguments) {
            shapes.add(of(argument, bound));
        }
        return known.computeIfAbsent(new Applied(raw, shapes), Fields::new);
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
        private final Map<TypeVariable<?>, Type> inherited = new HashMap<>();
        private final Map<TypeVariable<?>, JsonShape> arguments = new HashMap<>();
        private final Map<String, JsonShape> made = new ConcurrentHashMap<>();

        Fields(Applied applied) {
            this.types = Members.of(applied.type(), inherited);
            for (int i = 0; i < applied.arguments().size(); i++) {
                arguments.put(applied.type().getTypeParameters()[i], applied.arguments().get(i));
            }
        }

        private JsonShape resolve(TypeVariable<?> variable) {
            Type passed = inherited.get(variable);
            return passed == null
                    ? arguments.getOrDefault(variable, ANY)
                    : Shapes.this.of(passed, this::resolve);
        }

        @Override
        public @Nullable JsonShape field(String name) {
            JsonShape shape = made.get(name);
            if (shape == null) {
                Type type = types.get(name);
                if (type == null) {
                    return null;
                }
                shape = Shapes.this.of(type, this::resolve);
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
