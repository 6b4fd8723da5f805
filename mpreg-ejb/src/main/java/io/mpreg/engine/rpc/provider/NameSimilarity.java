package io.mpreg.engine.rpc.provider;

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
        String a = one.toLowerCase(Locale.ROOT);
        String b = other.toLowerCase(Locale.ROOT);
        int[] above = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(change, Math.min(above[j], row[j - 1]) + 1);
            }
            int[] swap = above;
            above = row;
            row = swap;
        }
        return above[b.length()];
    }
}
