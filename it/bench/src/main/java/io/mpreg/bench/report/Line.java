package io.mpreg.bench.report;

import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One line of output for programs: a kind and a JSON object. */
public record Line(Kind kind, Map<?, ?> fields) {

    private static final Pattern FORM = Pattern.compile("(RUN|RESULT|RATIO|END)\\s+(\\{.*)");

    /** The first word of a line. */
    public enum Kind {
        RUN,
        RESULT,
        RATIO,
        END
    }

    /**
     * Reads a line; returns nothing for other output.
     *
     * @throws IllegalArgumentException if the line is damaged
     */
    static Optional<Line> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        try {
            Object fields = Json.parse(form.group(2).getBytes(StandardCharsets.UTF_8));
            return Optional.of(
                    new Line(
                            Kind.valueOf(form.group(1)),
                            (Map<?, ?>) Objects.requireNonNull(fields)));
        } catch (JsonException e) {
            throw new IllegalArgumentException("damaged JSON: " + e.getMessage(), e);
        }
    }

    /** Returns a field as text, which is empty if the field is missing. */
    public String text(String field) {
        return Objects.toString(fields.get(field), "");
    }

    /** Returns a numeric field, or NaN if there is none. */
    public double number(String field) {
        return fields.get(field) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    public String metric() {
        return text("metric");
    }

    /** Returns the peer's name, which is empty in a result of MPREG. */
    public String peer() {
        return text("peer");
    }

    public double median() {
        return number("median");
    }

    public double min() {
        return number("min");
    }

    public double max() {
        return number("max");
    }

    /**
     * Returns whether more is better. That holds for rates; all other metrics are times or sizes.
     */
    public boolean isRate() {
        return metric().matches(".*_per_(cpu_)?s(econd)?");
    }

    /** Returns a sorted copy of the settings, as text. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        if (fields.get("settings") instanceof Map<?, ?> all) {
            all.forEach((key, value) -> settings.put(String.valueOf(key), String.valueOf(value)));
        }
        return settings;
    }

    @Override
    public String toString() {
        return kind + " " + new String(Json.write(fields), StandardCharsets.UTF_8);
    }
}
