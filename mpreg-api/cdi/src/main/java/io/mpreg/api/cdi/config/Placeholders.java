package io.mpreg.api.cdi.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.text.SavedText;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The expansion of placeholders in the members of annotations, by the grammar of MicroProfile
 * Config: <code>${key}</code> and <code>${key:default}</code>, where key and default may have
 * placeholders themselves, and <code>\${</code> for the two characters.
 *
 * @param configuration returns the value of a key, if it is set
 */
public record Placeholders(Function<String, Optional<String>> configuration) {

    private static final String OPENING = "${";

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
        return replaced(member, text, literal).strip();
    }

    private String replaced(String member, String text, Predicate<String> literal) {
        StringBuilder expanded = new StringBuilder();
        int at = 0;
        for (int open = text.indexOf(OPENING); open >= 0; open = text.indexOf(OPENING, at)) {
            int inner = open + OPENING.length();
            if (open > at && text.charAt(open - 1) == '\\') {
                expanded.append(text, at, open - 1).append(OPENING);
                at = inner;
                continue;
            }
            int close = find('}', text, inner);
            if (close < 0) {
                throw malformed(member, text);
            }
            expanded.append(text, at, open)
                    .append(value(member, text.substring(inner, close), literal));
            at = close + 1;
        }
        return expanded.append(text, at, text.length()).toString();
    }

    /** Returns the position of a character outside further braces, or -1. */
    private static int find(char wanted, String text, int from) {
        int depth = 0;
        for (int at = from; at < text.length(); at++) {
            char found = text.charAt(at);
            if (found == wanted && depth == 0) {
                return at;
            }
            depth += found == '{' ? 1 : found == '}' ? -1 : 0;
        }
        return -1;
    }

    /** Returns whether a text is nothing but one placeholder. */
    public static boolean isOne(String text) {
        return text.startsWith(OPENING) && find('}', text, OPENING.length()) == text.length() - 1;
    }

    /* A default is expanded only if it is needed. */
    private String value(String member, String inner, Predicate<String> literal) {
        int colon = find(':', inner, 0);
        String name = colon < 0 ? inner : inner.substring(0, colon);
        if (colon < 0 && !name.isEmpty() && literal.test(name)) {
            return OPENING + name + "}";
        }
        String key = replaced(member, name, any -> false);
        if (key.isBlank()) {
            throw malformed(member, OPENING + inner + "}");
        }
        Optional<String> value = lookUp(member, key);
        if (value.isEmpty() && colon < 0) {
            throw MpregRequestException.field(
                    member,
                    key + " is not set; set it, or give a default as in ${" + key + ":...}");
        }
        return SavedText.strip(
                value.orElseGet(() -> replaced(member, inner.substring(colon + 1), literal)));
    }

    private Optional<String> lookUp(String member, String key) {
        try {
            return configuration.apply(key).filter(value -> !value.isBlank());
        } catch (MpregConfigException e) {
            throw MpregRequestException.field(member, String.valueOf(e.getMessage()));
        }
    }

    private static MpregRequestException malformed(String member, String text) {
        return MpregRequestException.field(
                member, "it is '" + text + "'; write a placeholder as ${key} or ${key:default}");
    }
}
