package io.mpreg.api.cdi.cache;

import io.mpreg.api.cdi.expression.ArgumentHash;
import io.mpreg.api.cdi.expression.KeyExpression;
import java.lang.reflect.Method;
import java.util.List;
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

    /** A variable within a longer expression, such as {@code #customer + '-' + #article}. */
    private static final Pattern VARIABLE = Pattern.compile("(?<![\\p{L}\\d])#[\\p{L}_]");

    /** Returns the mistake in a key of a method, if it has one. */
    static Optional<MistakenKey> of(String key, Method method) {
        Matcher parts = FOREIGN.matcher(key.strip());
        // Digits alone are a constant, but #p0 is a position.
        Optional<MistakenKey> named =
                parts.matches() && !Character.isDigit(parts.group().charAt(0))
                        ? parse("{" + parts.group(2) + "}", method)
                        : Optional.empty();
        if (named.isPresent() || key.contains("{") || !VARIABLE.matcher(key).find()) {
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
            return Optional.of(KeyExpression.parse(text, method))
                    .filter(expression -> KeyExpression.carried(List.of(expression)).isEmpty())
                    .map(expression -> new MistakenKey(text, expression));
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
