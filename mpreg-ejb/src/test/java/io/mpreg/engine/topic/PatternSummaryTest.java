package io.mpreg.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PatternSummaryTest {
    private final Set<String> entries = new HashSet<>();

    @Test
    void everyPatternIsCoveredAtEveryStep() {
        Random random = new Random(1);
        List<String> live = new ArrayList<>();
        PatternSummary summary =
                new PatternSummary(
                        40,
                        12_000,
                        entry -> assertThat(entries.add(entry)).isTrue(),
                        entry -> {
                            assertThat(entries.remove(entry)).isTrue();
                            live.forEach(this::assertCovered);
                        });
        for (int round = 0; round < 20; round++) {
            int letters = 2 + round;
            for (int i = 0; i < 120; i++) {
                String pattern =
                        random.ints(1 + random.nextInt(4), 0, letters)
                                .mapToObj(at -> "" + "ab*c#defghijklmnopqrst".charAt(at))
                                .collect(Collectors.joining("."));
                summary.add(pattern);
                live.add(pattern);
                assertCovered(pattern);
                if (i % 4 == 0) {
                    summary.remove(live.remove(random.nextInt(live.size())));
                }
                assertThat(entries).hasSizeLessThanOrEqualTo(40);
            }
            while (live.size() > 5) {
                summary.remove(live.remove(random.nextInt(live.size())));
            }
            assertThat(entries).isEqualTo(Set.copyOf(live));
        }
    }

    private void assertCovered(String pattern) {
        assertThat(
                        entries.contains(pattern)
                                || entries.stream()
                                        .anyMatch(
                                                entry ->
                                                        TopicPattern.of(entry)
                                                                .covers(TopicPattern.of(pattern))))
                .as(pattern)
                .isTrue();
    }

    @Test
    void twoMillionPatternsTakeFewEntriesAndLeaveSmallBranchesExact() {
        PatternSummary summary = new PatternSummary(20_000, entries::add, entries::remove);
        summary.add("orders.*.created");
        int most = 0;
        for (int i = 0; i < 2_000_000; i++) {
            summary.add("t" + i % 300 + "." + i / 300);
            most = i < 20_000 ? 0 : Math.max(most, entries.size());
        }
        assertThat(most).isLessThan(1_300);
        assertThat(entries).contains("orders.*.created", "t7.#").hasSize(301);
    }

    @Test
    void controlPatternsKeepTheirFirstSegment() {
        PatternSummary summary = new PatternSummary(2, 0, entries::add, entries::remove);
        List.of("mpreg.a", "mpreg.b.c", "mpreg.*.d").forEach(summary::add);
        assertThat(entries).containsExactly("mpreg.#");
    }
}
