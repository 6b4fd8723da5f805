package io.mpreg.api.cdi.expression;

import io.mpreg.wire.json.Utf8;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the properties of arguments that a key does not show: their classes, and the place
 * where each text or number ends. It is the same in every JVM, and for equal numbers of any class.
 */
public final class ArgumentHash {

    private static final long MIX = 0x9E3779B97F4A7C15L;

    private ArgumentHash() {}

    /**
     * Adds a value whose end the key shows. Of a text or number only the kind counts, so most
     * methods have one hash for all calls.
     */
    public static long addDelimited(long seed, @Nullable Object value) {
        if (value instanceof String text && !Utf8.hasLoneSurrogate(text)) {
            return add(seed, "t");
        }
        return value instanceof Number ? add(seed, 1) : add(seed, value);
    }

    /** Adds a value that has been converted to a key, and so has no cycle. */
    public static long add(long seed, @Nullable Object value) {
        long hash = (Long.rotateLeft(seed, 29) + 1) * MIX;
        if (value == null) {
            return hash;
        }
        if (value instanceof CharSequence text) {
            for (int i = 0; i < text.length(); i++) {
                hash = (hash + text.charAt(i)) * MIX;
            }
            return hash;
        }
        if (value instanceof Number number) {
            return hash + Double.doubleToLongBits(number.doubleValue());
        }
        if (value instanceof Enum<?> constant) {
            return add(add(hash, constant.getDeclaringClass().getName()), constant.name());
        }
        if (value instanceof Optional<?> optional) {
            return add(seed, optional.orElse(null));
        }
        if (value instanceof Object[] items) {
            return add(seed, Arrays.asList(items));
        }
        if (value instanceof Collection<?> items) {
            for (Object item : items) {
                hash = add(hash, item);
            }
            return hash;
        }
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += member(entry.getKey(), entry.getValue());
            }
            return hash;
        }
        return add(hash, value.getClass().getName())
                + (value instanceof Record ? components(value) : 0);
    }

    /* Members are summed, because their order does not count. The shifts keep swapped values apart. */
    private static long member(@Nullable Object name, @Nullable Object value) {
        long hash = add(add(0, name), value) * MIX;
        hash = (hash ^ (hash >>> 32)) * MIX;
        return hash ^ (hash >>> 32);
    }

    private static long components(Object record) {
        long sum = 0;
        for (Field field : record.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                try {
                    sum += member(field.getName(), field.get(record));
                } catch (IllegalAccessException e) {
                    throw new LinkageError(field + " was made accessible", e);
                }
            }
        }
        return sum;
    }
}
