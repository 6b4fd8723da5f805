package io.mpreg.wire.name;

/** Matches one pattern against one topic or key, segment by segment, without allocating. */
public final class SegmentMatcher {

    private SegmentMatcher() {}

    /*
     * Backtracking goes only to the latest '#', because an earlier one cannot produce a match that the latest cannot. So the time is at most the product of the two lengths.
     */
    /** Returns whether a pattern matches. Segments may hold any character except a dot. */
    public static boolean matches(String pattern, String topic) {
        int p = 0;
        int t = 0;
        int retryPattern = -1;
        int retryTopic = -1;
        while (t <= topic.length()) {
            if (p <= pattern.length()) {
                int patternEnd = end(pattern, p);
                if (is(pattern, p, patternEnd, '#')) {
                    p = patternEnd + 1;
                    retryPattern = p;
                    retryTopic = t;
                    continue;
                }
                int topicEnd = end(topic, t);
                if (is(pattern, p, patternEnd, '*')
                        || (patternEnd - p == topicEnd - t
                                && pattern.regionMatches(p, topic, t, topicEnd - t))) {
                    p = patternEnd + 1;
                    t = topicEnd + 1;
                    continue;
                }
            }
            if (retryPattern < 0) {
                return false;
            }
            retryTopic = end(topic, retryTopic) + 1;
            t = retryTopic;
            p = retryPattern;
        }
        return onlyHashesFrom(pattern, p);
    }

    /** Returns the end of the segment that starts at an offset. */
    public static int end(String text, int from) {
        int dot = text.indexOf('.', from);
        return dot < 0 ? text.length() : dot;
    }

    static boolean is(String text, int from, int to, char wildcard) {
        return to - from == 1 && text.charAt(from) == wildcard;
    }

    private static boolean onlyHashesFrom(String pattern, int from) {
        int p = from;
        while (p <= pattern.length()) {
            int patternEnd = end(pattern, p);
            if (!is(pattern, p, patternEnd, '#')) {
                return false;
            }
            p = patternEnd + 1;
        }
        return true;
    }
}
