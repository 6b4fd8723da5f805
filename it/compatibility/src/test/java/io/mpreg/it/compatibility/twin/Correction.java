package io.mpreg.it.compatibility.twin;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of {@code allowed-differences.txt}, whose head describes the format.
 *
 * @param wrongResult a sentence that the upgrade guide has too
 * @param rules the differences that the correction causes; none if the kit cannot show it
 */
record Correction(String wrongResult, List<Rule> rules) {
    private static final Pattern ENTRY =
            Pattern.compile(
                    "(\\S.*)\n(?:  unseen: \\S.*\n|(?:  setup: (.*)\n)?((?:  subject: .*\n    was: .*\n    now: .*\n)+))");
    private static final Pattern RULE =
            Pattern.compile("  subject: (.*)\n    was: (.*)\n    now: (.*)\n");

    /**
     * A pattern of differences. Setup and subject are searched, and the values match as a whole.
     */
    record Rule(Pattern setup, Pattern subject, Pattern was, Pattern now) {
        Rule {
            for (Pattern value : List.of(was, now)) {
                if (Stream.of("no such value", "NO_SUCH_VALUE", "[no such value]")
                        .anyMatch(value.asMatchPredicate())) {
                    throw new IllegalArgumentException(
                            "'"
                                    + value
                                    + "' allows any value. Name those that the correction explains.");
                }
            }
            if (subject.matcher("no such subject").find()) {
                throw new IllegalArgumentException("'" + subject + "' allows any subject.");
            }
        }

        boolean allows(Difference difference) {
            return setup.matcher(difference.setup()).find()
                    && subject.matcher(difference.subject()).find()
                    && was.matcher(difference.was()).matches()
                    && now.matcher(difference.now()).matches();
        }
    }

    static List<Correction> parse(String file) {
        return Stream.of(file.replaceAll("(?m)^#.*\n", "").split("\n{2,}"))
                .filter(block -> !block.isBlank())
                .map(block -> parseEntry(block.strip() + "\n"))
                .toList();
    }

    private static Correction parseEntry(String block) {
        Matcher entry = ENTRY.matcher(block);
        if (!entry.matches()) {
            throw new IllegalArgumentException(
                    "This entry does not have the format that the head of its file describes:\n"
                            + block);
        }
        Pattern setup = Pattern.compile(Objects.toString(entry.group(2), ""));
        return new Correction(
                entry.group(1),
                RULE.matcher(Objects.toString(entry.group(3), ""))
                        .results()
                        .map(
                                rule ->
                                        new Rule(
                                                setup,
                                                Pattern.compile(rule.group(1)),
                                                Pattern.compile(rule.group(2)),
                                                Pattern.compile(rule.group(3))))
                        .toList());
    }
}
