package io.mpreg.wire.json;

import java.nio.charset.StandardCharsets;

/**
 * Strict UTF-8 (RFC 3629). The JDK silently replaces malformed input, in both directions.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Utf8 {

    private static final char REPLACEMENT = '\uFFFD';

    private Utf8() {}

    /**
     * Returns whether the JDK decoded the bytes to this string without replacing malformed input.
     */
    public static boolean isDecodedExactly(String text, byte[] bytes, int from, int length) {
        return text.indexOf(REPLACEMENT) < 0 || isValid(bytes, from, from + length);
    }

    /** Returns whether a range of an array is valid UTF-8. */
    public static boolean isValid(byte[] bytes, int from, int to) {
        int at = from;
        while (at >= 0 && at < to) {
            at = bytes[at] >= 0 ? at + 1 : next(bytes, at, to);
        }
        return at == to;
    }

    /**
     * Returns the index after the multi-byte character at the given index, or -1 if it is
     * malformed.
     */
    static int next(byte[] bytes, int at, int to) {
        int first = bytes[at] & 0xFF;
        int more = first >= 0xF0 ? 3 : first >= 0xE0 ? 2 : 1;
        if (first < 0xC2 || first > 0xF4 || to - at <= more) {
            return -1;
        }
        int second = bytes[at + 1] & 0xFF;
        // Excludes overlong forms, surrogates, and values above U+10FFFF.
        int least = first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80;
        int most = first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF;
        if (second < least || second > most) {
            return -1;
        }
        for (int i = 2; i <= more; i++) {
            if ((bytes[at + i] & 0xC0) != 0x80) {
                return -1;
            }
        }
        return at + more + 1;
    }

    /** Returns whether a string has a lone surrogate, which UTF-8 cannot encode. */
    public static boolean hasLoneSurrogate(CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (Character.isLowSurrogate(c)
                        || ++i == text.length()
                        || !Character.isLowSurrogate(text.charAt(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns whether the JDK encoded a string without replacing a lone surrogate by a question
     * mark.
     */
    public static boolean isEncodedExactly(String text, byte[] utf8) {
        return !PlainText.hasQuestionMark(utf8) || !hasLoneSurrogate(text);
    }

    /** Replaces lone surrogates by the replacement character, for display. */
    public static String replaceLoneSurrogates(String text) {
        StringBuilder whole = new StringBuilder(text.length());
        text.codePoints()
                .map(
                        c ->
                                c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE
                                        ? REPLACEMENT
                                        : c)
                .forEach(whole::appendCodePoint);
        return whole.toString();
    }

    /** Encodes a JSON text as UTF-8, escaping lone surrogates. */
    public static byte[] ofJson(String json) {
        byte[] utf8 = json.getBytes(StandardCharsets.UTF_8);
        if (isEncodedExactly(json, utf8)) {
            return utf8;
        }
        StringBuilder escaped = new StringBuilder(json.length() + 16);
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            boolean pair =
                    Character.isHighSurrogate(c)
                            && i + 1 < json.length()
                            && Character.isLowSurrogate(json.charAt(i + 1));
            if (pair) {
                escaped.append(c).append(json.charAt(++i));
            } else if (Character.isSurrogate(c)) {
                escaped.append("\\u").append(Integer.toHexString(c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString().getBytes(StandardCharsets.UTF_8);
    }
}
