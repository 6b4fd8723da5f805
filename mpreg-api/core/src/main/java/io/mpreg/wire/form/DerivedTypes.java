package io.mpreg.wire.form;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** The field types that follow from Java types, while a form is built. Not thread-safe. */
final class DerivedTypes {

    private final Map<Class<?>, FieldType<?>> known;

    DerivedTypes() {
        this(
                Map.ofEntries(
                        Map.entry(String.class, FieldTypes.TEXT),
                        Map.entry(Boolean.class, FieldTypes.FLAG),
                        Map.entry(Integer.class, FieldTypes.INTEGER),
                        Map.entry(Long.class, FieldTypes.WHOLE),
                        Map.entry(Double.class, FieldTypes.NUMBER),
                        Map.entry(Duration.class, FieldTypes.MILLIS),
                        Map.entry(Instant.class, FieldTypes.TIME),
                        Map.entry(Ulid.class, FieldTypes.ULID),
                        Map.entry(Payload.class, FieldTypes.PAYLOAD),
                        Map.entry(Headers.class, FieldTypes.HEADERS),
                        Map.entry(byte[].class, FieldTypes.BYTES),
                        Map.entry(Object.class, FieldTypes.ANY)));
    }

    private DerivedTypes(Map<Class<?>, FieldType<?>> known) {
        this.known = new HashMap<>(known);
    }

    /** Returns a copy in which a class has another type. */
    <V> DerivedTypes with(Class<V> type, FieldType<V> mapping) {
        DerivedTypes copy = new DerivedTypes(known);
        copy.known.put(boxed(type), mapping);
        return copy;
    }

    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    /** Returns whether a Java type is a duration in milliseconds, or an optional one. */
    @SuppressWarnings("ReferenceEquality") // the constant itself is meant
    boolean isMillis(Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            return isMillis(generic.getActualTypeArguments()[0]);
        }
        return type == Duration.class && known.get(Duration.class) == FieldTypes.MILLIS;
    }

    /**
     * Returns the field type of a Java type.
     *
     * @throws IllegalArgumentException if it has none
     */
    FieldType<?> of(Type type) {
        if (type instanceof Class<?> plain) {
            return ofClass(boxed(plain));
        }
        if (type instanceof ParameterizedType generic) {
            Type raw = generic.getRawType();
            Type[] arguments = generic.getActualTypeArguments();
            if (raw == Optional.class) {
                return of(arguments[0]).optional();
            } else if (raw == List.class) {
                return of(arguments[0]).list();
            } else if (raw == Set.class) {
                return of(arguments[0]).set();
            } else if (raw == Map.class) {
                return of(arguments[1]).byKey(of(arguments[0]));
            }
        }
        throw unsupported(type);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the class is tested first
    private FieldType<?> ofClass(Class<?> type) {
        FieldType<?> found = known.get(type);
        if (found != null) {
            return found;
        } else if (type.isEnum()) {
            return FieldTypes.choice((Class) type);
        } else if (type.isRecord()) {
            return new FormBuilder(type, this).build();
        } else if (type == OptionalInt.class) {
            return ((FieldType<Integer>) of(Integer.class))
                    .optional()
                    .convert(
                            read -> read.map(OptionalInt::of).orElse(OptionalInt.empty()),
                            value -> value.stream().boxed().findAny());
        } else if (type == OptionalLong.class) {
            return ((FieldType<Long>) of(Long.class))
                    .optional()
                    .convert(
                            read -> read.map(OptionalLong::of).orElse(OptionalLong.empty()),
                            value -> value.stream().boxed().findAny());
        } else if (type == OptionalDouble.class) {
            return ((FieldType<Double>) of(Double.class))
                    .optional()
                    .convert(
                            read -> read.map(OptionalDouble::of).orElse(OptionalDouble.empty()),
                            value -> value.stream().boxed().findAny());
        }
        throw unsupported(type);
    }

    private static IllegalArgumentException unsupported(Type type) {
        return new IllegalArgumentException(type.getTypeName() + " has no field type; declare one");
    }
}
