package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;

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
        if (name.isEmpty()) {
            throw MpregRequestException.field("queue", "the name is empty");
        }
        if (name.length() > MAX_QUEUE_LENGTH) {
            throw MpregRequestException.field(
                    "queue",
                    "the name has "
                            + name.length()
                            + " characters, at most "
                            + MAX_QUEUE_LENGTH
                            + " are allowed");
        }
        for (int i = 0; i < name.length(); ) {
            int c = name.codePointAt(i);
            if (!Character.isLetterOrDigit(c) && QUEUE_SIGNS.indexOf(c) < 0) {
                throw MpregRequestException.field(
                        "queue",
                        "character "
                                + (i + 1)
                                + " of '"
                                + name
                                + "' is not a letter, a digit or one of . _ - : / @ % + =");
            }
            i += Character.charCount(c);
        }
    }

    /**
     * Checks the name of a region of the cache.
     *
     * @throws MpregRequestException saying what is wrong with it
     */
    public static void checkRegion(String name) {
        if (name.isEmpty() || name.length() > MAX_REGION_LENGTH) {
            throw MpregRequestException.field(
                    "region",
                    "it has "
                            + name.length()
                            + " characters, 1 to "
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
        if (name.isEmpty() || name.length() > MAX_REGION_LENGTH) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!Character.isLetterOrDigit(c) && REGION_SIGNS.indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }
}
