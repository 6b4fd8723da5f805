package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Topics are matched in this package only: no other source takes a pattern apart. */
class OneMatcherTest {

    /** Wildcard literals, which every matcher needs. */
    private static final Pattern WILDCARD = Pattern.compile("'[*#]'|\"[*#]\"\\s*\\.equals|\"\\*\"");

    /** Ways to split a topic at its dots. */
    private static final Pattern CUT =
            Pattern.compile(
                    "split\\(\"(\\\\\\\\\\.|\\[\\.])\"|indexOf\\('\\.'|StringTokenizer|splitAsStream");

    /**
     * Files that split other dotted text, have other wildcards, or build topics without matching
     * them.
     */
    private static final Set<String> OTHER_DOTS =
            Set.of(
                    "RegionEventFilter.java",
                    "InvalidationTrigger.java",
                    "KeyPattern.java",
                    "EventMatcher.java",
                    "EventPlanner.java",
                    "Moment.java",
                    "PatternJoin.java",
                    "AuditLog.java",
                    "EntityTag.java",
                    "DeliveryReceipt.java",
                    "Holding.java",
                    "LinkQueues.java",
                    "ServerTls.java",
                    "ClusterTickets.java",
                    "Arithmetic.java",
                    "SelectorGrammar.java",
                    "UnguaranteedCopies.java",
                    "PermissionKeys.java");

    @Test
    void nobodyElseComparesSegments() {
        List<String> others =
                Repository.files("^mpreg-ejb(" + SourceRulesTest.PART + ")?/src/main/java/")
                        .stream()
                        .filter(file -> !file.contains("io/mpreg/engine/topic/"))
                        .filter(file -> !OTHER_DOTS.contains(file.replaceFirst(".*/", "")))
                        .filter(file -> takesApart(Repository.text(file)))
                        .toList();
        assertThat(others).isEmpty();
    }

    @Test
    void wouldNoticeOne() {
        assertThat(takesApart("for (String s : topic.value().split(\"\\\\.\")) {}")).isTrue();
        assertThat(takesApart("if (pattern.charAt(i) == '#') {}")).isTrue();
        assertThat(takesApart("pattern.matches(topic)")).isFalse();
    }

    private static boolean takesApart(String source) {
        return WILDCARD.matcher(source).find() || CUT.matcher(source).find();
    }
}
