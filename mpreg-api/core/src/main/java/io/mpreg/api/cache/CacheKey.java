package io.mpreg.api.cache;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds cache keys from values, one segment per value. Letters, digits and {@code _ - : / @ + =}
 * are kept, and all other characters are percent-escaped. An empty string becomes {@code %} and
 * null becomes {@code %null}. The numbers {@code 1}, {@code 1.0} and {@code 1e0} give the same
 * segment. Records, lists and maps of JDK values are written as JSON with fields sorted by name. A
 * key longer than 512 characters is replaced by its digest.
 *
 * <pre>{@code
 * CacheKey.of("eu", 17)        // eu.17
 * CacheKey.of("a.b")           // a%2Eb
 * }</pre>
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.1
 */
public final class CacheKey {

    private static final int MAX_LENGTH = 512;
    private static final String PLAIN = "_-:/@+=";

    private CacheKey() {}

    /** Returns the key of these values, one segment each. */
    public static String of(@Nullable Object... parts) {
        StringBuilder key = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            key.append(i == 0 ? "" : ".").append(segment(parts[i]));
        }
        return bounded(key.toString());
    }

    /**
     * Converts a value to one segment.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#CONVERSION} if it is
     *     neither a JDK value nor a record
     */
    public static String segment(@Nullable Object value) {
        Object held = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        return held == null ? "%null" : escaped(text(held));
    }

    /** Converts a value to the unescaped text used in tags. */
    public static String text(@Nullable Object value) {
        return value == null
                ? "null"
                : value instanceof CharSequence
                                || value instanceof Character
                                || value instanceof Long
                                || value instanceof Integer
                        ? value.toString()
                        : unquoted(canonical(Codecs.keys().encode(value)));
    }

    private static String canonical(Payload value) {
        return new String(CanonicalJson.of(value.bytes()), StandardCharsets.UTF_8);
    }

    private static String unquoted(String json) {
        return json.length() > 1 && json.charAt(0) == '"' && json.indexOf('\\') < 0
                ? json.substring(1, json.length() - 1)
                : json;
    }

    /** Returns the key itself, or a digest of it if it is too long. */
    public static String bounded(String key) {
        if (key.length() <= MAX_LENGTH) {
            return key;
        }
        return "%sha256-" + Sha256.hex(key.getBytes(StandardCharsets.UTF_8));
    }

    private static String escaped(String text) {
        if (text.isEmpty()) {
            return "%";
        }
        if (isPlain(text)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.length() + 8);
        text.codePoints()
                .forEach(
                        c -> {
                            if (isPlain(c)) {
                                escaped.appendCodePoint(c);
                            } else {
                                for (byte b :
                                        Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
                                    escaped.append('%')
                                            .append(HexFormat.of().withUpperCase().toHexDigits(b));
                                }
                            }
                        });
        return escaped.toString();
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isPlain(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlain(int character) {
        return Character.isLetterOrDigit(character) || PLAIN.indexOf(character) >= 0;
    }
}
