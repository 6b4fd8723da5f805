package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.Sha256;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Percent-escapes any text into one topic segment, and back. Marks are escaped although topics may
 * have them, because released clients compute the same topics.
 */
public final class SegmentEscape {

    private static final String EMPTY = "%";
    private static final int MAX_BYTES = 600;
    static final String DIGEST = "%sha256=";

    private SegmentEscape() {}

    /** Escapes a text. The empty text becomes a lone percent sign. */
    public static String segment(String text) {
        return segment(text, false);
    }

    /** Works like {@link #segment}, but keeps the marks that a topic may have. */
    public static String withMarks(String text) {
        return segment(text, true);
    }

    private static String segment(String text, boolean marks) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        StringBuilder segment = null;
        for (int i = 0; i < text.length(); ) {
            int c = text.codePointAt(i);
            int length = Character.charCount(c);
            boolean plain =
                    (c != '%' && TopicGrammar.standsAlone(c))
                            || (marks && NameCharacters.isWordAt(text, i));
            if (!plain && segment == null) {
                segment = new StringBuilder(text.length() + 8).append(text, 0, i);
            }
            if (segment != null) {
                if (plain) {
                    segment.appendCodePoint(c);
                } else {
                    escape(segment, text.substring(i, i + length));
                }
            }
            i += length;
        }
        return segment == null ? text : segment.toString();
    }

    /**
     * Reverses {@link #segment}.
     *
     * @throws MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} if the escaping is
     *     invalid
     */
    public static String text(String segment) {
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        if (segment.equals(EMPTY)) {
            return "";
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(segment.length());
        for (int i = 0; i < segment.length(); ) {
            int c = segment.codePointAt(i);
            if (c == '%') {
                bytes.write(code(segment, i));
                i += 3;
            } else {
                bytes.writeBytes(Character.toString(c).getBytes(StandardCharsets.UTF_8));
                i += Character.charCount(c);
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            throw bad(segment);
        }
    }

    /** Escapes only the marks of a pattern, so that it matches the escaped form of its names. */
    public static String marks(String pattern) {
        StringBuilder escaped = new StringBuilder(pattern.length());
        pattern.codePoints()
                .forEach(
                        c -> {
                            if (NameCharacters.isMark(c)) {
                                escape(escaped, Character.toString(c));
                            } else {
                                escaped.appendCodePoint(c);
                            }
                        });
        return escaped.toString();
    }

    /** Escapes a text, or uses its digest if that is longer than 600 bytes. */
    public static String bounded(String text) {
        String escaped = segment(text);
        if (escaped.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES) {
            return escaped;
        }
        return DIGEST + Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static int code(String segment, int at) {
        int high = at + 2 < segment.length() ? Character.digit(segment.charAt(at + 1), 16) : -1;
        int low = high >= 0 ? Character.digit(segment.charAt(at + 2), 16) : -1;
        if (low < 0) {
            throw bad(segment);
        }
        return high << 4 | low;
    }

    private static MpregRequestException bad(String segment) {
        return MpregRequestException.field(
                "segment", "'" + segment + "' is not percent-escaped properly");
    }

    private static void escape(StringBuilder segment, String character) {
        for (byte b : character.getBytes(StandardCharsets.UTF_8)) {
            segment.append('%');
            segment.append(Character.toUpperCase(Character.forDigit(b >> 4 & 15, 16)));
            segment.append(Character.toUpperCase(Character.forDigit(b & 15, 16)));
        }
    }
}
