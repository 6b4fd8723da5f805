package io.mpreg.engine.selector;

import java.util.ArrayList;
import java.util.Arrays;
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

    /** Returns whether a match may read the whole text. */
    boolean searches() {
        return !inner.isEmpty();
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

    /** A part between two {@code %}: for each of its characters, the places where it fits. */
    private static final class InnerPart {
        private final int[] characters;
        private final long[] places;
        private final long wildcards;
        private final long end;

        InnerPart(int[] part) {
            if (part.length > MAX_INNER_LENGTH) {
                throw new IllegalArgumentException(
                        "more than "
                                + MAX_INNER_LENGTH
                                + " characters stand between two %; search for a shorter text");
            }
            characters = Arrays.stream(part).distinct().sorted().toArray();
            places = Arrays.stream(characters).mapToLong(c -> placesOf(c, part)).toArray();
            wildcards = placesOf(ANY, part);
            end = 1L << (part.length - 1);
        }

        private static long placesOf(int c, int[] part) {
            long bits = 0;
            for (int i = 0; i < part.length; i++) {
                bits |= fits(part[i], c) ? 1L << i : 0;
            }
            return bits;
        }

        /** Returns the index after the first occurrence in a range of the text, or -1. */
        int endIn(String text, int from, int to) {
            long prefixes = 0;
            int at = from;
            while (at < to) {
                int c = text.codePointAt(at);
                at += Character.charCount(c);
                int index = Arrays.binarySearch(characters, c);
                prefixes = ((prefixes << 1) | 1) & (index < 0 ? wildcards : places[index]);
                if ((prefixes & end) != 0) {
                    return at;
                }
            }
            return -1;
        }
    }
}
