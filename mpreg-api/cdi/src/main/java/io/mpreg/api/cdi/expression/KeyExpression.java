package io.mpreg.api.cdi.expression;

import io.mpreg.api.cache.CacheKey;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Advice;
import io.mpreg.wire.Mistakes;
import io.mpreg.wire.name.SegmentEscape;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text with placeholders for method parameters and their properties, such as {@code
 * prices.{order.customer.id}}. A carried value, as in <code>{carried.tenant}</code>, is a property
 * of a further argument behind the method's own.
 *
 * @param parts the literals and placeholders, in order
 */
public record KeyExpression(List<Part> parts) {

    private static final String CARRIED = "carried";
    private static final String EMPTY = CacheKey.segment("");
    private static final Set<String> MISSING = Set.of(EMPTY, CacheKey.segment(null));

    /** A literal or a placeholder. */
    interface Part {

        /** Returns the text for these arguments. */
        String text(@Nullable Object[] arguments, Function<@Nullable Object, String> form);
    }

    private record Literal(String literal) implements Part {
        @Override
        public String text(@Nullable Object[] arguments, Function<@Nullable Object, String> form) {
            return literal;
        }
    }

    private record Placeholder(int parameter, ValuePath path, boolean carried) implements Part {
        Placeholder(int parameter, ValuePath path) {
            this(parameter, path, false);
        }

        @Override
        public String text(@Nullable Object[] arguments, Function<@Nullable Object, String> form) {
            return form.apply(path.of(arguments[parameter]));
        }
    }

