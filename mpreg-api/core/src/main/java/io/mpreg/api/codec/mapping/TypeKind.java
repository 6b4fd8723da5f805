package io.mpreg.api.codec.mapping;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.rpc.Ref;
import io.mpreg.wire.json.RawJson;
import java.io.Serializable;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The ways in which classes map to JSON. */
public enum TypeKind {
    /** A declared type that says nothing about the JSON, such as {@code Object}. */
    ANY,
    /** A number, a boolean or a type with a text form. */
    SCALAR,
    ENUM,
    /** A holder of at most one value, which is written in its place. */
    OPTIONAL,
    ARRAY,
    COLLECTION,
    MAP,
    ENTRY,
    /** A value that brings its own JSON, such as a {@code Payload}. It is only written. */
    ENCODED,
    /** A record, class or interface of the application. */
    OBJECT,
    /** Any other class of the JDK. */
    FOREIGN;

    private static final Set<Class<?>> UNTYPED =
            Set.of(
                    Object.class,
                    Serializable.class,
                    Comparable.class,
                    CharSequence.class,
                    Number.class);
    private static final Set<Class<?>> HOLDERS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    static TypeKind of(Class<?> type) {
        if (UNTYPED.contains(type)) {
            return ANY;
        }
        if (ScalarForm.of(type) != null) {
            return SCALAR;
        }
        if (type != Enum.class && Enum.class.isAssignableFrom(type)) {
            return ENUM;
        }
        if (HOLDERS.contains(type)) {
            return OPTIONAL;
        }
        if (type.isArray()) {
            return ARRAY;
        }
        if (type == Iterable.class || Collection.class.isAssignableFrom(type)) {
            return COLLECTION;
        }
        if (Map.class.isAssignableFrom(type)) {
            return MAP;
        }
        if (Stream.of(Payload.class, Value.class, RawJson.class, Ref.class, Number.class)
                .anyMatch(encoded -> encoded.isAssignableFrom(type))) {
            return ENCODED;
        }
        // JSON-B maps these two by their getters and setters.
        if (!GenericTypes.isJdk(type)
                || type == AtomicReference.class
                || type == AtomicBoolean.class) {
            return OBJECT;
        }
        return Map.Entry.class.isAssignableFrom(type) ? ENTRY : FOREIGN;
    }
}
