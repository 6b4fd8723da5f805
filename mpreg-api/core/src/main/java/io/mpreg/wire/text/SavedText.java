package io.mpreg.wire.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Text as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark.
 *
 * <p>UTF-16 without a mark is recognized by the zero bytes of its ASCII characters: it begins and
 * ends with one, as JSON does, or it ends with a line feed.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SavedText {

    private static final char MARK = '\uFEFF';

    /**
     * White space, including the kinds that come with text copied from a page, as a character
     * class.
     */
    static final String BLANK = "\\p{javaWhitespace}\\p{Z}\\u200B\\uFEFF";

    private static final Pattern AROUND = Pattern.compile("^[" + BLANK + "]+|[" + BLANK + "]+$");

    private SavedText() {}

    /** Removes the white space around a value, including no-break spaces and byte order marks. */
    public static String strip(String text) {
        return AROUND.matcher(text).replaceAll("");
    }

    /**
     * Returns the text without its byte order mark. Line breaks and white space are unchanged.
     *
     * @throws MalformedTextException if the bytes are in another encoding, or damaged
     */
    public static String decode(byte[] bytes) {
        Charset charset = charsetOf(bytes);
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            CharBuffer text = charset.newDecoder().decode(input);
            while (text.hasRemaining() && text.charAt(0) == MARK) {
                text.get();
            }
            return text.toString();
        } catch (CharacterCodingException e) {
            throw new MalformedTextException(
                    "it is not "
                            + charset.name()
                            + " at byte "
                            + input.position()
                            + "; save it as UTF-8");
        }
    }

    private static Charset charsetOf(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        ByteBuffer units = ByteBuffer.wrap(bytes);
        if (bytes.length >= 4 && (units.getInt(0) == MARK || units.getInt(0) == 0xFFFE0000)) {
            throw new MalformedTextException("it is UTF-32; save it as UTF-8");
        }
        char first = units.getChar(0);
        char last = bytes.length % 2 == 0 ? units.getChar(bytes.length - 2) : 0;
        if (isUtf16(first, last)) {
            return StandardCharsets.UTF_16BE;
        }
        return isUtf16(Character.reverseBytes(first), Character.reverseBytes(last))
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    private static boolean isUtf16(char first, char last) {
        return first == MARK
                || (first != Character.reverseBytes(MARK)
                        && (last == '\n' || (isAscii(first) && isAscii(last))));
    }

    private static boolean isAscii(char unit) {
        return unit > 0 && unit < 0x80;
    }
}
