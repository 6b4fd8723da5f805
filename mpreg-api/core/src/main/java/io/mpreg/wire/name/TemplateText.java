package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A topic with named parameters. <code>{name}</code> takes one segment, <code>{name+}</code> one or
 * more, and <code>{name%}</code> any text, which it escapes.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class TemplateText {

    private final List<String> segments;
    private final List<Parameter> parameters = new ArrayList<>();
    private final Pattern reader;
    private final boolean digests;

    private record Parameter(int at, String name, boolean escaped, boolean spans) {}

    /** Parses a template that must have the given number of parameters. */
    public TemplateText(String text, int count) {
        segments = List.of(text.split("\\."));
        digests = text.startsWith("mpreg.cache.");
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < segments.size(); i++) {
            String segment = segments.get(i);
            if (segment.startsWith("{")) {
                boolean spans = segment.endsWith("+}");
                parameters.add(
                        new Parameter(
                                i,
                                segment.replaceAll("[{}%+]", ""),
                                segment.endsWith("%}"),
                                spans));
                regex.append(spans ? "\\.(.+)" : "\\.([^.]+)");
            } else {
                regex.append(segment.equals("#") ? "(?:\\..+)?" : Pattern.quote("." + segment));
            }
        }
        if (parameters.size() != count) {
            throw new IllegalArgumentException(
                    "template '" + text + "' must have " + count + " parameters");
        }
        reader = Pattern.compile(regex.toString());
    }

    /** Returns the parameter names in order. */
    public List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /**
     * Fills in the parameters; a missing or null value gives a wildcard. An invalid value is
     * refused by its parameter's name.
     */
    public String fill(@Nullable String... values) {
        List<String> filled = new ArrayList<>(segments);
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            filled.set(parameter.at, segment(parameter, i < values.length ? values[i] : null));
        }
        return String.join(".", filled);
    }

    private String segment(Parameter parameter, @Nullable String value) {
        if (value == null) {
            return parameter.spans ? "#" : "*";
        }
        if (parameter.escaped) {
            return digests ? SegmentEscape.bounded(value) : SegmentEscape.segment(value);
        }
        int count;
        try {
            count = TopicGrammar.checkTopic(value);
        } catch (MpregRequestException invalid) {
            throw MpregRequestException.field(parameter.name, String.valueOf(invalid.getMessage()));
        }
        if (count > 1 && !parameter.spans) {
            throw MpregRequestException.field(
                    parameter.name, "'" + value + "' is more than one segment of a topic");
        }
        return value;
    }

    /**
     * Extracts the parameter values from a topic; empty if it does not match. A digest stays as it
     * is.
     */
    public Optional<List<String>> read(String topic) {
        Matcher parts = reader.matcher("." + topic);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> values = new ArrayList<>();
        for (Parameter parameter : parameters) {
            String part = parts.group(values.size() + 1);
            values.add(
                    parameter.escaped && !part.startsWith(SegmentEscape.DIGEST)
                            ? SegmentEscape.text(part)
                            : part);
        }
        return Optional.of(List.copyOf(values));
    }

    @Override
    public String toString() {
        return String.join(".", segments);
    }
}
