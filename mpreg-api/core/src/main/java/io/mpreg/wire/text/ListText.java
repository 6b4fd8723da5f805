package io.mpreg.wire.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A list as people write it in a configuration value or an option.
 *
 * <p>Commas, semicolons and line breaks separate items, except within double quotes, and empty
 * items are dropped. Quotes around an item or the whole list are removed, and so are square
 * brackets around the list.
 *
 * <p>A properties file has no remarks behind values, so the words of one would become items, and
 * its {@code #} the pattern that matches everything. A remark is therefore refused. It is told from
 * an item by having only blanks between its sign and a neighbouring word.
 *
 * <p><b>Failure.</b> {@link MalformedTextException} for a remark or an unpaired quote.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class ListText {

    private static final String BLANK = SavedText.BLANK;
    private static final Pattern FIELD = Pattern.compile("[^" + BLANK + "]+");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*+\"|[^,;" + BLANK + "])++");
    private static final Pattern RULE_PART = Pattern.compile("(\\w+=\\()|,|[^," + BLANK + "]+");
    private static final Pattern EQUALS = Pattern.compile("[" + BLANK + "]*=[" + BLANK + "]*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern BRACKETED = Pattern.compile("(?s)\\[.*]");
    private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[“”„«‘].*");
    private static final Pattern REMARK_SIGN = Pattern.compile("#+|--|//[^/]*");

    /** The remark of an INI file: a semicolon beside a blank, followed by several plain words. */
    private static final Pattern SEMICOLON_REMARK =
            Pattern.compile("(?:\\h;|;\\h)\\h*\\p{L}+(?:\\h+\\p{L}+)++$");

    /** The two patterns of a subscription to all topics and all events, which are no remark. */
    private static final List<String> EVERYTHING = List.of("#", "mpreg.#");

    private final String text;
    private final List<MatchResult> words;

    private ListText(String text) {
        this.text = text;
        this.words = WORD.matcher(text).results().toList();
    }

    /** Reads a list. */
    public static ListText of(String text) {
        String plain = SavedText.strip(text);
        if (plain.chars().filter(c -> c == '"').count() % 2 != 0) {
            throw new MalformedTextException("a double quote is not closed");
        }
        ListText list =
                new ListText(BRACKETED.matcher(plain).matches() ? inner(plain) : unquoted(plain));
        if (list.written().stream().anyMatch(TYPOGRAPHIC_QUOTE.asMatchPredicate())) {
            throw new MalformedTextException("it has typographic quotes; use \"");
        }
        return list;
    }

    /** Returns the items of a list in which blanks separate as well, such as patterns. */
    public List<String> words() {
        if (SEMICOLON_REMARK.matcher(text).find()) {
            throw remark(";");
        }
        return words(0, words.size());
    }

    /** Returns a range of {@link #written} as a list of its own. */
    public List<String> words(int from, int to) {
        List<String> part = written().subList(from, to);
        boolean everything = part.size() == 2 && part.containsAll(EVERYTHING);
        for (int i = from + 1; i < to && !everything; i++) {
            if (gap(i).chars().noneMatch(c -> c == ',' || c == ';')) {
                refuseRemark(word(i - 1));
                refuseRemark(word(i));
            }
        }
        return part.stream().map(ListText::unquoted).toList();
    }

    /** Returns the words unchecked and with their quotes, to find the lists within a sentence. */
    public List<String> written() {
        return words.stream().map(MatchResult::group).toList();
    }

    /** Returns the items of a list whose items may have blanks, such as roles or files. */
    public List<String> entries() {
        return grouped(i -> gap(i).chars().anyMatch(c -> ",;\r\n".indexOf(c) >= 0));
    }

    /** Returns the items of a list of URLs with schemes, whose passwords may have semicolons. */
    public List<String> urls() {
        return grouped(i -> !gap(i).matches(";+") || word(i).matches("\\W?\\w+://.*"));
    }

    private List<String> grouped(IntPredicate beginsItem) {
        var unused = words(0, words.size());
        List<String> entries = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= words.size(); i++) {
            if (i == words.size() || beginsItem.test(i)) {
                entries.add(
                        unquoted(text.substring(words.get(first).start(), words.get(i - 1).end())));
                first = i;
            }
        }
        return List.copyOf(entries);
    }

    /** Removes the blanks around each {@code =}, so that an option and its value are one word. */
    public static String joinOptions(String text) {
        return EQUALS.matcher(text).replaceAll("=");
    }

    /**
     * Splits a rule at blanks only. Quotes and signs stay, because the form of the rule leaves no
     * room for a remark.
     */
    public static List<String> fields(String rule) {
        return FIELD.matcher(rule).results().map(MatchResult::group).toList();
    }

    /** Splits comma-separated rules into their {@link #fields}. */
    public static List<List<String>> rules(String text) {
        return Stream.of(text.split(","))
                .map(ListText::fields)
                .filter(rule -> !rule.isEmpty())
                .toList();
    }

    /**
     * Splits like {@link #rules}, but an option of the form {@code name=(...)} is one field, with
     * the blanks, commas, quoted texts and further parentheses in it.
     */
    public static List<List<String>> rulesWithConditions(String text) {
        List<List<String>> rules = new ArrayList<>(List.of(new ArrayList<>()));
        Matcher next = RULE_PART.matcher(text);
        for (int at = 0; next.find(at); ) {
            at = next.group(1) == null ? next.end() : endOfCondition(text, next.end());
            String field = text.substring(next.start(), at);
            if (field.equals(",")) {
                rules.add(new ArrayList<>());
            } else {
                rules.get(rules.size() - 1).add(field);
            }
        }
        rules.removeIf(List::isEmpty);
        return rules;
    }

    /* Returns the position after the closing parenthesis, or else the end of the text. */
    private static int endOfCondition(String text, int from) {
        int depth = 1;
        char quote = 0;
        int at = from;
        while (depth > 0 && at < text.length()) {
            char c = text.charAt(at++);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '\'' || c == '"') {
                quote = c;
            } else if (c == '(' || c == ')') {
                depth += c == '(' ? 1 : -1;
            }
        }
        return at;
    }

    /**
     * Returns a value that is one name. Quotes are refused, because earlier versions took them as a
     * part of the name.
     */
    public static String single(String text) {
        if (QUOTED.matcher(text).matches() || TYPOGRAPHIC_QUOTE.matcher(text).matches()) {
            throw new MalformedTextException("its quotes would be a part of the name; remove them");
        }
        fields(text).stream().skip(1).forEach(ListText::refuseRemark);
        return text;
    }

    private String word(int index) {
        return words.get(index).group();
    }

    /** Returns the separators before a word. */
    private String gap(int index) {
        return text.substring(words.get(index - 1).end(), words.get(index).start());
    }

    private static void refuseRemark(String word) {
        if (REMARK_SIGN.matcher(word).matches()) {
            throw remark(word);
        }
    }

    private static MalformedTextException remark(String sign) {
        return new MalformedTextException(
                "'" + sign + "' seems to begin a remark; put remarks on lines of their own");
    }

    private static String unquoted(String text) {
        return QUOTED.matcher(text).matches() ? inner(text) : text;
    }

    private static String inner(String text) {
        return text.substring(1, text.length() - 1);
    }
}
