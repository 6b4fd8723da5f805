package io.mpreg.engine.selector;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The pattern of a {@code LIKE}, matched without backtracking.
 *
 * <p>The pattern is cut at each {@code %}. The first part must stand at the start of the text and
 * the last one at its end. Each part between them is taken at its earliest place, which leaves the
 * most room for the others, and is searched by the shift-and method: one step for each character of
 * the text.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class LikePattern {

    /** The greatest length of a part between two {@code %}; each character takes a bit. */
    private static final int MAX_INNER_LENGTH = Long.SIZE;

    /** The escape character of a pattern that has none. */
    static final int NO_ESCAPE = -1;

    /** Stands for {@code _} among the code points. */
    private static final int ANY = -1;

    private final int[] first;
    private final int[] last;
    private final List<InnerPart> inner;
    private final boolean whole;

    private LikePattern(List<int[]> parts) {
        whole = parts.size() == 1;
        first = parts.get(0);
        last = whole ? new int[0] : parts.get(parts.size() - 1);
        inner =
                parts.stream()
                        .limit(parts.size() - 1L)
                        .skip(1)
                        .filter(part -> part.length > 0)
                        .map(InnerPart::new)
                        .toList();
    }

    /**
     * Parses a pattern. The escape character stands for itself unless {@code %}, {@code _} or
     * another one follows.
     *
     * @throws IllegalArgumentException if a part between two {@code %} is too long
     */
    static LikePattern of(String pattern, int escape) {
        int[] all = pattern.codePoints().toArray();
        List<int[]> parts = new ArrayList<>();
        IntStream.Builder part = IntStream.builder();
        int at = 0;
        while (at < all.length) {
            int c = all[at++];
            if (c == escape && at < all.length && isSpecial(all[at], escape)) {
                part.add(all[at++]);
            } else if (c == '%') {
                parts.add(part.build().toArray());
                part = IntStream.builder();
            } else {
                part.add(c == '_' ? ANY : c);
            }
        }
        parts.add(part.build().toArray());
        return new LikePattern(parts);
    }

    private static boolean isSpecial(int c, int escape) {
        return c == '%' || c == '_' || c == escape;
    }

    /**
     * Returns the number of parts between two {@code %}. With one, a match may read all the text.
     */
    int innerParts() {
        return inner.size();
    }

    boolean matches(String text) {
        int from = 0;
        for (int wanted : first) {
            if (from == text.length() || !fits(wanted, text.codePointAt(from))) {
                return false;
            }
            from += Character.charCount(text.codePointAt(from));
        }
        int to = text.length();
        for (int i = last.length - 1; i >= 0; i--) {
            if (to == from || !fits(last[i], text.codePointBefore(to))) {
                return false;
            }
            to -= Character.charCount(text.codePointBefore(to));
        }
        for (int i = 0; i < inner.size() && from >= 0; i++) {
            from = inner.get(i).endIn(text, from, to);
        }
        return whole ? from == to : from >= 0;
    }

    private static boolean fits(int wanted, int c) {
        return wanted == ANY || wanted == c;
    }

    /**
     * A part between two {@code %}. For each value of each hexadecimal digit of a code point, it
     * has the places where that fits, so every character of a text costs the same few steps.
     */
    private static final class InnerPart {
        /** The index of the table for the fifth digit, which has the plane: 0 to 16. */
        private static final int PLANES = 64;

        private final long[] places = new long[PLANES + 17];
        private final long end;

        InnerPart(int[] part) {
            if (part.length > MAX_INNER_LENGTH) {
                throw new IllegalArgumentException(
                        "more than "
                                + MAX_INNER_LENGTH
                                + " characters stand between two %; search for a shorter text");
            }
            for (int i = 0; i < part.length; i++) {
                for (int entry = 0; entry < places.length; entry++) {
                    if (part[i] == ANY || entry == entry(part[i], Math.min(entry, PLANES) / 16)) {
                        places[entry] |= 1L << i;
                    }
                }
            }
            end = 1L << (part.length - 1);
        }

        private static int entry(int c, int digit) {
            return digit == 4 ? PLANES + (c >> 16) : 16 * digit + ((c >> (4 * digit)) & 15);
        }

        private long placesOf(int c) {
            return places[entry(c, 0)]
                    & places[entry(c, 1)]
                    & places[entry(c, 2)]
                    & places[entry(c, 3)]
                    & places[entry(c, 4)];
        }

        /** Returns the index after the first occurrence in a range of the text, or -1. */
        int endIn(String text, int from, int to) {
            long prefixes = 0;
            int at = from;
            while (at < to) {
                int c = text.codePointAt(at);
                at += Character.charCount(c);
                prefixes = ((prefixes << 1) | 1) & placesOf(c);
                if ((prefixes & end) != 0) {
                    return at;
                }
            }
            return -1;
        }
    }
}
