package io.mpreg.api.cdi.cache;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A constant key that names a parameter, as {@code #customer} or {@code customer} do in other
 * libraries. The key stays as it is, because programs may invalidate it, but the parameter tells
 * its calls apart, so that no caller gets the result of another.
 *
 * @param meant the placeholder that its author probably meant
 */
record MistakenKey(String meant, KeyExpression expression) {

    private static final Pattern FOREIGN = Pattern.compile("(#(?:[pa](?=\\d))?)?([\\p{L}\\d_$.]+)");

    /** Returns the mistake in a key of a method, if it has one. */
    static Optional<MistakenKey> of(String key, Method method) {
        Matcher parts = FOREIGN.matcher(key.strip());
        // Digits alone are a constant, but #p0 is a position.
        if (!parts.matches()
                || (parts.group(1) == null && Character.isDigit(parts.group(2).charAt(0)))) {
            return Optional.empty();
        }
        Optional<MistakenKey> named = parse("{" + parts.group(2) + "}", method);
        if (named.isPresent() || parts.group(1) == null) {
            return named;
        }
        return parse(
                IntStream.range(0, method.getParameterCount())
                        .mapToObj(i -> "{" + i + "}")
                        .collect(Collectors.joining(".")),
                method);
    }

    private static Optional<MistakenKey> parse(String text, Method method) {
        try {
            return Optional.of(new MistakenKey(text, KeyExpression.parse(text, method)));
        } catch (IllegalArgumentException noSuchParameter) {
            return Optional.empty();
        }
    }

    /** Returns a hash of the argument. One that can be no key equals no other. */
    long distinction(@Nullable Object[] arguments) {
        try {
            return ArgumentHash.add(0, expression.key(arguments));
        } catch (RuntimeException noKey) {
            return ThreadLocalRandom.current().nextLong();
        }
    }

    String warning(String key) {
        return "key \""
                + key
                + "\" is a constant, so all calls share one entry; write \""
                + meant
                + "\" for the parameter";
    }
}
