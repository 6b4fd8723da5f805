package io.mpreg.it.compatibility.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.mpreg.it.compatibility.twin.Comparison.Verdict;
import io.mpreg.it.compatibility.twin.program.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The twin runs report each steady difference that no correction explains. */
class ComparisonTest {
    private static final String ENTRY =
            """
            # a comment

            A message was lost.
              setup: outbox
              subject: got m\\d: rows
                was: nothing
                now: 1
            """;

    private final Comparison comparison = new Comparison(Correction.parse(ENTRY));

    private static Trace trace(String setup, String... subjectsAndValues) {
        Map<String, String> observations = new LinkedHashMap<>();
        for (int i = 0; i < subjectsAndValues.length; i += 2) {
            observations.put(subjectsAndValues[i], subjectsAndValues[i + 1]);
        }
        return new Trace(List.of(setup), observations);
    }

    private List<String> breaks(Trace release, Trace today) {
        return comparison.judge(List.of(release), List.of(today)).breaks().stream()
                .map(Difference::subject)
                .toList();
    }

    @Test
    void aChangedAMissingAndANewObservationAreBreaks() {
        assertThat(
                        breaks(
                                trace("", "same", "1", "changed", "1", "missing", "1"),
                                trace("", "same", "1", "changed", "2", "new", "1")))
                .containsExactly("changed", "missing", "new");
    }

    @Test
    void timesMayDifferByTheirTolerance() {
        assertThat(
                        breaks(
                                trace(
                                        "",
                                        "near",
                                        "[20~6s]",
                                        "far",
                                        "20~6s",
                                        "second",
                                        "1~0s 2~0s",
                                        "text",
                                        "a 1~6s"),
                                trace(
                                        "",
                                        "near",
                                        "[26~6s]",
                                        "far",
                                        "13~6s",
                                        "second",
                                        "1~0s 3~0s",
                                        "text",
                                        "b 1~6s")))
                .containsExactly("far", "second", "text");
    }

    @Test
    void anEntryHidesNoOtherSubjectValueOrSetup() {
        assertThat(
                        breaks(
                                trace("outbox"),
                                trace(
                                        "outbox",
                                        "got m1: rows",
                                        "1",
                                        "got m2: rows",
                                        "11",
                                        "got m1: tries",
                                        "1")))
                .containsExactly("got m2: rows", "got m1: tries");
        assertThat(breaks(trace("outbox", "got m1: rows", "1"), trace("outbox"))).hasSize(1);
        assertThat(breaks(trace("plain"), trace("plain", "got m1: rows", "1"))).hasSize(1);
    }

    @Test
    void aRuleIsStaleUntilADifferenceNeedsIt() {
        breaks(trace("outbox", "got m1: rows", "1"), trace("outbox", "got m1: rows", "1"));
        assertThat(comparison.stale()).hasSize(1);

        breaks(trace("outbox"), trace("outbox", "got m1: rows", "1"));
        assertThat(comparison.stale()).isEmpty();
    }

    @Test
    void aDifferenceThatOneRunLacksIsUnsteadyAndNoBreak() {
        Trace one = trace("", "depth", "1");
        Trace two = trace("", "depth", "2");

        Verdict verdict = comparison.judge(List.of(one, one), List.of(two, one));

        assertThat(verdict.breaks()).isEmpty();
        assertThat(verdict.unsteady()).containsExactly(new Difference("", "depth", "2", "1"));
    }

    @Test
    void aCorrectedRaceIsUnsteadyOnlyToday() {
        Trace kept = trace("outbox", "got m1: rows", "1");
        List<Trace> racing = List.of(kept, trace("outbox"));

        assertThat(comparison.judge(racing, List.of(kept, kept)).unsteady()).isEmpty();
        assertThat(comparison.judge(List.of(kept, kept), racing).unsteady()).hasSize(1);
    }

    @Test
    void aBroadOrIncompleteEntryIsRefused() {
        for (String entry :
                List.of(
                        ENTRY.replace("now: 1", "now: .*"),
                        ENTRY.replace("was: nothing", "was: \\w+"),
                        ENTRY.replace("got m\\d: rows", "."),
                        ENTRY.replace("    now: 1\n", ""),
                        "A message was lost.\n")) {
            assertThatIllegalArgumentException()
                    .as(entry)
                    .isThrownBy(() -> Correction.parse(entry));
        }
    }
}
