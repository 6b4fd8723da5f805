package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Conversion, equality and arithmetic for JSON trees. */
public final class JsonTrees {

    /** The limit of digits on either side of the decimal point in arithmetic. */
    private static final int MAX_DIGITS = 1000;

    private JsonTrees() {}

    /** Parses a payload. Other content than JSON becomes an object with the bytes in Base64. */
    public static @Nullable Object tree(Payload payload) {
        if (!payload.isJson()) {
            return Map.of(
                    "$bytes",
                    Base64.getEncoder().encodeToString(payload.bytes()),
                    "contentType",
                    payload.contentType());
        }
        try {
            return Json.parse(payload.bytes());
        } catch (JsonException e) {
            throw MpregRequestException.field("value", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the payload of a tree.
     *
     * @throws MpregRequestException if it is nested too deeply to be read again
     */
    public static Payload payload(@Nullable Object tree) {
        if (!fits(tree, Json.MAX_DEPTH)) {
            throw MpregRequestException.field(
                    "value", "the entry would be nested deeper than " + Json.MAX_DEPTH);
        }
        return Payload.json(Json.write(tree));
    }

    /** Returns the bytes that a value adds to an array. */
    static int sizeOf(@Nullable Object tree) {
        return Json.write(tree).length + 1;
    }

    /** Returns whether two payloads are equal: JSON by value, other content by bytes. */
    static boolean same(Payload a, Payload b) {
        return a.equals(b) || (a.isJson() && b.isJson() && same(tree(a), tree(b)));
    }

    /** Returns whether two trees are equal. 1 equals 1.0, and field order does not matter. */
    public static boolean same(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Number x && b instanceof Number y) {
            return compare(x, y) == 0;
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            return sameItems(x, y);
        }
        if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y) {
            return sameFields(x, y);
        }
        return Objects.equals(a, b);
    }

    public static int compare(Number a, Number b) {
        return a instanceof Long x && b instanceof Long y
                ? Long.compare(x, y)
                : decimal(a).compareTo(decimal(b));
    }

    /** Returns the sum, as a Long if possible, or empty if it is out of range. */
    static Optional<Number> sum(Number a, Number b) {
        if (a instanceof Long x && b instanceof Long y) {
            long sum = x + y;
            if (((x ^ sum) & (y ^ sum)) >= 0) {
                return Optional.of(sum);
            }
        }
        BigDecimal x = decimal(a);
        BigDecimal y = decimal(b);
        if (tooLong(x) || tooLong(y)) {
            return Optional.empty();
        }
        return Optional.of(whole(x.add(y)));
    }

    static Number negated(Number number) {
        return number instanceof Long x && x != Long.MIN_VALUE
                ? (Number) (-x)
                : decimal(number).negate();
    }

    private static Number whole(BigDecimal sum) {
        try {
            return sum.longValueExact();
        } catch (ArithmeticException fractionOrTooLarge) {
            return sum;
        }
    }

    private static boolean tooLong(BigDecimal number) {
        return number.precision() > MAX_DIGITS
                || Math.abs((long) number.precision() - number.scale()) > MAX_DIGITS
                || Math.abs((long) number.scale()) > MAX_DIGITS;
    }

    static BigDecimal decimal(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof BigInteger whole
                ? new BigDecimal(whole)
                : BigDecimal.valueOf(number.longValue());
    }

    static boolean fits(@Nullable Object tree, int levels) {
        Collection<?> inner =
                tree instanceof Map<?, ?> map
                        ? map.values()
                        : tree instanceof List<?> list ? list : null;
        if (inner == null) {
            return true;
        }
        if (levels == 0) {
            return false;
        }
        for (Object item : inner) {
            if (!fits(item, levels - 1)) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameItems(List<?> a, List<?> b) {
        if (a.size() != b.size()) {
            return false;
        }
        Iterator<?> others = b.iterator();
        for (Object item : a) {
            if (!same(item, others.next())) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameFields(Map<?, ?> a, Map<?, ?> b) {
        if (a.size() != b.size()) {
            return false;
        }
        for (Map.Entry<?, ?> field : a.entrySet()) {
            if (!b.containsKey(field.getKey()) || !same(field.getValue(), b.get(field.getKey()))) {
                return false;
            }
        }
        return true;
    }
}
