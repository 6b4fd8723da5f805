package io.mpreg.wire.name;

import io.mpreg.api.MpregRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A list of comparisons that a version must all satisfy.
 *
 * @param text the constraint as the caller wrote it
 * @param bounds the comparisons; an empty list admits every version
 */
public record VersionConstraint(String text, List<Bound> bounds) {

    /** Every version fits. */
    public static final VersionConstraint ANY = new VersionConstraint("", List.of());

    public VersionConstraint {
        bounds = List.copyOf(bounds);
    }

    /**
     * Parses comma-separated comparisons. A version without an operator must match exactly.
     *
     * @param field the field name for the error text
     * @throws MpregRequestException if the text is anything else
     */
    public static VersionConstraint parse(String field, String text) {
        if (text.isBlank()) {
            return ANY;
        }
        List<Bound> bounds = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            bounds.add(Bound.parse(field, part.strip()));
        }
        return new VersionConstraint(text, bounds);
    }

    /** Returns whether a version fits. */
    public boolean admits(Version version) {
        for (Bound bound : bounds) {
            if (!bound.operator.accepts.test(version.compareTo(bound.version))) {
                return false;
            }
        }
        return true;
    }

    /** One comparison. */
    public record Bound(Operator operator, Version version) {

        private static Bound parse(String field, String part) {
            if (part.isEmpty()) {
                throw MpregRequestException.field(field, "a comparison between commas is empty");
            }
            for (Operator operator : Operator.values()) {
                if (part.startsWith(operator.sign)) {
                    String version = part.substring(operator.sign.length()).strip();
                    return new Bound(operator, Version.parse(field, version));
                }
            }
            return new Bound(Operator.SAME, Version.parse(field, part));
        }
    }

    /** A comparison operator. An operator that is a prefix of another is listed after it. */
    public enum Operator {
        AT_LEAST(">=", c -> c >= 0),
        AT_MOST("<=", c -> c <= 0),
        SAME("==", c -> c == 0),
        ABOVE(">", c -> c > 0),
        BELOW("<", c -> c < 0),
        EQUAL("=", c -> c == 0);

        private final String sign;

        @SuppressWarnings("ImmutableEnumChecker") // the predicates are stateless
        private final IntPredicate accepts;

        Operator(String sign, IntPredicate accepts) {
            this.sign = sign;
            this.accepts = accepts;
        }
    }
}
