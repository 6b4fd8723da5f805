package io.mpreg.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicTrafficTest {
    private static final TrafficSource SHOP = TrafficSource.local("shop", "");

    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000, 2_000_000})
    void noCountIsTooHighOrLowerThanTheStatedErrorAllows(int topics) {
        int messages = 300_000;
        Random random = new Random(topics);
        TopicSummary summary = new TopicSummary();
        Map<String, Long> truth = new HashMap<>();
        for (int i = 0; i < messages; i++) {
            // One topic begins late, when the summary is full.
            String topic =
                    i > 290_000 && i % 3 == 0
                            ? "late"
                            : "t" + (int) (topics * Math.pow(random.nextDouble(), 4));
            summary.add(topic, 1, 1, SHOP);
            truth.merge(topic, 1L, Long::sum);
        }

        Map<String, Long> counted = new HashMap<>();
        summary.entries().forEach(entry -> counted.put(entry.topic, entry.messages));
        assertThat(summary.entries())
                .hasSize(counted.size())
                .hasSizeLessThanOrEqualTo(TopicSummary.CAPACITY);
        assertThat(counted).containsKeys("late", "t0");
        assertThat(summary.error())
                .isBetween(0L, topics <= 1_000 ? 0 : 4L * messages / TopicSummary.CAPACITY);
        assertThat(
                        truth.entrySet().stream()
                                .mapToLong(
                                        one ->
                                                one.getValue()
                                                        - counted.getOrDefault(one.getKey(), 0L))
                                .summaryStatistics())
                .matches(missed -> missed.getMin() >= 0 && missed.getMax() <= summary.error());
    }

    @Test
    void thePublisherOfMostMessagesIsNamed() {
        TopicTraffic traffic = new TopicTraffic(0);
        for (int i = 0; i <= 99; i++) {
            traffic.add("t", 1, i % 3 == 0 ? TrafficSource.local("other" + i, "") : SHOP, 0);
        }
        assertThat(traffic.read(0).shares().get(0).publisher()).isEqualTo(SHOP);
    }

    @Test
    void aPublicationCountsForTwoIntervalsAndNotAcrossAJumpOfTheClock() {
        TopicTraffic traffic = new TopicTraffic(100_000);
        traffic.add("t", 80, SHOP, 100_000);
        assertThat(traffic.read(108_000).shares().get(0).bytesPerSecond()).isEqualTo(10);
        assertThat(traffic.read(110_000).shares()).isEmpty();

        traffic.add("t", 80, SHOP, 110_000);
        assertThat(traffic.read(50_000).shares()).isEmpty();
    }

    @Test
    void aBusyTopicKeepsItsRateInASampledFloodOfOthers() {
        TopicTraffic traffic = new TopicTraffic(0);
        for (int i = 0; i < 800_000; i++) {
            traffic.add(i % 16 == 0 ? "busy" : "rare." + i, 3, SHOP, 0);
        }
        TopicTraffic.Share busy =
                traffic.read(0).shares().stream()
                        .filter(share -> share.topic().equals("busy"))
                        .findAny()
                        .orElseThrow();
        assertThat(busy.messagesPerSecond()).isBetween(9_500.0, 10_500.0);
        assertThat(busy.bytesPerSecond()).isBetween(28_500.0, 31_500.0);
    }
}
