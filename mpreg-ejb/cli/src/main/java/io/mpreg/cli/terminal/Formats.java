package io.mpreg.cli.terminal;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Numbers, times and foreign text as a terminal shows them. */
public final class Formats {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());
    private static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");
    private static final NavigableMap<Double, String> DURATIONS =
            new TreeMap<>(Map.of(1d, "ms", 1e3, "s", 6e4, "min", 3.6e6, "h", 8.64e7, "d"));
    private static final NavigableMap<Double, String> SIZES =
            new TreeMap<>(Map.of(1d, "B", 0x1p10, "KiB", 0x1p20, "MiB", 0x1p30, "GiB"));

    private Formats() {}

    /** Formats a number, with one decimal place below 10. */
    public static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%.0f", value)
                .replaceFirst("\\.0$", "");
    }

    public static String duration(double millis) {
        return scaled(millis, DURATIONS);
    }

    public static String size(double bytes) {
        return scaled(bytes, SIZES);
    }

    /** Formats the local time, with the date if it is more than 12 hours away. */
    public static String time(Instant instant) {
        return (Duration.between(instant, Instant.now()).abs().toHours() < 12 ? TIME : DATE)
                .format(instant);
    }

    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Escapes control characters, so that names and payloads cannot command the terminal. */
    public static String printable(String text) {
        return CONTROL.matcher(text)
                .replaceAll(
                        found ->
                                found.group().isBlank()
                                        ? " "
                                        : String.format(
                                                "\\\\u%04x", (int) found.group().charAt(0)));
    }

    private static String scaled(double value, NavigableMap<Double, String> units) {
        Map.Entry<Double, String> unit =
                Objects.requireNonNull(units.floorEntry(Math.max(1, value)));
        return number(value / unit.getKey()) + " " + unit.getValue();
    }
}