    /** Returns the default expression: one segment for each parameter. */
    public static KeyExpression ofAll(Method method) {
        if (method.getParameterCount() == 0) {
            throw new IllegalArgumentException(
                    "it has no parameters that could be the key; name one, such as key = \"all\"");
        }
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < method.getParameterCount(); i++) {
            if (i > 0) {
                parts.add(new Literal("."));
            }
            parts.add(new Placeholder(i, new ValuePath("{" + i + "}", List.of())));
        }
        return new KeyExpression(List.copyOf(parts));
    }

    /**
     * Parses an expression.
     *
     * @throws IllegalArgumentException if the expression is invalid
     */
    public static KeyExpression parse(String text, Method method) {
        return parse(text, path -> placeholder(path, method));
    }

    /**
     * Parses an expression whose placeholders are properties of one value, the only argument.
     *
     * @throws IllegalArgumentException if the expression is invalid
     */
    public static KeyExpression ofValue(String text, Class<?> type) {
        return parse(
                text,
                path -> {
                    ValuePath values = new ValuePath("{" + path + "}", steps(path));
                    values.checkStrictly(type);
                    return new Placeholder(0, values);
                });
    }

    /** Returns whether the text between two braces is a parameter, or a path into one. */
    public static boolean namesParameter(String path, Method method) {
        try {
            placeholder(path, method);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static KeyExpression parse(String text, Function<String, Part> placeholder) {
        List<Part> parts = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int open = text.indexOf('{', at);
            int end = open < 0 ? text.length() : open;
            if (text.indexOf('}', at) >= 0 && text.indexOf('}', at) < end) {
                throw new IllegalArgumentException("'" + text + "' has a } without its {");
            }
            if (end > at) {
                parts.add(new Literal(text.substring(at, end)));
            }
            if (open < 0) {
                break;
            }
            int close = text.indexOf('}', open);
            if (close < 0) {
                throw new IllegalArgumentException("'" + text + "' has a { without its }");
            }
            parts.add(placeholder.apply(text.substring(open + 1, close)));
            at = close + 1;
        }
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("an expression is empty");
        }
        return new KeyExpression(List.copyOf(parts));
    }

    private static List<String> steps(String path) {
        List<String> steps = List.of(path.split("\\.", -1));
        if (steps.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("{" + path + "} has an empty step");
        }
        return steps;
    }

    private static Part placeholder(String path, Method method) {
        List<String> steps = steps(path);
        if (steps.size() == 2
                && steps.get(0).equals(CARRIED)
                && Stream.of(method.getParameters())
                        .noneMatch(one -> one.getName().equals(CARRIED))) {
            return new Placeholder(
                    method.getParameterCount(),
                    new ValuePath("{" + path + "}", steps.subList(1, 2)),
                    true);
        }
        int parameter = parameter(steps.get(0), method);
        ValuePath values = new ValuePath("{" + path + "}", steps.subList(1, steps.size()));
        values.check(method.getParameterTypes()[parameter]);
        return new Placeholder(parameter, values);
    }

    private static int parameter(String name, Method method) {
        int count = method.getParameterCount();
        if (name.chars().allMatch(c -> c >= '0' && c <= '9')) {
            if (name.length() < 4 && Integer.parseInt(name) < count) {
                return Integer.parseInt(name);
            }
            throw new IllegalArgumentException(
                    "{" + name + "} is beyond its " + count + " parameters");
        }
        for (int i = 0; i < count; i++) {
            if (!method.getParameters()[i].isNamePresent()) {
                throw new IllegalArgumentException(
                        "{"
                                + name
                                + "} cannot be found, because the names of parameters are not in"
                                + " the class file; compile with -parameters, or write {"
                                + i
                                + "}");
            }
            if (method.getParameters()[i].getName().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("it has no parameter '" + name + "'");
    }

    /** Returns the names of the carried values in some expressions. */
    public static List<String> carried(List<KeyExpression> expressions) {
        return expressions.stream()
                .flatMap(expression -> expression.parts.stream())
                .flatMap(
                        part ->
                                part instanceof Placeholder at && at.carried()
                                        ? at.path().steps().stream()
                                        : Stream.empty())
                .distinct()
                .toList();
    }

    /** Returns the key for these arguments. Each placeholder is escaped to one segment. */
    public String key(@Nullable Object[] arguments) {
        return CacheKey.bounded(segments(arguments));
    }

    /**
     * Returns the text for these arguments, however long. Each placeholder is escaped to one
     * segment.
     */
    public String segments(@Nullable Object[] arguments) {
        return text(arguments, CacheKey::segment);
    }

    /**
     * Returns the {@link #segments} of a topic or lock, for which a missing value is a mistake.
     *
     * @param subject the annotation, for the message
     * @throws io.mpreg.api.MpregRequestException for such a value, if the edition refuses it
     */
    public String name(@Nullable Object[] arguments, Supplier<String> subject, Edition edition) {
        return name(arguments, subject, edition, CacheKey::segment);
    }

    /**
     * Returns the {@link #name} of a topic, which keeps the marks of its values if the edition
     * does.
     */
    public String topic(@Nullable Object[] arguments, Supplier<String> subject, Edition edition) {
        return name(arguments, subject, edition, value -> topicSegment(value, subject, edition));
    }

    private static String topicSegment(
            @Nullable Object value, Supplier<String> subject, Edition edition) {
        String escaped = CacheKey.segment(value);
        if (escaped.indexOf('%') < 0 || MISSING.contains(escaped)) {
            return escaped;
        }
        String marked = SegmentEscape.withMarks(SegmentEscape.text(escaped));
        if (edition.has(EditionOption.TOPIC_MARKS)) {
            return marked;
        }
        if (!marked.equals(escaped)) {
            Advice.warn(
                    subject.get() + " marks",
                    "%s: the marks of '%s' are escaped, so a pattern must have '%s' in its place; to keep them, set %s=true"
                            .formatted(
                                    subject.get(),
                                    marked,
                                    escaped,
                                    EditionOption.TOPIC_MARKS.key()));
        }
        return escaped;
    }

    private String name(
            @Nullable Object[] arguments,
            Supplier<String> subject,
            Edition edition,
            Function<@Nullable Object, String> form) {
        StringBuilder name = new StringBuilder();
        for (Part part : parts) {
            String text = part.text(arguments, form);
            if (part instanceof Placeholder at && MISSING.contains(text)) {
                String source = at.path().source();
                Mistakes.report(
                        edition,
                        subject.get(),
                        source,
                        "%s is %s, so the name has '%s' in its place; give it a value"
                                .formatted(source, text.equals(EMPTY) ? "empty" : "null", text));
            }
            name.append(text);
        }
        return name.toString();
    }

    /**
     * Returns a hash that tells apart calls whose keys are equal: those of two applications, the
     * arguments {@code "a-b", "c"} and {@code "a", "b-c"} of <code>{0}-{1}</code>, or {@code 1} and
     * {@code "1"}.
     */
    public long distinction(String application, @Nullable Object[] arguments) {
        long hash = ArgumentHash.add(0, application);
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i) instanceof Placeholder at) {
                Object value = at.path().of(arguments[at.parameter()]);
                hash =
                        endsVisibly(i)
                                ? ArgumentHash.addDelimited(hash, value)
                                : ArgumentHash.add(hash, value);
            }
        }
        return hash;
    }

    /**
     * Returns whether a part is the last one or is followed by a dot, which no escaped value has.
     */
    private boolean endsVisibly(int part) {
        return part == parts.size() - 1
                || (parts.get(part + 1) instanceof Literal next && next.literal().contains("."));
    }

    /** Returns the text for these arguments, without escaping. */
    public String plain(@Nullable Object[] arguments) {
        return text(arguments, CacheKey::text);
    }

    private String text(@Nullable Object[] arguments, Function<@Nullable Object, String> form) {
        if (parts.size() == 1) {
            return parts.get(0).text(arguments, form);
        }
        StringBuilder text = new StringBuilder();
        parts.forEach(part -> text.append(part.text(arguments, form)));
        return text.toString();
    }
}
