package io.mpreg.wire.name;

import java.text.Normalizer;

/**
 * The characters that names of all kinds may have: letters and digits of any script, and the vowel,
 * tone and accent marks that follow them.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class NameCharacters {

    private static final int FIRST_MARK = 0x300;

    private NameCharacters() {}

    /** Returns whether a letter, a digit, or a mark on one of them begins at an index. */
    public static boolean isWordAt(String name, int index) {
        int c = name.codePointAt(index);
        if (!isMark(c)) {
            return Character.isLetterOrDigit(c);
        }
        int before = index == 0 ? '.' : name.codePointBefore(index);
        return Character.isLetterOrDigit(before) || isMark(before);
    }

    /**
     * Returns the index of the first character that is neither that nor one of some signs, or -1.
     */
    public static int firstInvalid(String name, String signs) {
        for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
            if (!isWordAt(name, i) && signs.indexOf(name.charAt(i)) < 0) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns the length that limits apply to. A mark counts as three characters, so that the name
     * still fits into the topics of events, which escape marks.
     */
    public static int length(String name) {
        int length = name.length();
        for (int i = 0; i < name.length(); i++) {
            length += isMark(name.codePointAt(i)) ? 2 : 0;
        }
        return length;
    }

    /** Returns {@link #length} for a message. */
    public static String shownLength(String name) {
        int length = length(name);
        return length + " characters" + (length > name.length() ? " (a mark counts as three)" : "");
    }

    /** Returns a name without the marks that it may have, for a grammar that lists the rest. */
    public static String withoutMarks(String name) {
        StringBuilder rest = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            if (!isMark(name.codePointAt(i)) || !isWordAt(name, i)) {
                rest.appendCodePoint(name.codePointAt(i));
            }
        }
        return rest.toString();
    }

    /** Returns the one form (NFC) of all names that differ only in how their marks are encoded. */
    public static String composed(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) >= FIRST_MARK) {
                return Normalizer.normalize(name, Normalizer.Form.NFC);
            }
        }
        return name;
    }

    static boolean isMark(int c) {
        if (c < FIRST_MARK) {
            return false;
        }
        int type = Character.getType(c);
        return (type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK)
                && !isInvisible(c);
    }

    /* The grapheme joiner, Khmer's inherent vowels and variation selectors show nothing. */
    private static boolean isInvisible(int c) {
        return c == 0x34F
                || (c >= 0x17B4 && c <= 0x17B5)
                || (c >= 0x180B && c <= 0x180F)
                || (c >= 0xFE00 && c <= 0xFE0F)
                || c >= 0xE0100;
    }
}
