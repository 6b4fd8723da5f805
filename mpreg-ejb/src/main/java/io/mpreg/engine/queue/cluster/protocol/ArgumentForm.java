package io.mpreg.engine.queue.cluster.protocol;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of the arguments and results of rare operations. A record travels by the names of
 * its components, so another release skips those that it does not know and gets empty values for
 * those that it misses. The reader names the type; the bytes never do.
 */
public final class ArgumentForm {
    private static final Map<Class<?>, Function<String, Object>> SCALARS =
            Map.ofEntries(
                    Map.entry(String.class, text -> text),
                    Map.entry(boolean.class, Boolean::valueOf),
                    Map.entry(Boolean.class, Boolean::valueOf),
                    Map.entry(int.class, Integer::valueOf),
                    Map.entry(Integer.class, Integer::valueOf),
                    Map.entry(long.class, Long::valueOf),
                    Map.entry(Long.class, Long::valueOf),
                    Map.entry(double.class, Double::valueOf),
                    Map.entry(Duration.class, Duration::parse),
                    Map.entry(Instant.class, Instant::parse),
                    Map.entry(Ulid.class, Ulid::parse),
                    Map.entry(OptionalInt.class, text -> OptionalInt.of(Integer.parseInt(text))),
                    Map.entry(
                            OptionalDouble.class,
                            text -> OptionalDouble.of(Double.parseDouble(text))));
    private static final Map<Class<?>, Object> EMPTY =
            Map.ofEntries(
                    Map.entry(String.class, ""),
                    Map.entry(boolean.class, false),
                    Map.entry(int.class, 0),
                    Map.entry(long.class, 0L),
                    Map.entry(double.class, 0.0),
                    Map.entry(Optional.class, Optional.empty()),
                    Map.entry(OptionalInt.class, OptionalInt.empty()),
                    Map.entry(OptionalDouble.class, OptionalDouble.empty()),
                    Map.entry(List.class, List.of()),
                    Map.entry(Set.class, Set.of()),
                    Map.entry(Map.class, Map.of()));

    private ArgumentForm() {}

    public static BinaryWriter put(BinaryWriter out, Object value) {
        return out.sized(Json.write(tree(value)));
    }

    public static <T> T read(BinaryReader in, Class<T> type) {
        return type.cast(value(Json.parse(in.sized()), type));
    }

    private static @Nullable Object tree(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.isPresent() ? tree(optional.get()) : null;
        }
        if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? tree(optional.getAsInt()) : null;
        }
        if (value instanceof OptionalDouble optional) {
            return optional.isPresent() ? tree(optional.getAsDouble()) : null;
        }
        if (value instanceof Payload payload) {
            return List.of(
                    payload.contentType(), Base64.getEncoder().encodeToString(payload.bytes()));
        }
        if (value instanceof Collection<?> all) {
            return all.stream().map(ArgumentForm::tree).toList();
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, one) -> fields.put(key.toString(), tree(one)));
            return fields;
        }
        if (!value.getClass().isRecord() || SCALARS.containsKey(value.getClass())) {
            return value.toString();
        }
        try {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                fields.put(component.getName(), tree(component.getAccessor().invoke(value)));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(value.getClass() + " is not public", e);
        }
        return fields;
    }

    private static Object value(@Nullable Object tree, Type type) {
        Class<?> raw =
                (Class<?>)
                        (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (tree == null) {
            return known(EMPTY.get(raw), raw);
        }
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return container(tree, raw, arguments[arguments.length - 1]);
        }
        if (raw == Payload.class) {
            List<?> parts = (List<?>) tree;
            return new Payload(
                    (String) parts.get(0), Base64.getDecoder().decode((String) parts.get(1)));
        }
        if (raw.isEnum()) {
            return known(
                    Arrays.stream(raw.getEnumConstants())
                            .filter(one -> one.toString().equals(tree))
                            .findAny()
                            .orElse(null),
                    raw);
        }
        return tree instanceof Map<?, ?> fields
                ? record(fields, raw)
                : known(SCALARS.get(raw), raw).apply((String) tree);
    }

    private static Object container(Object tree, Class<?> raw, Type element) {
        if (raw == Optional.class) {
            return Optional.of(value(tree, element));
        }
        if (tree instanceof Map<?, ?> fields) {
            Map<Object, Object> map = new LinkedHashMap<>();
            fields.forEach((key, one) -> map.put(key, value(one, element)));
            return map;
        }
        List<Object> all = ((List<?>) tree).stream().map(one -> value(one, element)).toList();
        return raw == Set.class ? Set.copyOf(all) : all;
    }

    private static Object record(Map<?, ?> fields, Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        try {
            return type.getConstructor(
                            components.stream()
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new))
                    .newInstance(
                            components.stream()
                                    .map(
                                            one ->
                                                    value(
                                                            fields.get(one.getName()),
                                                            one.getGenericType()))
                                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " refuses its components", e);
        }
    }

    private static <T> T known(@Nullable T found, Class<?> type) {
        if (found == null) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL,
                    "the "
                            + type.getSimpleName()
                            + " of another node cannot be read; bring the nodes to one version");
        }
        return found;
    }
}
