package io.mpreg.wire.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON scalars to Java numbers, booleans and characters. A value that is out of range, or
 * has a fraction where the type allows none, is refused; {@code 3.0} is an {@code int}. Floating
 * types round to the nearest value. Numbers and booleans may be quoted.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Scalars {

    private static final int QUOTED = 60;

    private static final Map<Class<?>, Class<?>> PRIMITIVES =
            Map.of(
                    Byte.class, byte.class,
                    Short.class, short.class,
                    Integer.class, int.class,
                    Long.class, long.class,
                    Float.class, float.class,
                    Double.class, double.class,
                    Boolean.class, boolean.class,
                    Character.class, char.class);

    private static final Map<Class<?>, Function<BigDecimal, Object>> NUMBERS =
            Map.of(
                    byte.class, BigDecimal::byteValueExact,
                    short.class, BigDecimal::shortValueExact,
                    int.class, BigDecimal::intValueExact,
                    long.class, BigDecimal::longValueExact,
                    float.class, Scalars::toFloat,
                    double.class, Scalars::toDouble,
                    BigDecimal.class, number -> number,
                    BigInteger.class, BigDecimal::toBigIntegerExact);

    /** Floating values that JSON lacks and programs exchange as strings. */
    private static final Set<String> NON_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private Scalars() {}

    /** Returns whether this class supports a type. */
    public static boolean has(Class<?> type) {
        return PRIMITIVES.containsKey(type)
                || NUMBERS.containsKey(type)
                || type == boolean.class
                || type == char.class;
    }

    /** Returns the default for an absent field of a type, or null if the type has none. */
    public static @Nullable Object absent(Class<?> type) {
        if (!type.isPrimitive()) {
            return null;
        }
        return type == boolean.class ? false : type == char.class ? '\0' : of(0L, type);
    }

    /**
     * Converts a scalar of a JSON tree.
     *
     * @param type a type that {@link #has} accepts
     * @throws JsonException if the scalar does not fit the type
     */
    public static Object of(Object scalar, Class<?> type) {
        Class<?> wanted = PRIMITIVES.getOrDefault(type, type);
        if (scalar instanceof Long number && wanted == long.class) {
            return number;
        }
        Function<BigDecimal, Object> number = NUMBERS.get(wanted);
        if (number != null) {
            return number(scalar, wanted, number);
        }
        if (wanted == boolean.class) {
            if (scalar instanceof Boolean) {
                return scalar;
            }
            if (scalar instanceof String text
                    && (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))) {
                return Boolean.valueOf(text);
            }
        } else if (scalar instanceof String text && text.length() == 1) {
            return text.charAt(0);
        }
        throw wrong(scalar, wanted, "");
    }

    private static Object number(
            Object scalar, Class<?> type, Function<BigDecimal, Object> conversion) {
        BigDecimal decimal;
        if (scalar instanceof BigDecimal given) {
            decimal = given;
        } else if (scalar instanceof Long given) {
            decimal = BigDecimal.valueOf(given);
        } else if (scalar instanceof String text) {
            if (NON_FINITE.contains(text) && (type == double.class || type == float.class)) {
                return type == double.class ? (Object) Double.valueOf(text) : Float.valueOf(text);
            }
            decimal = decimal(text, type);
        } else {
            throw wrong(scalar, type, "");
        }
        try {
            return conversion.apply(decimal);
        } catch (ArithmeticException e) {
            boolean fraction = decimal.stripTrailingZeros().scale() > 0;
            throw wrong(scalar, type, fraction ? ", it has a fraction" : ", it is out of range");
        }
    }

    /*
     * The length limit applies to quoted numbers too.
     */
    private static BigDecimal decimal(String text, Class<?> type) {
        if (text.length() <= Json.MAX_DIGITS) {
            try {
                BigDecimal decimal = new BigDecimal(text);
                if (Math.abs((long) decimal.scale()) <= Json.MAX_EXPONENT + Json.MAX_DIGITS) {
                    return decimal;
                }
            } catch (NumberFormatException e) {
                throw wrong(text, type, "");
            }
        }
        throw wrong(text, type, ", it is too long");
    }

    private static Object toFloat(BigDecimal number) {
        float value = number.floatValue();
        if (Float.isInfinite(value)) {
            throw new ArithmeticException();
        }
        return value;
    }

    private static Object toDouble(BigDecimal number) {
        double value = number.doubleValue();
        if (Double.isInfinite(value)) {
            throw new ArithmeticException();
        }
        return value;
    }

    private static JsonException wrong(Object scalar, Class<?> type, String why) {
        String text = scalar instanceof String ? "'" + scalar + "'" : scalar.toString();
        return new JsonException(
                (text.length() > QUOTED ? text.substring(0, QUOTED) + "..." : text)
                        + " is not a valid "
                        + type.getSimpleName()
                        + why);
    }
}
