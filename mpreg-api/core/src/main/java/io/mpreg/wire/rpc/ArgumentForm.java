package io.mpreg.wire.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.mapping.ContainerMembers;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.Literal;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The wire form of call arguments, with references at any depth. */
final class ArgumentForm {

    private static final String LITERAL = "$lit";

    private final ValueCodec codec;

    ArgumentForm(ValueCodec codec) {
        this.codec = codec;
    }

    List<@Nullable Object> all(Iterable<?> values) {
        List<@Nullable Object> all = new ArrayList<>();
        values.forEach(value -> all.add(one(value, 0)));
        return all;
    }

    Map<String, @Nullable Object> all(Map<String, ?> values) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        values.forEach((name, value) -> all.put(name, one(value, 0)));
        return all;
    }

    /** Returns whether any value contains a reference, at any depth. */
    static boolean refer(Iterable<?> values) {
        for (Object value : values) {
            if (refers(value, 0)) {
                return true;
            }
        }
        return false;
    }

    private static boolean refers(@Nullable Object value, int depth) {
        if (value instanceof Ref || value instanceof Literal || depth > Json.MAX_DEPTH) {
            return true;
        }
        if (value instanceof Map<?, ?> map) {
            for (Object item : map.values()) {
                if (refers(item, depth + 1)) {
                    return true;
                }
            }
            return false;
        }
        Iterable<?> items =
                value instanceof Iterable<?> iterable && !(value instanceof Path)
                        ? iterable
                        : value instanceof Object[] array ? Arrays.asList(array) : List.of();
        for (Object item : items) {
            if (refers(item, depth + 1)) {
                return true;
            }
        }
        return false;
    }

    /** Encodes positional arguments that contain no references. */
    List<Payload> values(List<?> values) {
        List<Payload> payloads = new ArrayList<>(values.size());
        for (Object value : values) {
            payloads.add(value(value));
        }
        return payloads;
    }

    /** Encodes named arguments that contain no references. */
    Map<String, Payload> values(Map<String, ?> values) {
        if (values.isEmpty()) {
            return Map.of();
        }
        Map<String, Payload> payloads = new LinkedHashMap<>();
        values.forEach((name, value) -> payloads.put(name, value(value)));
        return payloads;
    }

    private Payload value(@Nullable Object value) {
        if (value instanceof Payload payload) {
            return payload;
        }
        if (value instanceof Value carried) {
            return carried.payload();
        }
        if (value == null || value instanceof String || value instanceof Boolean) {
            return Payload.json(Json.write(value));
        }
        boolean compound = isObject(value) || isList(value) || value instanceof Object[];
        return compound ? Payload.json(Json.write(tree(value))) : codec.encode(value);
    }

    /*
     * The value contains no references, so it needs no quoting.
     */
    private @Nullable Object tree(@Nullable Object value) {
        if (value instanceof Map<?, ?> map && isObject(map)) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>();
            map.forEach((name, item) -> object.put((String) name, tree(item)));
            return object;
        }
        if (value instanceof Iterable<?> items && isList(items)) {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(tree(item)));
            return list;
        }
        if (value instanceof Object[] items) {
            return tree(Arrays.asList(items));
        }
        return value == null || value instanceof String || value instanceof Boolean
                ? value
                : Payloads.toFrame(value(value));
    }

    private @Nullable Object one(@Nullable Object value, int depth) {
        if (depth > Json.MAX_DEPTH) {
            throw MpregRequestException.field("args", "nested deeper than " + Json.MAX_DEPTH);
        }
        if (value == null || value instanceof String || value instanceof Boolean) {
            return value;
        }
        if (value instanceof Literal literal) {
            return ready(literal.encode(codec));
        }
        if (value instanceof Ref ref) {
            return RefForm.of(ref);
        }
        if (value instanceof Payload payload) {
            return ready(payload);
        }
        if (value instanceof Value carried) {
            return ready(carried.payload());
        }
        if (value instanceof Map<?, ?> map && isObject(map)) {
            return object(map, depth);
        }
        if (value instanceof Iterable<?> items && isList(items)) {
            return list(items, depth);
        }
        if (value instanceof Object[] items) {
            return list(Arrays.asList(items), depth);
        }
        return Payloads.toFrame(codec.encode(value));
    }

    /* A path iterates over paths without end. */
    private boolean isList(Object value) {
        return value instanceof Iterable && !(value instanceof Path) && goesAsItems(value);
    }

    private boolean isObject(@Nullable Object value) {
        return value instanceof Map<?, ?> map
                && map.keySet().stream().allMatch(String.class::isInstance)
                && goesAsItems(map);
    }

    /* With strict checks, a container that has further members is left to the codec. */
    private boolean goesAsItems(Object container) {
        Class<?> type = container.getClass();
        if (ContainerMembers.of(type).isEmpty()) {
            return true;
        }
        if (codec.edition().has(EditionOption.STRICT_CHECKS)) {
            return false;
        }
        ContainerMembers.lossAsItems(type).ifPresent(loss -> Advice.warn("in a call, " + loss));
        return true;
    }

    private List<@Nullable Object> list(Iterable<?> items, int depth) {
        List<@Nullable Object> list = new ArrayList<>();
        items.forEach(item -> list.add(one(item, depth + 1)));
        return list;
    }

    private Object object(Map<?, ?> map, int depth) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        map.forEach((name, item) -> object.put((String) name, one(item, depth + 1)));
        boolean needsQuoting =
                map.containsKey(RefForm.EVENT)
                        || map.containsKey(RefForm.SIGNAL)
                        || (map.size() == 1
                                && (map.containsKey(RefForm.REF) || map.containsKey(LITERAL)));
        return needsQuoting ? Map.of(LITERAL, Payloads.toFrame(codec.encode(map))) : object;
    }

    /** Encodes a payload, and quotes it if its text could be read as a reference. */
    private static Object ready(Payload payload) {
        Object frame = Payloads.toFrame(payload);
        boolean needsQuoting = payload.isJson() && Payloads.mayHaveSpecialField(payload.bytes());
        return needsQuoting ? Map.of(LITERAL, frame) : frame;
    }
}
