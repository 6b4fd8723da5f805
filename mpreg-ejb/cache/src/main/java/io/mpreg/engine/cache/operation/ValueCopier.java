package io.mpreg.engine.cache.operation;

import io.mpreg.wire.json.Json;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies of decoded values that share only their immutable parts. It knows value types, enums,
 * records, and the usual lists, sets and maps.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ValueCopier {
    private static final Set<Class<?>> VALUES =
            Set.of(
                    String.class,
                    Boolean.class,
                    Character.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class,
                    BigDecimal.class,
                    BigInteger.class,
                    UUID.class,
                    Instant.class,
                    Duration.class,
                    LocalDate.class,
                    LocalTime.class,
                    LocalDateTime.class,
                    OffsetDateTime.class,
                    ZonedDateTime.class,
                    Currency.class,
                    Locale.class,
                    URI.class);

    /**
     * The classes behind {@code List.copyOf} and its like. Unlike a view, they have nothing mutable
     * behind them.
     */
    private static final Set<Class<?>> FROZEN =
            Stream.of(List.of(), List.of(1), Set.of(), Set.of(1), Map.of(), Map.of(1, 1))
                    .map(Object::getClass)
                    .collect(Collectors.toUnmodifiableSet());

    private static final Map<Class<?>, Function<List<@Nullable Object>, Object>> COLLECTIONS =
            Map.of(
                    ArrayList.class,
                    items -> items,
                    HashSet.class,
                    items -> filled(new HashSet<>(), items),
                    LinkedHashSet.class,
                    LinkedHashSet::new);

    /** The source of the copies of one value. */
    interface Copies {
        @Nullable Object next();
    }

    /** A value that is its own copy. */
    private record Shared(@Nullable Object next) implements Copies {}

    private record Layout(List<Field> fields, Constructor<?> constructor) {}

    /** The signal for a part of another kind. */
    private static final class Uncopyable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Uncopyable() {
            super(null, null, false, false);
        }
    }

    private final Map<Class<?>, Layout> layouts = new ConcurrentHashMap<>();

    /**
     * Returns the source of a value's copies, which keeps none of its mutable parts; empty if it
     * cannot be copied.
     */
    Optional<Copies> of(@Nullable Object value) {
        try {
            Copies copies = prepare(value, 0);
            // A constructor that changes its arguments would do so once more.
            return Objects.equals(value, copies.next()) ? Optional.of(copies) : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private Copies prepare(@Nullable Object value, int depth) {
        if (value == null || VALUES.contains(value.getClass()) || value instanceof Enum) {
            return new Shared(value);
        }
        Class<?> type = value.getClass();
        Function<List<@Nullable Object>, Object> collection = COLLECTIONS.get(type);
        if (collection != null) {
            return assembled(parts((Collection<?>) value, depth), collection);
        }
        if (type == HashMap.class || type == LinkedHashMap.class) {
            return assembled(parts(contents(value), depth), pairs -> map(type, pairs));
        }
        if (value instanceof Record) {
            Layout layout = layouts.computeIfAbsent(type, ValueCopier::layout);
            List<Copies> parts = parts(components(layout, value), depth);
            return areShared(parts)
                    ? new Shared(value)
                    : assembled(parts, arguments -> construct(layout, arguments));
        }
        if (FROZEN.contains(type) && areShared(parts(contents(value), depth))) {
            return new Shared(value);
        }
        throw new Uncopyable();
    }

    private List<Copies> parts(Collection<?> contents, int depth) {
        if (depth > Json.MAX_DEPTH) {
            throw new Uncopyable();
        }
        List<Copies> parts = new ArrayList<>(contents.size());
        contents.forEach(one -> parts.add(prepare(one, depth + 1)));
        return parts;
    }

    private static boolean areShared(List<Copies> parts) {
        return parts.stream().allMatch(Shared.class::isInstance);
    }

    private static Copies assembled(
            List<Copies> parts, Function<List<@Nullable Object>, Object> whole) {
        return () -> {
            List<@Nullable Object> fresh = new ArrayList<>(parts.size());
            for (int i = 0; i < parts.size(); i++) {
                fresh.add(parts.get(i).next());
            }
            return whole.apply(fresh);
        };
    }

    /** Returns the items of a collection, or the keys and values of a map in turn. */
    private static Collection<?> contents(Object container) {
        return container instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                        .toList()
                : (Collection<?>) container;
    }

    /* It grows as the decoded set did, and so has the same order. */
    private static Object filled(Set<@Nullable Object> set, List<@Nullable Object> items) {
        set.addAll(items);
        return set;
    }

    private static Object map(Class<?> type, List<@Nullable Object> pairs) {
        Map<@Nullable Object, @Nullable Object> map =
                type == HashMap.class ? new HashMap<>() : new LinkedHashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            map.put(pairs.get(i), pairs.get(i + 1));
        }
        return map;
    }

    /* Fields, because an accessor may return a frozen copy of a list that another method changes. */
    private static Layout layout(Class<?> type) {
        try {
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                fields.add(field);
            }
            Constructor<?> canonical =
                    type.getDeclaredConstructor(
                            fields.stream().map(Field::getType).toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return new Layout(fields, canonical);
        } catch (ReflectiveOperationException e) {
            throw new Uncopyable();
        }
    }

    private static List<@Nullable Object> components(Layout layout, Object record) {
        try {
            List<@Nullable Object> all = new ArrayList<>();
            for (Field field : layout.fields) {
                all.add(field.get(record));
            }
            return all;
        } catch (IllegalAccessException e) {
            throw new Uncopyable();
        }
    }

    private static Object construct(Layout layout, List<@Nullable Object> arguments) {
        try {
            return layout.constructor.newInstance(arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw new Uncopyable();
        }
    }
}
