package io.mpreg.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Topics are matched in this package only: no other source takes a pattern apart. */
class OneMatcherTest {

    private static final Path SOURCES = Path.of("src/main/java");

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
                    "Holding.java",
                    "LinkQueues.java",
                    "ServerTls.java",
                    "ClusterTickets.java",
                    "Arithmetic.java",
                    "SelectorGrammar.java",
                    "UnguaranteedCopies.java",
                    "PermissionKeys.java");

    @Test
    void nobodyElseComparesSegments() throws IOException {
        List<String> others =
                sources().stream()
                        .filter(file -> !relative(file).startsWith("io/mpreg/engine/topic/"))
                        .filter(file -> !OTHER_DOTS.contains(file.getFileName().toString()))
                        .filter(file -> takesApart(text(file)))
                        .map(OneMatcherTest::relative)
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

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static String relative(Path file) {
        return SOURCES.relativize(file).toString().replace('\\', '/');
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
