package io.mpreg.engine.node;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamPosition;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A record of options that differs from another one in one component.
 *
 * @param path the components that lead to the one that differs, as in {@code commands.after.delay}
 * @param options the whole record
 */
record Variation<T extends Record>(String path, T options) {

    /** All records that differ from one in a single component, at any depth. */
    static <T extends Record> List<Variation<T>> of(T base) {
        return of(base, Map.of());
    }

    /**
     * All records that differ from one in a single component, at any depth.
     *
     * @param values the values of components, by path, that must have a certain form
     */
    static <T extends Record> List<Variation<T>> of(T base, Map<String, ?> values) {
        return of("", base, values);
    }

    private static <T extends Record> List<Variation<T>> of(
            String place, T base, Map<String, ?> values) {
        List<Variation<T>> all = new ArrayList<>();
        for (RecordComponent component : base.getClass().getRecordComponents()) {
            String path = place + component.getName();
            Object value = read(component, base);
            Object inner = inner(value);
            if (values.containsKey(path)) {
                all.add(new Variation<>(path, with(base, component, values.get(path))));
            } else if (inner instanceof Record nested
                    && !(inner instanceof Headers || inner instanceof Ulid)) {
                for (Variation<Record> one : of(path + ".", nested, values)) {
                    Object changed = wrapped(value, one.options());
                    all.add(new Variation<>(one.path(), with(base, component, changed)));
                }
            } else {
                Object other = other(path, component.getGenericType(), value);
                all.add(new Variation<>(path, with(base, component, other)));
            }
        }
        return all;
    }

    /** The value of the component that differs, in another record of the same kind. */
    Object in(Record other) {
        Object value = other;
        for (String name : path.split("\\.")) {
            Object holder = inner(value);
            for (RecordComponent component : holder.getClass().getRecordComponents()) {
                if (component.getName().equals(name)) {
                    value = read(component, (Record) holder);
                }
            }
        }
        return value;
    }

    /** The value of the component that differs. */
    Object value() {
        return in(options);
    }

    private static Object inner(Object value) {
        if (value instanceof Optional<?> optional && optional.isPresent()) {
            return optional.get();
        }
        return value instanceof List<?> list && !list.isEmpty() ? list.get(0) : value;
    }

    private static Object wrapped(Object before, Record changed) {
        if (before instanceof Optional<?>) {
            return Optional.of(changed);
        }
        return before instanceof List<?> ? List.of(changed) : changed;
    }

    private static Object other(String path, Type type, Object value) {
        if (value instanceof Boolean flag) {
            return !flag;
        } else if (value instanceof Integer number) {
            return number + 2;
        } else if (value instanceof Double number) {
            return number + 2.5;
        } else if (value instanceof Duration time) {
            return time.plusSeconds(7);
        } else if (value instanceof Enum<?> constant) {
            Object[] all = constant.getDeclaringClass().getEnumConstants();
            return all[(constant.ordinal() + 1) % all.length];
        } else if (value instanceof String text) {
            return text + "x";
        } else if (value instanceof OptionalInt) {
            return OptionalInt.of(7);
        } else if (value instanceof OptionalLong) {
            return OptionalLong.of(70_000);
        } else if (value instanceof OptionalDouble) {
            return OptionalDouble.of(2.5);
        } else if (value instanceof Headers headers) {
            return headers.with("colour", "red");
        } else if (value instanceof Ulid || type == Ulid.class) {
            return Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");
        } else if (type == StreamPosition.class) {
            return StreamPosition.offset(7);
        } else if (type == Instant.class) {
            return Instant.parse("2030-02-03T04:05:06Z");
        } else if (type == String.class || type == Object.class) {
            return "other";
        } else if (type == Boolean.class) {
            return true;
        } else if (type == Duration.class) {
            return Duration.ofSeconds(7);
        } else if (type instanceof Class<?> kind && kind.isEnum()) {
            return kind.getEnumConstants()[kind.getEnumConstants().length - 1];
        } else if (type instanceof ParameterizedType generic) {
            return container(path, generic);
        }
        throw new AssertionError("give a value for " + path + " of " + type);
    }

    private static Object container(String path, ParameterizedType type) {
        Type[] arguments = type.getActualTypeArguments();
        if (type.getRawType() == Map.class) {
            return Map.of("colour", other(path, arguments[1], null));
        }
        Object item = other(path, arguments[0], null);
        return type.getRawType() == Optional.class
                ? Optional.of(item)
                : type.getRawType() == Set.class ? Set.of(item) : List.of(item);
    }

    private static Object read(RecordComponent component, Record holder) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(holder);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(component.toString(), e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Record> T with(T base, RecordComponent changed, Object value) {
        RecordComponent[] components = base.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] =
                    components[i].getName().equals(changed.getName())
                            ? value
                            : read(components[i], base);
        }
        try {
            return (T) base.getClass().getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no other " + changed, e);
        }
    }
}
