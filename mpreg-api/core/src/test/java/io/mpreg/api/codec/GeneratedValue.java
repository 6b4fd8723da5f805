package io.mpreg.api.codec;

import io.mpreg.api.codec.mapping.GenericTypes;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A random value of one of the {@link GeneratedTypes}. Equal seeds give equal values. */
public final class GeneratedValue {

    private static final List<String> TEXTS =
            List.of(
                    "Jan",
                    "Feb",
                    "Mar",
                    "Apr",
                    "May",
                    "",
                    "a \"b\"\n",
                    "\u00e4\ud83d\ude00",
                    "17",
                    "true");

    private final Random random;
    private final Set<String> losses = new TreeSet<>();
    private final Object value;

    public GeneratedValue(Type type, long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        try {
            value = of(GenericTypes.canonical(type));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a generated type does not fit its values", e);
        }
    }

    public Object value() {
        return value;
    }

    /** Returns words of the warning for each part that JSON cannot carry. */
    public Set<String> losses() {
        return losses;
    }

    private @Nullable Object member(Type type) throws ReflectiveOperationException {
        Class<?> raw = GenericTypes.raw(type);
        boolean needed = raw.isPrimitive() || raw == Optional.class || raw == OptionalInt.class;
        return !needed && random.nextInt(5) == 0 ? null : of(type);
    }

    private Object of(Type type) throws ReflectiveOperationException {
        Class<?> raw = GenericTypes.raw(type);
        if (raw.isEnum()) {
            return pick(List.of(raw.getEnumConstants()));
        }
        if (raw.isSealed()) {
            return of(pick(List.of(raw.getPermittedSubclasses())));
        }
        if (raw.isArray()) {
            Object array = Array.newInstance(raw.getComponentType(), random.nextInt(3));
            for (int i = 0; i < Array.getLength(array); i++) {
                Array.set(array, i, member(raw.getComponentType()));
            }
            return array;
        }
        if (raw == Optional.class) {
            return Optional.ofNullable(member(GenericTypes.item(type)));
        }
        if (Collection.class.isAssignableFrom(raw)) {
            return collection(type, raw);
        }
        if (Map.class.isAssignableFrom(raw)) {
            return map(type, raw);
        }
        return GenericTypes.isJdk(raw) ? scalar(raw) : object(type, raw);
    }

