package io.mpreg.jms.message;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.MessageFormatException;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The types of the items of a map or stream, each with its letter and its JSON.
 *
 * <p>Bytes are a string of Base64. A number that JSON lacks is a string: {@code NaN}, the
 * infinities and {@code -0.0}.
 */
enum ItemType {
    BOOLEAN('Z', Boolean.class, ItemType::truth),
    BYTE('B', Byte.class, Byte::valueOf),
    SHORT('S', Short.class, Short::valueOf),
    CHAR('C', Character.class, ItemType::character),
    INT('I', Integer.class, Integer::valueOf),
    LONG('J', Long.class, Long::valueOf),
    FLOAT('F', Float.class, Float::valueOf),
    DOUBLE('D', Double.class, Double::valueOf),
    STRING('T', String.class, text -> text),
    BYTES('A', byte[].class, text -> Base64.getDecoder().decode(text));

    private static final ItemType[] ALL = values();

    private final char letter;
    private final Class<?> type;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<String, Object> parser;

    ItemType(char letter, Class<?> type, Function<String, Object> parser) {
        this.letter = letter;
        this.type = type;
        this.parser = parser;
    }

    /** Returns the type of a value; null counts as a string. */
    static ItemType of(@Nullable Object value) throws MessageFormatException {
        if (value == null) {
            return STRING;
        }
        for (ItemType item : ALL) {
            if (item.type == value.getClass()) {
                return item;
            }
        }
        throw JmsErrors.messageFormat(
                "a message cannot hold a "
                        + value.getClass().getName()
                        + " here; use a boxed primitive, a String or a byte[]");
    }

    /** Returns the item to keep for a value, which must be of one of these types. */
    static @Nullable Object checked(@Nullable Object value) throws MessageFormatException {
        return of(value) == BYTES ? Conversions.detached(value) : value;
    }

    char letter() {
        return letter;
    }

    static @Nullable Object toJson(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (value instanceof Number number
                && (!Double.isFinite(number.doubleValue())
                        || Double.compare(number.doubleValue(), -0.0) == 0)) {
            return value.toString();
        }
        return value;
    }

    /**
     * Reads an item.
     *
     * @throws IllegalArgumentException if the letter is unknown, or the JSON does not fit it
     */
    static @Nullable Object fromJson(char letter, @Nullable Object json) {
        if (json == null) {
            return null;
        }
        if (json instanceof String || json instanceof Number || json instanceof Boolean) {
            for (ItemType item : ALL) {
                if (item.letter == letter) {
                    return item.parser.apply(json.toString());
                }
            }
        }
        throw new IllegalArgumentException("an item is not of the type " + letter);
    }

    private static Object truth(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("an item is no boolean");
        }
        return Boolean.valueOf(text);
    }

    private static Object character(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException("an item is no char");
        }
        return text.charAt(0);
    }
}
