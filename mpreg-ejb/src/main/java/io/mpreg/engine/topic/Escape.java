package io.mpreg.engine.topic;

import io.mpreg.wire.name.SegmentEscape;

/** Percent-escapes any text into one topic segment, and back, as clients do. */
public final class Escape {

    private Escape() {}

    /** Escapes a text. The empty text becomes a lone percent sign. */
    public static String segment(String text) {
        return SegmentEscape.segment(text);
    }

    /** Reverses {@link #segment}, and refuses an invalid escaping. */
    public static String text(String segment) {
        return SegmentEscape.text(segment);
    }
}
