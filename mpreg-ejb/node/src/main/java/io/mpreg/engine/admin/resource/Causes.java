package io.mpreg.engine.admin.resource;

import io.mpreg.engine.queue.spi.DeadLetterCause;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The causes by which dead letters are grouped. A cause is the last error, or else the reason. Its
 * <i>pattern</i> has {@code #} in the place of each number and id.
 */
final class Causes {
    /* A UUID, a ULID, eight or more hexadecimal digits with a decimal one, or a number with its separators. */
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "\\b\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\b"
                            + "|\\b[0-7][0-9A-HJKMNP-TV-Z]{25}\\b"
                            + "|\\b(?:0x)?(?=[a-fA-F]*+\\d)\\p{XDigit}{8,}+\\b"
                            + "|\\d++(?:[.,:/T-]\\d++){0,8}");

    private Causes() {}

    static String of(String reason, String lastError) {
        return lastError.isEmpty() ? reason : lastError;
    }

    static String of(DeadLetterCause letter) {
        return of(letter.reason(), letter.lastError());
    }

    static String pattern(String cause) {
        return VARIABLE.matcher(cause).replaceAll("#");
    }

    /** Returns whether a test takes a cause or its pattern. */
    static boolean fits(String cause, Predicate<String> test) {
        return test.test(cause) || test.test(pattern(cause));
    }
}
