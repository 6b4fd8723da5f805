package io.mpreg.engine.cache.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.SegmentMatcher;

/**
 * A pattern over dot-separated keys: {@code *} matches one segment and {@code #} any number. Unlike
 * topic segments, key segments may be empty and may hold any character.
 */
public final class KeyPattern {

    private static final int MAX_LENGTH = 1024;

    private final String pattern;

    private KeyPattern(String pattern) {
        this.pattern = pattern;
    }

    /**
     * Parses a pattern.
     *
     * @throws MpregRequestException if it is not valid
     */
    public static KeyPattern of(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw MpregRequestException.field(
                    "pattern",
                    "it has " + text.length() + " characters; it must have 1 to " + MAX_LENGTH);
        }
        for (String segment : text.split("\\.", -1)) {
            if (segment.length() > 1 && (segment.indexOf('*') >= 0 || segment.indexOf('#') >= 0)) {
                throw MpregRequestException.field(
                        "pattern",
                        "segment '"
                                + segment
                                + "' mixes a wildcard with other text: '*' stands for one whole"
                                + " segment, '#' for any number of them");
            }
        }
        return new KeyPattern(text);
    }

    public boolean matches(String key) {
        return SegmentMatcher.matches(pattern, VariantKeys.base(key));
    }
}
