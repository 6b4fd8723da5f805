package io.mpreg.config;

import io.mpreg.wire.DurationText;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.text.ListText;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parsers of configuration values. Each throws {@link IllegalArgumentException} for invalid text.
 */
final class ValueParser {

    private static final Pattern SHARE = Pattern.compile("\\d?\\.\\d+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private ValueParser() {}

    static String name(String text) {
        if (!NAME.matcher(text).matches()) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    /** The items of a list in which blanks separate; {@code none} is the empty list. */
    static List<String> words(String text) {
        return unlessNone(ListText.of(text).words());
    }

    /** The items of a list that may have blanks in them; {@code none} is the empty list. */
    static List<String> entries(String text) {
        return unlessNone(ListText.of(text).entries());
    }

    private static List<String> unlessNone(List<String> items) {
        return isOnly(items, "none") ? List.of() : items;
    }

    /** Returns whether a list is one keyword, in any case. */
    static boolean isOnly(List<String> items, String keyword) {
        return items.size() == 1 && items.get(0).equalsIgnoreCase(keyword);
    }

    /** Refuses a list of nothing but separators, where an empty one would mean all. */
    static List<String> some(List<String> items) {
        if (items.isEmpty()) {
            throw new IllegalArgumentException("the list is empty");
        }
        return items;
    }

    static <E extends Enum<E>> E constant(Class<E> type, String text) {
        return Enum.valueOf(type, text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    static <E extends Enum<E>> Set<E> constants(Class<E> type, String text) {
        Set<E> chosen = EnumSet.noneOf(type);
        for (String word : unlessNone(some(ListText.of(text).words()))) {
            chosen.add(constant(type, word));
        }
        return chosen;
    }

    static boolean flag(String text) {
        return asFlag(text).orElseThrow(() -> new IllegalArgumentException(text));
    }

    static Optional<Boolean> asFlag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on", "1" -> Optional.of(true);
            case "false", "no", "n", "off", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** A number from 0 to 1, or a percentage. */
    static double fraction(String text) {
        double value =
                text.endsWith("%")
                        ? Double.parseDouble(text.substring(0, text.length() - 1).strip()) / 100
                        : Double.parseDouble(text);
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException(text);
        }
        return value;
    }

    /** A size, or a share of a whole: a percentage, or a number with a point. */
    static long share(String text, long whole) {
        return text.endsWith("%") || SHARE.matcher(text).matches()
                ? (long) (whole * fraction(text))
                : SizeText.of(text);
    }

    static int number(String text, int min, int max) {
        return (int) within(Long.parseLong(text), min, max);
    }

    /** Describes the texts that {@link #number} takes. */
    static String numbers(int min, int max) {
        return "a whole number from " + min + " to " + max;
    }

    static Duration duration(String text, Duration min, Duration max) {
        return within(DurationText.of(text), min, max);
    }

    /** Describes the texts that {@link #duration} takes. */
    static String durations(Duration min, Duration max) {
        return (min.isZero() ? "0 or " : "")
                + "a duration from "
                + text(min.isZero() ? Duration.ofMillis(1) : min)
                + " to "
                + text(max)
                + ", such as 500ms, 30s or PT1M";
    }

    static long within(long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(Long.toString(value));
        }
        return value;
    }

    static Duration within(Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(value.toString());
        }
        return value;
    }

    /** A duration as people write it. */
    static String text(Duration value) {
        if (value.toNanosPart() == 0 && value.toSeconds() > 0) {
            return value.toSeconds() + "s";
        }
        return value.toMillis() + "ms";
    }
}
