package io.mpreg.wire.json;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON (RFC 8259) as a tree of JDK values: {@code Map<String, Object>} in the
 * order of the text, {@code List<Object>}, {@code String}, {@code Boolean}, {@code Long} for whole
 * numbers that fit, {@code BigDecimal} for all others, and null.
 *
 * <p>Writing takes these, every other {@code Number}, {@link RawJson}, enums by name, and anything
 * else by {@code toString}. Equal floating numbers have one text, the shortest one, and zero has no
 * sign.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Json {

    /** The nesting limit of arrays and objects in a value. */
    public static final int MAX_DEPTH = 64;

    /** The length limit of a number, in characters. */
    public static final int MAX_DIGITS = 2_500;

    /** The limit of an exponent's magnitude. */
    public static final int MAX_EXPONENT = 9_999;

    /** The levels of nesting that a message may add around a value. */
    private static final int ENVELOPE_DEPTH = 32;

    private Json() {}

    /**
     * Reads one value that fills the whole text.
     *
     * @throws JsonException if the text is anything else
     */
    public static @Nullable Object parse(byte[] utf8) {
        return new JsonReader(utf8, MAX_DEPTH).document(RawPaths.NONE);
    }

    /**
     * Reads a message or an array of messages. The values inside may use the full nesting limit.
     *
     * @throws JsonException if the text is anything else
     */
    public static @Nullable Object message(byte[] utf8) {
        return message(utf8, RawPaths.NONE);
    }

    /**
     * Reads a message or an array of messages, and keeps some values as {@link RawJson}.
     *
     * @throws JsonException if the text is anything else
     */
    public static @Nullable Object message(byte[] utf8, RawPaths raw) {
        return new JsonReader(utf8, MAX_DEPTH + ENVELOPE_DEPTH).document(raw);
    }

    /**
     * Reads a request or an array of requests, and keeps some values as {@link RawJson}. These
     * values are validated and may use the full nesting limit. All other strings must be whole
     * characters.
     *
     * @throws JsonException if the text is not JSON
     */
    public static @Nullable Object parse(byte[] utf8, RawPaths raw) {
        return new JsonReader(utf8, MAX_DEPTH, true).document(raw);
    }

    /**
     * Checks that a text is one value, without building a tree.
     *
     * @throws JsonException if it is not
     */
    public static void check(byte[] utf8) {
        new JsonScanner(utf8, MAX_DEPTH).check();
    }

    /**
     * Returns the UTF-8 of a string that needs no escapes in JSON.
     *
     * @return null if a quick check cannot rule out escapes
     */
    public static byte @Nullable [] plain(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        // A question mark may stand for a lone surrogate, which JSON has to escape.
        return utf8.length == text.length() && PlainText.isAll(utf8) ? utf8 : null;
    }

    /**
     * Returns the items of an array, each as text.
     *
     * @throws JsonException if the value is anything else
     */
    public static List<RawJson> items(RawJson array) {
        return new JsonReader(array.utf8(), MAX_DEPTH).items();
    }

    /**
     * Returns the fields of an object, each as text, in their order.
     *
     * @throws JsonException if the value is anything else
     */
    public static Map<String, RawJson> fields(RawJson object) {
        return new JsonReader(object.utf8(), MAX_DEPTH).fields();
    }

    /**
     * Checks that a text is one value of a shape, and returns its tokens.
     *
     * @throws JsonException naming the part that does not fit
     */
    public static JsonTokens fitted(byte[] utf8, JsonShape shape) {
        return new ShapeFitter(utf8).of(shape);
    }

    /** Writes a value as UTF-8. */
    public static byte[] write(@Nullable Object value) {
        JsonWriter writer = new JsonWriter();
        writer.value(value);
        return writer.toBytes();
    }
}
