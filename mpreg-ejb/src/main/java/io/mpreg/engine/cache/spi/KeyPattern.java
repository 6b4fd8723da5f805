package io.mpreg.engine.cache.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.topic.SegmentMatcher;

/**
 * A pattern over keys, whose segments are parted by dots: {@code *} stands for one segment, {@code
 * #} for any number of them, as in patterns of topics. A key is no topic, though: its segments hold
 * any characters, and may be empty.
 */
public final class KeyPattern {

    private static final int MAX_LENGTH = 1024;

    private final String pattern;

    private KeyPattern(String pattern) {
        this.pattern = pattern;
    }

    /**
     * @throws MpregRequestException if it is no valid pattern
     */
    public static KeyPattern of(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw MpregRequestException.field(
                    "pattern",
                    "it has " + text.length() + " characters, 1 to " + MAX_LENGTH + " may be");
        }
        for (String segment : text.split("\\.", -1)) {
            if (segment.length() > 1 && (segment.indexOf('*') >= 0 || segment.indexOf('#') >= 0)) {
                throw MpregRequestException.field(
                        "pattern",
                        "segment '"
                                + segment
                                + "' holds a wildcard and something else: '*' stands for one whole"
                                + " segment, '#' for any number of them");
            }
        }
        return new KeyPattern(text);
    }

    public boolean matches(String key) {
        return SegmentMatcher.matches(pattern, key);
    }
}
