package io.mpreg.wire.trace;

import io.mpreg.api.MpregRequestException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The form of carried values: their headers, their limits, and their text in a store.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class CarriedValues {

    /** The start of the name of a value's header. */
    public static final String PREFIX = "mpreg.carried.";

    public static final int MAX_VALUES = 8;
    public static final int MAX_LENGTH = 256;

    /** Lower case, because HTTP does not keep the case of a header's name. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");

    private CarriedValues() {}

    /** Returns whether a node of some version treats them as more than plain headers. */
    public static boolean areKnownTo(String nodeVersion) {
        return !nodeVersion.matches("0\\.[1-5]\\..*");
    }

    /** Returns the values among some headers, by their names. A blank one counts as absent. */
    public static Map<String, String> in(Map<String, String> headers) {
        if (headers.isEmpty() || !(headers.size() == 1 ? isOnlyOne(headers) : hasAny(headers))) {
            return Map.of();
        }
        Map<String, String> found = new TreeMap<>();
        headers.forEach(
                (name, value) -> {
                    if (name.startsWith(PREFIX) && !value.isBlank()) {
                        found.put(name.substring(PREFIX.length()), value);
                    }
                });
        return found;
    }

    /*
     * Every delivery passes here. The JDK has one class of map for one entry and one for more, and the
     * compiler removes an iterator only where it meets a single class.
     */
    private static boolean isOnlyOne(Map<String, String> header) {
        return header.entrySet().iterator().next().getKey().startsWith(PREFIX);
    }

    private static boolean hasAny(Map<String, String> headers) {
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (header.getKey().startsWith(PREFIX)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks a set of values.
     *
     * @throws MpregRequestException for too many, or for a bad name or value
     */
    public static void check(Map<String, String> values) {
        if (values.size() > MAX_VALUES) {
            throw MpregRequestException.field(
                    "carried",
                    "there are %d values; the limit is %d".formatted(values.size(), MAX_VALUES));
        }
        values.forEach(CarriedValues::check);
    }

    /** Checks one value. */
    public static void check(String name, String value) {
        checkName("carried", name);
        Optional<String> flaw = flaw(value);
        if (flaw.isPresent()) {
            throw MpregRequestException.field("carried." + name, "the value " + flaw.get());
        }
    }

    /** Checks the name of a value. */
    public static void checkName(String field, String name) {
        if (!NAME.matcher(name).matches()) {
            throw MpregRequestException.field(
                    field,
                    "the name '%s' must have 1 to 32 lower-case letters, digits and hyphens, a letter first"
                            .formatted(name.length() > 40 ? name.substring(0, 40) + "..." : name));
        }
    }

    /** Returns what is wrong with a value, as a predicate. It does not quote the value. */
    public static Optional<String> flaw(String value) {
        if (value.isBlank()) {
            return Optional.of("is empty");
        }
        if (value.length() > MAX_LENGTH) {
            return Optional.of(
                    "has %d characters; the limit is %d".formatted(value.length(), MAX_LENGTH));
        }
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                return Optional.of(
                        "has a line break or another control character (U+%04X)"
                                .formatted((int) c));
            }
        }
        return Optional.empty();
    }

    /** Returns the values as one text with a line {@code name=value} each; empty for none. */
    public static String text(Map<String, String> values) {
        if (values.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\n");
        new TreeMap<>(values)
                .forEach(
                        (name, value) -> {
                            // A node of 0.5.0 admits any header.
                            if (NAME.matcher(name).matches() && flaw(value).isEmpty()) {
                                text.append(name).append('=').append(value).append('\n');
                            }
                        });
        return text.toString();
    }

    /**
     * Reads values as people type them, {@code name=value} each.
     *
     * @param field the option or parameter, for errors
     */
    public static Map<String, String> typed(String field, List<String> pairs) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : pairs) {
            int sign = pair.indexOf('=');
            if (sign < 0) {
                throw MpregRequestException.field(
                        field, "it must be a name, = and a value, such as tenant=acme");
            }
            String name = pair.substring(0, sign).strip().toLowerCase(Locale.ROOT);
            name = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
            checkName(field, name);
            if (values.put(name, pair.substring(sign + 1).strip()) != null) {
                throw MpregRequestException.field(field, "it has '" + name + "' twice");
            }
        }
        check(values);
        return values;
    }

    /** Returns the values of a {@link #text}. */
    public static Map<String, String> ofText(String text) {
        Map<String, String> values = new TreeMap<>();
        for (String line : text.split("\n", -1)) {
            int sign = line.indexOf('=');
            if (sign > 0) {
                values.put(line.substring(0, sign), line.substring(sign + 1));
            }
        }
        return values;
    }

    /** Returns the part by which the {@link #text} of some values shows that it has this one. */
    public static String line(String name, String value) {
        return "\n" + name + "=" + value + "\n";
    }
}
