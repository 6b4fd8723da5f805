package io.mpreg.wire.text;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The names with a hyphen in a selector, which its grammar reads as subtractions. */
public final class HyphenatedNames {

    /** A quoted text, or else a word with its hyphens and the comparison with a text after it. */
    private static final Pattern PARTS =
            Pattern.compile(
                    "'[^']*+'|\"[^\"]*+\"|([\\p{L}\\p{N}_$.-]++)(?=(\\s*+(?:=|<>)\\s*+')?)");

    /** A number after a name, as in {@code count-1}, is a subtraction. */
    private static final Pattern NAME =
            Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*+-[\\p{L}_$].*");

    private HyphenatedNames() {}

    /** Returns the advice for the first such name, if a selector has one. */
    public static Optional<String> advice(String selector) {
        return first(selector, false);
    }

    /** Returns the advice for a name that is compared with a text, which is never true. */
    public static Optional<String> mistake(String selector) {
        return first(selector, true);
    }

    private static Optional<String> first(String selector, boolean withText) {
        return PARTS.matcher(selector)
                .results()
                .filter(part -> part.group(1) != null && NAME.matcher(part.group(1)).matches())
                .filter(part -> !withText || part.group(2) != null)
                .findFirst()
                .map(HyphenatedNames::text);
    }

    private static String text(MatchResult part) {
        String name = LogText.of(part.group(1));
        return part.group(2) == null
                ? "%s is a subtraction; write \"%s\" for the header of that name, or put blanks around the minus sign"
                        .formatted(name, name)
                : "%s is a subtraction, which never equals a text; write \"%s\" in double quotes"
                        .formatted(name, name);
    }
}
