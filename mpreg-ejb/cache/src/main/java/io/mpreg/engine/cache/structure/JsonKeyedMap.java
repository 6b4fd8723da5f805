package io.mpreg.engine.cache.structure;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A hash map whose keys are JSON values, compared by {@link JsonTrees#same}. Not thread-safe. */
final class JsonKeyedMap<V> {

    private static final Object NULL = new Object();

    private final Map<Object, V> byForm = new LinkedHashMap<>();

    @Nullable V get(@Nullable Object value) {
        return byForm.get(canonical(value));
    }

    /** Adds a mapping at the end or replaces one in place; returns the previous value. */
    @Nullable V put(@Nullable Object value, V mapped) {
        return byForm.put(canonical(value), mapped);
    }

    @Nullable V remove(@Nullable Object value) {
        return byForm.remove(canonical(value));
    }

    void clear() {
        byForm.clear();
    }

    int size() {
        return byForm.size();
    }

    /** Returns the values in insertion order. */
    Iterable<V> all() {
        return byForm.values();
    }

    /** Returns a form whose {@code equals} matches JSON equality. */
    private static Object canonical(@Nullable Object value) {
        if (value == null) {
            return NULL;
        }
        if (value instanceof Number number && !(value instanceof Long)) {
            return number(JsonTrees.decimal(number));
        }
        if (value instanceof List<?> list) {
            List<Object> forms = new ArrayList<>(list.size());
            list.forEach(item -> forms.add(canonical(item)));
            return forms;
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> forms = new HashMap<>();
            map.forEach((field, item) -> forms.put(field, canonical(item)));
            return forms;
        }
        return value;
    }

    private static Object number(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        // Whole numbers may equal a Long.
        if (stripped.scale() > 0 || (long) stripped.precision() - stripped.scale() > 19) {
            return stripped;
        }
        BigInteger whole = stripped.toBigInteger();
        return whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : stripped;
    }
}
