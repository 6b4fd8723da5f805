package io.mpreg.api.cdi.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.text.SavedText;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The expansion of <code>${key}</code> and <code>${key:default}</code> in the members of
 * annotations.
 *
 * @param configuration returns the value of a key, if it is set
 */
public record Placeholders(Function<String, Optional<String>> configuration) {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{([^${}:]+)(?::((?:[^${}]|\\{[^${}]*})*+))?}");

    /**
     * Returns a member's text with the values of its placeholders. An empty value counts as not
     * set, as in MicroProfile Config.
     *
     * @throws MpregRequestException naming the member, if a key has neither value nor default
     */
    public String expand(String member, String text) {
        return expand(member, text, key -> false);
    }

    /**
     * Returns a member's text with the values of some placeholders.
     *
     * @param literal accepts the text between the braces of those that stay
     */
    public String expand(String member, String text, Predicate<String> literal) {
        String expanded =
                PLACEHOLDER
                        .matcher(text)
                        .replaceAll(
                                found ->
                                        Matcher.quoteReplacement(
                                                found.group(2) == null
                                                                && literal.test(found.group(1))
                                                        ? found.group()
                                                        : SavedText.strip(value(member, found))));
        if (PLACEHOLDER.matcher(text).replaceAll("").contains("${")) {
            throw MpregRequestException.field(
                    member,
                    "it is '" + text + "'; write a placeholder as ${key} or ${key:default}");
        }
        return expanded.strip();
    }

    /** Returns whether a text is nothing but one placeholder. */
    public static boolean isOne(String text) {
        return PLACEHOLDER.matcher(text).matches();
    }

    private String value(String member, MatchResult placeholder) {
        String key = placeholder.group(1);
        try {
            return configuration
                    .apply(key)
                    .filter(value -> !value.isBlank())
                    .or(() -> Optional.ofNullable(placeholder.group(2)))
                    .orElseThrow(
                            () ->
                                    MpregRequestException.field(
                                            member,
                                            key
                                                    + " is not set; set it, or give a default as in ${"
                                                    + key
                                                    + ":...}"));
        } catch (MpregConfigException e) {
            throw MpregRequestException.field(member, String.valueOf(e.getMessage()));
        }
    }
}
