package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoveringPatternsTest {

    private final CoveringPatterns covers = new CoveringPatterns();

    private List<String> after(IntFunction<String> pattern) {
        IntStream.range(0, 1_000).forEach(n -> covers.use(TopicPattern.of(pattern.apply(n))));
        return covers.patterns().stream().map(TopicPattern::value).toList();
    }

    @Test
    void theSegmentsThatVaryBecomeWildcardsAndOtherPatternsStay() {
        covers.use(TopicPattern.of("users.created"));
        covers.use(TopicPattern.of("users.deleted"));

        assertThat(
                        after(
                                n ->
                                        n % 3 == 0
                                                ? "t." + n + ".x" + n + ".done"
                                                : "orders."
                                                        + n / 3
                                                        + (n % 3 == 1 ? ".paid" : ".sent")))
                .containsExactlyInAnyOrder(
                        "users.created",
                        "users.deleted",
                        "t.*.*.done",
                        "orders.*.paid",
                        "orders.*.sent");
    }

    @Test
    void everyPatternHasACoverAmongABoundedNumber() {
        Random random = new Random(1);
        List<String> realms = List.of("", "", "mpreg.", "mpreg.rpc.function.");
        List<String> segments =
                List.of(
                        "*", "#", "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m",
                        "n");
        Map<TopicPattern, CoveringPatterns.Cover> used = new HashMap<>();
        while (used.size() < 400) {
            String rest =
                    random.ints(1 + random.nextInt(4), 0, segments.size())
                            .mapToObj(segments::get)
                            .collect(Collectors.joining("."));
            used.computeIfAbsent(
                    TopicPattern.of(
                            realms.get(random.nextInt(4)) + "x" + random.nextInt(20) + "." + rest),
                    covers::use);
            assertThat(covers.all()).hasSizeLessThanOrEqualTo(CoveringPatterns.LIMIT);
        }
        covers.sweep();
        assertThat(covers.sweep()).isEmpty();

        used.forEach(
                (pattern, cover) -> {
                    assertThat(covers.all()).contains(cover.present());
                    assertThat(PatternSet.includes(cover.present().pattern, pattern))
                            .as("%s", pattern)
                            .isTrue();
                });
        used.values().forEach(covers::release);
        covers.sweep();
        covers.sweep();
        assertThat(covers.all()).isEmpty();
    }

    @Test
    void aWaiterTakesLittleHeap() {
        List<AwaitedTopics.Waiter> waiters =
                IntStream.range(0, 100_000)
                        .<AwaitedTopics.Waiter>mapToObj(n -> new Idle("orders." + n + ".paid"))
                        .toList();
        WaiterIndex index = new WaiterIndex(covers);
        long before = heap();

        waiters.forEach(index::add);

        long each = (heap() - before) / waiters.size();
        assertThat(each).isLessThan(200);
        assertThat(index.find(TopicName.of("orders.17.paid"))).containsExactly(waiters.get(17));
    }

    private static long heap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private record Idle(String pattern) implements AwaitedTopics.Waiter {
        @Override
        public long since() {
            return 0;
        }

        @Override
        public Moment moment() {
            return null;
        }

        @Override
        public CompletionStage<?> offer(UnifiedMessage message) {
            return null;
        }
    }
}