    private Object scalar(Class<?> type) {
        long number = random.nextLong() >> random.nextInt(64);
        return switch (type.getSimpleName()) {
            case "String" -> pick(TEXTS);
            case "int", "Integer" -> (Object) (int) number;
            case "long", "Long" -> (Object) number;
            case "byte" -> (Object) (byte) number;
            case "char" -> (Object) "aZ\u20ac".charAt(random.nextInt(3));
            case "double", "Double" -> (Object) (number % 9 == 0 ? Double.NaN : number / 1000.0);
            case "boolean", "Boolean" -> (Object) (number > 0);
            case "BigDecimal" -> BigDecimal.valueOf(number, random.nextInt(4));
            case "LocalDate" -> LocalDate.ofEpochDay(random.nextInt(30_000));
            case "Instant" -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(3) * 1_001L);
            case "Duration" -> Duration.ofNanos(number);
            case "UUID" -> new UUID(number, number);
            case "Currency" -> Currency.getInstance(pick(List.of("EUR", "CHF")));
            case "OptionalInt" -> number > 0 ? OptionalInt.of((int) number) : OptionalInt.empty();
            default -> untyped();
        };
    }

    private Object untyped() {
        Map<String, Object> map = new LinkedHashMap<>();
        TEXTS.subList(0, 4).forEach(text -> map.put(text, new ArrayList<>(List.of(text, true))));
        return pick(List.of(map, pick(TEXTS), new BigDecimal("1.50")));
    }

    @SuppressWarnings("unchecked") // the class is a collection
    private Object collection(Type type, Class<?> raw) throws ReflectiveOperationException {
        Collection<@Nullable Object> items;
        if (raw == SortedSet.class) {
            items = new TreeSet<>(order());
        } else if (GenericTypes.isJdk(raw)) {
            items = Set.class.isAssignableFrom(raw) ? new LinkedHashSet<>() : new ArrayList<>();
        } else {
            items = (Collection<@Nullable Object>) container(raw);
        }
        for (int i = random.nextInt(5); i > 0; i--) {
            Type item = GenericTypes.item(type);
            items.add(items instanceof Set ? of(item) : member(item));
        }
        return items;
    }

    @SuppressWarnings("unchecked") // the class is a map
    private Object map(Type type, Class<?> raw) throws ReflectiveOperationException {
        Map<@Nullable Object, @Nullable Object> map;
        if (SortedMap.class.isAssignableFrom(raw)) {
            map = new TreeMap<>(order());
        } else if (GenericTypes.isJdk(raw)) {
            map = new LinkedHashMap<>();
            if (GenericTypes.key(type) == String.class && random.nextInt(40) == 0) {
                losses.add("has a null key");
                map.put(null, of(GenericTypes.value(type)));
            }
        } else {
            map = (Map<@Nullable Object, @Nullable Object>) container(raw);
        }
        for (int i = random.nextInt(5); i > 0; i--) {
            map.put(of(GenericTypes.key(type)), member(GenericTypes.value(type)));
        }
        return map;
    }

    private @Nullable Comparator<Object> order() {
        if (random.nextInt(4) > 0) {
            return null;
        }
        losses.add("without its comparator");
        return Comparator.comparing(Object::toString).reversed();
    }

    private Object container(Class<?> type) throws ReflectiveOperationException {
        Object made = type.getConstructor().newInstance();
        for (Field total : type.getFields()) {
            total.set(made, 1L + random.nextInt(9));
            losses.add(type.getName() + " is written as its items, without total");
        }
        return made;
    }

    private Object object(Type type, Class<?> raw) throws ReflectiveOperationException {
        Constructor<?> constructor = raw.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        List<@Nullable Object> arguments = new ArrayList<>();
        for (Field field : fields(raw)) {
            Type declared =
                    GenericTypes.resolve(GenericTypes.canonical(field.getGenericType()), type);
            arguments.add(field.getName().equals("items") ? of(declared) : member(declared));
        }
        if (constructor.getParameterCount() > 0) {
            return constructor.newInstance(arguments.toArray());
        }
        Object made = constructor.newInstance();
        for (Field field : fields(raw)) {
            field.set(made, arguments.remove(0));
        }
        return made;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static List<Field> fields(Class<?> type) {
        List<Field> fields =
                Arrays.stream(type.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .toList();
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }

    /** Returns a text with all that a program can see of a value: classes, fields and order. */
    public static String describe(@Nullable Object value) {
        if (value == null) {
            return "null";
        }
        Class<?> type = value.getClass();
        String own =
                GenericTypes.isJdk(type) || type.isArray() || value instanceof Enum
                        ? ""
                        : type.getSimpleName()
                                + all(
                                        fields(type).stream()
                                                .map(field -> read(field, value))
                                                .toList());
        if (value instanceof Collection<?> items) {
            return own + (value instanceof Set ? "set" : "list") + all(items);
        }
        if (value instanceof Map<?, ?> map) {
            return own + "map" + all(map.keySet()) + all(map.values());
        }
        if (value instanceof Optional<?> held) {
            return "optional " + describe(held.orElse(null));
        }
        if (type.isArray()) {
            return "array"
                    + all(
                            IntStream.range(0, Array.getLength(value))
                                    .mapToObj(i -> Array.get(value, i))
                                    .toList());
        }
        return own.isEmpty() ? type.getSimpleName() + " " + value : own;
    }

    private static String all(Collection<?> values) {
        return values.stream()
                .map(GeneratedValue::describe)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Empties every collection and map in a value, as a caller may do with its own result. */
    public static void spoil(@Nullable Object value) {
        if (value instanceof Collection<?> items) {
            items.clear();
        } else if (value instanceof Map<?, ?> map) {
            map.clear();
        } else if (value instanceof Optional<?> held) {
            spoil(held.orElse(null));
        } else if (value != null
                && !GenericTypes.isJdk(value.getClass())
                && !(value instanceof Enum)) {
            fields(value.getClass()).forEach(field -> spoil(read(field, value)));
        }
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("a generated type does not fit its values", e);
        }
    }
}
