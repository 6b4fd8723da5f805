package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;
import java.nio.charset.StandardCharsets;

/**
 * The one grammar of topics and patterns.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class TopicGrammar {

    /** The limit of segments in a topic or pattern. */
    public static final int MAX_SEGMENTS = 32;

    /** The limit of UTF-8 bytes in a topic or pattern. */
    public static final int MAX_BYTES = 1024;

    private static final boolean[] PLAIN = new boolean[128];

    static {
        for (int c = 0; c < PLAIN.length; c++) {
            PLAIN[c] = standsAlone(c);
        }
    }

    private TopicGrammar() {}

    /**
     * Validates a topic and returns its number of segments.
     *
     * @throws MpregRequestException naming the invalid segment and the reason
     */
    public static int checkTopic(String text) {
        return check("topic", text, false);
    }

    /**
     * Validates a pattern and returns its number of segments.
     *
     * @throws MpregRequestException naming the invalid segment and the reason
     */
    public static int checkPattern(String text) {
        return check("pattern", text, true);
    }

    private static int check(String field, String text, boolean wildcards) {
        int plain = plain(text);
        return plain > 0 ? plain : checkAll(field, text, wildcards);
    }

    /**
     * Fast path: returns the number of segments of a short, plain topic, or 0 if the full check is
     * needed.
     */
    private static int plain(String text) {
        int length = text.length();
        if (length > MAX_BYTES) {
            return 0;
        }
        int segments = 1;
        int start = 0;
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (c == '.') {
                if (i == start) {
                    return 0;
                }
                start = i + 1;
                segments++;
            } else if (c >= 128 || !PLAIN[c]) {
                return 0;
            }
        }
        return start == length || segments > MAX_SEGMENTS ? 0 : segments;
    }

    private static int checkAll(String field, String text, boolean wildcards) {
        if (text.isEmpty()) {
            throw MpregRequestException.field(field, "it is empty");
        }
        int segments = 1;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == '.') {
                checkSegment(field, text, start, i, segments, wildcards);
                if (i < text.length()) {
                    segments++;
                }
                start = i + 1;
            }
        }
        if (segments > MAX_SEGMENTS) {
            throw MpregRequestException.field(
                    field,
                    "it has " + segments + " segments, at most " + MAX_SEGMENTS + " are allowed");
        }
        if (text.length() * 3 > MAX_BYTES
                && text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw MpregRequestException.field(field, "it is longer than " + MAX_BYTES + " bytes");
        }
        return segments;
    }

    private static void checkSegment(
            String field, String text, int from, int to, int number, boolean wildcards) {
        if (from == to) {
            throw MpregRequestException.field(
                    field, "segment " + number + " of '" + text + "' is empty");
        }
        boolean single = to - from == 1;
        for (int i = from; i < to; i += Character.charCount(text.codePointAt(i))) {
            int c = text.codePointAt(i);
            if (c == '*' || c == '#') {
                if (!wildcards) {
                    throw segment(field, text, number, "holds the wildcard '" + (char) c + "'");
                }
                if (!single) {
                    throw segment(
                            field,
                            text,
                            number,
                            "mixes the wildcard '" + (char) c + "' with others");
                }
            } else if (!standsAlone(c) && !NameCharacters.isWordAt(text, i)) {
                throw segment(field, text, number, "holds " + named(c));
            }
        }
    }

    /** Returns whether a character may stand anywhere in a segment, which a mark may not. */
    static boolean standsAlone(int codePoint) {
        return Character.isLetterOrDigit(codePoint) || "_-:/@%+=".indexOf(codePoint) >= 0;
    }

    private static String named(int codePoint) {
        boolean visible =
                codePoint > ' '
                        && !Character.isISOControl(codePoint)
                        && !Character.isSpaceChar(codePoint)
                        && Character.getType(codePoint) != Character.FORMAT
                        && Character.getType(codePoint) != Character.NON_SPACING_MARK
                        && Character.getType(codePoint) != Character.SURROGATE;
        return visible
                ? "the character '" + Character.toString(codePoint) + "'"
                : String.format("the character U+%04X", codePoint);
    }

    private static MpregRequestException segment(
            String field, String text, int number, String reason) {
        return MpregRequestException.field(
                field, "segment " + number + " of '" + text + "' " + reason);
    }
}
