package io.mpreg.engine.rpc.provider;

import io.mpreg.wire.text.EditDistance;
import java.util.Locale;

/** The similarity of function names, for suggestions in error messages. */
final class NameSimilarity {

    private static final int MAX_LENGTH = 200;

    private NameSimilarity() {}

    /** Returns whether a name may be a misspelling of a known name. */
    static boolean near(String written, String known) {
        String last = lastSegment(written);
        return distance(written, known) <= Math.max(2, written.length() / 3)
                || (last.length() > 2 && last.equalsIgnoreCase(lastSegment(known)));
    }

    private static String lastSegment(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Returns the Levenshtein distance, ignoring case. */
    static int distance(String one, String other) {
        if (one.length() > MAX_LENGTH || other.length() > MAX_LENGTH) {
            return MAX_LENGTH;
        }
        return EditDistance.between(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }
}
