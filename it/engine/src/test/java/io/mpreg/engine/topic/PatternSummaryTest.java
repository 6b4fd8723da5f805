package io.mpreg.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.node.SimulatedNodes;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    @Tag("slow")
    void twoMillionPatternsCostAnotherNodeUnderAMegabyte(@TempDir Path data) {
        try (SimulatedNodes nodes =
                new SimulatedNodes(1, data).inMemory().start("a", "b", "c", "d", "e")) {
            long heap = usedHeap();
            announceTwoMillion(nodes);
            // The owner's catalog is charged to the four others too.
            long heapEach = (usedHeap() - heap) / 4;
            long sentEach = nodes.network().bytes() / 4;
            System.out.println(
                    "two million patterns cost another node "
                            + heapEach
                            + " bytes of heap and "
                            + sentEach
                            + " bytes of frames");
            assertThat(heapEach).isLessThan(1_000_000);
            assertThat(sentEach).isLessThan(1_000_000);
            Cluster other = nodes.node("b").cluster().orElseThrow();
            assertThat(other.catalog().entries(other.member("a").orElseThrow(), "interest"))
                    .containsKeys("orders.*.created", "t7.#")
                    .hasSize(1_201);
        }
    }

    /* The last 900 patterns stay exact, and nearly fill the summary. */
    private static void announceTwoMillion(SimulatedNodes nodes) {
        BiConsumer<String, Boolean> catalog =
                nodes.node("a").cluster().orElseThrow().catalog().names("interest");
        PatternSummary summary =
                new PatternSummary(
                        20_000,
                        entry -> catalog.accept(entry, true),
                        entry -> catalog.accept(entry, false));
        summary.add("orders.*.created");
        for (int i = 0; i < 2_000_000; i++) {
            summary.add("t" + i % 300 + "." + i / 300);
            if (i % 19_000 == 0) {
                nodes.advance(Duration.ofMillis(20));
            }
        }
        for (int i = 0; i < 900; i++) {
            summary.add("u" + i + ".*.x");
        }
        nodes.advance(Duration.ofMillis(100));
    }

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 100})
    void aSmallLimitBoundsTheEntries(int limit) {
        PatternSummary summary = new PatternSummary(limit, entries::add, entries::remove);
        for (int i = 0; i < 500; i++) {
            String pattern = "t" + i % 3 + "." + i;
            summary.add(pattern);
            assertCovered(pattern);
            assertThat(entries).hasSizeLessThanOrEqualTo(limit);
        }
    }

    @Test
    void controlPatternsKeepTheirFirstSegment() {
        PatternSummary summary = new PatternSummary(2, 0, entries::add, entries::remove);
        List.of("mpreg.a", "mpreg.b.c", "mpreg.*.d").forEach(summary::add);
        assertThat(entries).containsExactly("mpreg.#");
    }
}
