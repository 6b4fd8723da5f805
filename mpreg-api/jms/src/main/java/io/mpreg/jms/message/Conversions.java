package io.mpreg.jms.message;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.MessageFormatException;
import org.jspecify.annotations.Nullable;

/**
 * The specification's table of the types that a value can be read as, for properties and for the
 * items of maps and streams.
 *
 * <p>Null is read as the type's {@code valueOf(String)} reads it, so a number throws that method's
 * unchecked exception.
 */
final class Conversions {

    private Conversions() {}

    static boolean toBoolean(@Nullable Object value) throws MessageFormatException {
        return value instanceof Boolean given
                ? given
                : Boolean.parseBoolean(text(value, "boolean"));
    }

    static byte toByte(@Nullable Object value) throws MessageFormatException {
        return value instanceof Byte given ? given : Byte.parseByte(whole(value, "byte"));
    }

    static short toShort(@Nullable Object value) throws MessageFormatException {
        return value instanceof Number given && (given instanceof Short || given instanceof Byte)
                ? given.shortValue()
                : Short.parseShort(whole(value, "short"));
    }

    static int toInt(@Nullable Object value) throws MessageFormatException {
        return value instanceof Number given && fitsInt(given)
                ? given.intValue()
                : Integer.parseInt(whole(value, "int"));
    }

    static long toLong(@Nullable Object value) throws MessageFormatException {
        return value instanceof Number given && (given instanceof Long || fitsInt(given))
                ? given.longValue()
                : Long.parseLong(whole(value, "long"));
    }

    static float toFloat(@Nullable Object value) throws MessageFormatException {
        return value instanceof Float given ? given : Float.parseFloat(fraction(value, "float"));
    }

    static double toDouble(@Nullable Object value) throws MessageFormatException {
        return value instanceof Number given && (given instanceof Double || given instanceof Float)
                ? given.doubleValue()
                : Double.parseDouble(fraction(value, "double"));
    }

    static char toChar(@Nullable Object value) throws MessageFormatException {
        if (value == null) {
            throw new NullPointerException(absent("char"));
        }
        if (value instanceof Character given) {
            return given;
        }
        throw refusal(value, "char");
    }

    static @Nullable String toText(@Nullable Object value) throws MessageFormatException {
        if (value instanceof byte[]) {
            throw refusal(value, "String");
        }
        return value == null ? null : value.toString();
    }

    /** Returns the array itself, not a copy. */
    static byte @Nullable [] toBytes(@Nullable Object value) throws MessageFormatException {
        if (value == null) {
            return null;
        }
        if (value instanceof byte[] given) {
            return given;
        }
        throw refusal(value, "byte[]");
    }

    /** Returns a value that shares nothing mutable with the given one. */
    static @Nullable Object detached(@Nullable Object value) {
        return value instanceof byte[] bytes ? bytes.clone() : value;
    }

    private static boolean fitsInt(Number value) {
        return value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    private static String whole(@Nullable Object value, String type) throws MessageFormatException {
        String text = text(value, type);
        if (text == null) {
            throw new NumberFormatException(absent(type));
        }
        return text;
    }

    private static String fraction(@Nullable Object value, String type)
            throws MessageFormatException {
        String text = text(value, type);
        if (text == null) {
            throw new NullPointerException(absent(type));
        }
        return text;
    }

    private static @Nullable String text(@Nullable Object value, String type)
            throws MessageFormatException {
        if (value != null && !(value instanceof String)) {
            throw refusal(value, type);
        }
        return toText(value);
    }

    private static String absent(String type) {
        return "the value is absent or null, which is no " + type;
    }

    private static MessageFormatException refusal(Object value, String type) {
        return JmsErrors.messageFormat(
                "a value of the type "
                        + value.getClass().getSimpleName()
                        + " cannot be read as "
                        + type
                        + "; read it as its own type, or as an object");
    }
}
