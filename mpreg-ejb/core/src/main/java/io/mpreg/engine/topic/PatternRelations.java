package io.mpreg.engine.topic;

import java.util.Arrays;

/**
 * Compares the sets of topics that two patterns match, in time bounded by the product of their
 * lengths.
 */
final class PatternRelations {
    private static final String ONE = "*";
    private static final String ANY = "#";

    private PatternRelations() {}

    /*
     * The outer pattern is a sequence of blocks and gaps. A gap is a run of wildcards with a '#', and needs as many segments as it has '*'. Each block takes the first place where it fits without spanning a '#' of the inner pattern. If there is none, a counterexample exists: leave each inner '#' empty while a gap still needs segments, and make the others very long.
     */
    static boolean covers(String outerPattern, String innerPattern) {
        String[] outer = segments(outerPattern);
        String[] inner = segments(innerPattern);
        int from = blockEnd(outer, 0);
        if (!fits(outer, 0, from, inner, 0)) {
            return false;
        }
        int at = from;
        while (from < outer.length) {
            for (; from < outer.length && isWildcard(outer[from]); from++) {
                if (outer[from].equals(ONE)) {
                    at = afterOneSegment(inner, at);
                }
            }
            int to = blockEnd(outer, from);
            if (to == outer.length) {
                int tail = inner.length - (to - from);
                return tail >= at && fits(outer, from, to, inner, tail);
            }
            while (at < inner.length && !fits(outer, from, to, inner, at)) {
                at++;
            }
            at += to - from;
            from = to;
        }
        return at == inner.length;
    }

    static boolean overlaps(String firstPattern, String secondPattern) {
        String[] first = segments(firstPattern);
        String[] second = segments(secondPattern);
        // common[i][j]: the rests from i and from j match a common sequence of segments.
        boolean[][] common = new boolean[first.length + 2][second.length + 2];
        common[first.length][second.length] = true;
        for (int i = first.length; i >= 0; i--) {
            for (int j = second.length; j >= 0; j--) {
                if (isAny(first, i) || isAny(second, j)) {
                    common[i][j] = common[i + 1][j] || common[i][j + 1];
                } else if (i < first.length && j < second.length) {
                    common[i][j] =
                            common[i + 1][j + 1]
                                    && (accepts(first[i], second[j]) || second[j].equals(ONE));
                }
            }
        }
        return common[0][0];
    }

    /* A topic has at least one segment, so "#" is the same as "*.#". */
    private static String[] segments(String pattern) {
        String[] segments = pattern.split("\\.", -1);
        return Arrays.stream(segments).allMatch(ANY::equals) ? new String[] {ONE, ANY} : segments;
    }

    /* Returns the start of the next gap, or the length if there is none. */
    private static int blockEnd(String[] pattern, int from) {
        int afterLiteral = from;
        for (int i = from; i < pattern.length; i++) {
            if (pattern[i].equals(ANY)) {
                return afterLiteral;
            }
            if (!pattern[i].equals(ONE)) {
                afterLiteral = i + 1;
            }
        }
        return pattern.length;
    }

    private static boolean fits(String[] outer, int from, int to, String[] inner, int at) {
        if (at + to - from > inner.length) {
            return false;
        }
        for (int i = 0; i < to - from; i++) {
            if (isAny(inner, at + i) || !accepts(outer[from + i], inner[at + i])) {
                return false;
            }
        }
        return true;
    }

    private static int afterOneSegment(String[] pattern, int from) {
        int at = from;
        while (isAny(pattern, at)) {
            at++;
        }
        return at + 1;
    }

    private static boolean accepts(String segment, String other) {
        return segment.equals(ONE) || segment.equals(other);
    }

    private static boolean isAny(String[] pattern, int at) {
        return at < pattern.length && pattern[at].equals(ANY);
    }

    private static boolean isWildcard(String segment) {
        return segment.equals(ONE) || segment.equals(ANY);
    }
}
