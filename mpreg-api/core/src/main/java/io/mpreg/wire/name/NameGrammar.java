package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The grammars of the names of queues and of regions of the cache.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class NameGrammar {

    private static final int MAX_QUEUE_LENGTH = 200;
    private static final String QUEUE_SIGNS = "._-:/@%+=";
    private static final int MAX_REGION_LENGTH = 128;
    private static final String REGION_SIGNS = "_-./@%+=";

    private NameGrammar() {}

    /**
     * Checks the name of a queue: 1 to 200 characters, letters, digits and some others.
     *
     * @throws MpregRequestException saying what is wrong with it
     */
    public static void checkQueue(String name) {
        checkName("queue", name);
    }

    /**
     * Checks the name of a lock, counter or schedule, which has the grammar of a queue's.
     *
     * @throws MpregRequestException saying what is wrong with the field
     */
    public static void checkName(String field, String name) {
        if (name.isEmpty()) {
            throw MpregRequestException.field(field, "the name is empty");
        }
        if (NameCharacters.length(name) > MAX_QUEUE_LENGTH) {
            throw MpregRequestException.field(
                    field,
                    "the name has "
                            + NameCharacters.shownLength(name)
                            + ", at most "
                            + MAX_QUEUE_LENGTH
                            + " are allowed");
        }
        int invalid = NameCharacters.firstInvalid(name, QUEUE_SIGNS);
        if (invalid >= 0) {
            throw MpregRequestException.field(
                    field,
                    "character "
                            + (invalid + 1)
                            + " of '"
                            + name
                            + "' is not a letter, a digit or one of . _ - : / @ % + =");
        }
    }

    /**
     * Percent-encodes the characters that the name of a lock or counter may not have. A valid name
     * stays as it is.
     */
    public static String escape(String name) {
        String text = name;
        for (int at = NameCharacters.firstInvalid(text, QUEUE_SIGNS);
                at >= 0 && text.length() <= 4 * MAX_QUEUE_LENGTH;
                at = NameCharacters.firstInvalid(text, QUEUE_SIGNS)) {
            int c = text.codePointAt(at);
            if (Character.getType(c) == Character.SURROGATE) {
                break;
            }
            text =
                    text.substring(0, at)
                            + HexFormat.of()
                                    .withPrefix("%")
                                    .withUpperCase()
                                    .formatHex(
                                            Character.toString(c).getBytes(StandardCharsets.UTF_8))
                            + text.substring(at + Character.charCount(c));
        }
        return text;
    }

    /**
     * Checks the name of a region of the cache.
     *
     * @throws MpregRequestException saying what is wrong with it
     */
    public static void checkRegion(String name) {
        if (name.isEmpty() || NameCharacters.length(name) > MAX_REGION_LENGTH) {
            throw MpregRequestException.field(
                    "region",
                    "it has "
                            + NameCharacters.shownLength(name)
                            + ", 1 to "
                            + MAX_REGION_LENGTH
                            + " are allowed");
        }
        if (!isRegion(name)) {
            throw MpregRequestException.field(
                    "region",
                    "'"
                            + name
                            + "' has characters other than letters, digits and any of "
                            + REGION_SIGNS);
        }
    }

    /** Returns whether a text can be the name of a region. */
    public static boolean isRegion(String name) {
        return !name.isEmpty()
                && NameCharacters.length(name) <= MAX_REGION_LENGTH
                && NameCharacters.firstInvalid(name, REGION_SIGNS) < 0;
    }
}
