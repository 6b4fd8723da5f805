package io.mpreg.wire.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives equal JSON values the same text, whichever language wrote them. Numbers are normalized (1,
 * 1.0 and 1e0 become {@code 1}, and zero has no sign), and fields are sorted by name.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class CanonicalJson {

    /** Numbers of more digits are written with an exponent. */
    private static final int MAX_DIGITS = 40;

    private CanonicalJson() {}

    /**
     * Returns the canonical text of a value.
     *
     * @param json the value
     * @return the same array if it is canonical already
     * @throws JsonException if it is not JSON
     */
    public static byte[] of(byte[] json) {
        return isPlain(json) ? json : Json.write(form(Json.parse(json)));
    }

    /*
     * Returns whether the value has only one possible spelling.
     */
    private static boolean isPlain(byte[] json) {
        boolean quoted = false;
        for (int i = 0; i < json.length; i++) {
            int c = json[i];
            if (c == '"') {
                quoted = !quoted;
            } else if (c == '\\') {
                return false;
            } else if (!quoted) {
                boolean digit = i > 0 && json[i - 1] >= '0' && json[i - 1] <= '9';
                boolean zero = c == '-' && i + 1 < json.length && json[i + 1] == '0';
                if (c <= ' ' || c == '{' || c == '.' || zero || (digit && (c == 'e' || c == 'E'))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static @Nullable Object form(@Nullable Object tree) {
        if (tree instanceof BigDecimal number) {
            return new RawJson(digits(number).getBytes(StandardCharsets.US_ASCII));
        }
        if (tree instanceof List<?> items) {
            List<@Nullable Object> forms = new ArrayList<>(items.size());
            items.forEach(item -> forms.add(form(item)));
            return forms;
        }
        if (tree instanceof Map<?, ?> fields) {
            Map<String, @Nullable Object> forms = new TreeMap<>();
            fields.forEach((name, value) -> forms.put(String.valueOf(name), form(value)));
            return forms;
        }
        return tree;
    }

    private static String digits(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        long whole = (long) stripped.precision() - stripped.scale();
        if (stripped.signum() == 0) {
            return "0";
        }
        if (Math.abs(whole) <= MAX_DIGITS && stripped.scale() <= MAX_DIGITS) {
            return stripped.toPlainString();
        }
        BigInteger value = stripped.unscaledValue();
        return value + "E" + -(long) stripped.scale();
    }
}
