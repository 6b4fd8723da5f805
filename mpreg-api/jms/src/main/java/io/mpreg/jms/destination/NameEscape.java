package io.mpreg.jms.destination;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The escape that fits any name into MPREG's grammars: {@code %} and two hexadecimal digits for
 * each byte of a character's UTF-8.
 *
 * <p>A name that is valid stays as it is, with its {@code %}, so that every queue and topic can be
 * reached by its own name. So {@code a b} and {@code a%20b} are one destination.
 */
final class NameEscape {

    private static final String SIGNS = "_-:/@%+=";
    private static final HexFormat HEX = HexFormat.of().withPrefix("%").withUpperCase();

    private NameEscape() {}

    static String queue(String name) {
        return escape(name, false);
    }

    static String topic(String name) {
        return escape(name, true);
    }

    /** Escapes all but ASCII letters, digits, {@code _} and {@code -}, one to one. */
    static String part(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints()
                .forEach(
                        c ->
                                append(
                                        out,
                                        c,
                                        c < 128
                                                && (Character.isLetterOrDigit(c)
                                                        || c == '_'
                                                        || c == '-')));
        return out.toString();
    }

    private static String escape(String name, boolean topic) {
        StringBuilder out = new StringBuilder(name.length());
        boolean inWord = false;
        for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            int c = name.codePointAt(i);
            inWord = Character.isLetterOrDigit(c) || (inWord && isVisibleMark(c));
            boolean structure = topic ? structuresTopic(name, i, out) : c == '.';
            append(out, c, inWord || structure || SIGNS.indexOf(c) >= 0);
        }
        return out.toString();
    }

    /* A dot must not leave a segment empty, and a wildcard must be a whole segment. */
    private static boolean structuresTopic(String name, int index, StringBuilder before) {
        boolean first = before.isEmpty() || before.charAt(before.length() - 1) == '.';
        int rest = name.length() - index - 1;
        return switch (name.charAt(index)) {
            case '.' -> !first && rest > 0;
            case '*', '#' -> first && (rest == 0 || (rest > 1 && name.charAt(index + 1) == '.'));
            default -> false;
        };
    }

    /* The grammars refuse the grapheme joiner, Khmer's inherent vowels and variation selectors. */
    private static boolean isVisibleMark(int c) {
        int type = Character.getType(c);
        return (type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK)
                && c != 0x34F
                && (c < 0x17B4 || c > 0x17B5)
                && (c < 0x180B || c > 0x180F)
                && (c < 0xFE00 || c > 0xFE0F)
                && c < 0xE0100;
    }

    private static void append(StringBuilder out, int c, boolean plain) {
        if (plain) {
            out.appendCodePoint(c);
        } else if (Character.getType(c) == Character.SURROGATE) {
            // UTF-8 has no bytes for it.
            out.append("%u").append(Integer.toHexString(c));
        } else {
            HEX.formatHex(out, Character.toString(c).getBytes(StandardCharsets.UTF_8));
        }
    }
}
