package io.mpreg.engine.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.queue.spi.FunctionTerms;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueRecordTest {
    private static final QueueSettings PLAIN = QueueEngineSettings.defaults().queue();

    @Test
    void eachRetentionAndLimitIsReadAsItWasWritten() {
        Optional<Duration> week = Optional.of(Duration.ofDays(7));
        for (QueueSettings settings :
                List.of(
                        PLAIN,
                        PLAIN.withUnusedTimeout(week),
                        PLAIN.withUnusedTimeout(week)
                                .withRetention(week, OptionalLong.of(1))
                                .withThrottle(OptionalDouble.of(2), OptionalInt.of(3)),
                        PLAIN.withRetention(week, OptionalLong.empty()),
                        PLAIN.withThrottle(OptionalDouble.of(0.1), OptionalInt.empty()),
                        PLAIN.withRetention(week, OptionalLong.empty())
                                .withThrottle(OptionalDouble.empty(), OptionalInt.of(3)),
                        PLAIN.withRetention(Optional.empty(), OptionalLong.of(1)),
                        PLAIN.withRetention(week, OptionalLong.of(Long.MAX_VALUE)))) {
            StoredQueue queue = StoredQueue.fresh("q", settings, "ann").numbered(3).identified(9);
            assertThat(QueueRecord.read(ByteBuffer.wrap(QueueRecord.write(queue))))
                    .isEqualTo(queue);
        }
    }

    @Test
    void onlyAStreamOrAThrottledQueueHasAVersionThatAReleasedNodeRefuses() {
        QueueSettings stream = PLAIN.withRetention(Optional.empty(), OptionalLong.of(1));
        assertThat(QueueRecord.write(StoredQueue.fresh("q", PLAIN, ""))[0]).isEqualTo((byte) 2);
        assertThat(QueueRecord.write(StoredQueue.fresh("q", stream, ""))[0]).isEqualTo((byte) 3);
        QueueSettings limited = PLAIN.withThrottle(OptionalDouble.empty(), OptionalInt.of(1));
        assertThat(QueueRecord.write(StoredQueue.fresh("q", limited, ""))[0]).isEqualTo((byte) 5);
    }

    @Test
    void selectorsOfBindingsAreKeptInAVersionThatAReleasedNodeRefuses() {
        List<QueueBinding> bindings =
                List.of(
                        QueueBinding.of("q", "a").all(true),
                        QueueBinding.of("q", "b").selector("n = 1"));
        for (QueueSettings settings :
                List.of(PLAIN, PLAIN.withRetention(Optional.empty(), OptionalLong.of(1)))) {
            StoredQueue queue = new StoredQueue(3, "q", settings, false, List.of(), bindings, "");
            byte[] record = QueueRecord.write(queue);
            assertThat(record[0]).isEqualTo((byte) 6);
            assertThat(QueueRecord.read(ByteBuffer.wrap(record))).isEqualTo(queue);
        }
    }

    @Test
    void theQueueOfAFunctionKeepsItsTermsInAVersionOfItsOwn() {
        QueueSubscription function =
                new QueueSubscription(
                        QueueSubscription.FUNCTION,
                        "bill",
                        List.of("a"),
                        Map.of(),
                        "",
                        SlowConsumerPolicy.DROP_OLDEST,
                        Optional.empty(),
                        "",
                        new SubscriptionLimits(
                                10, 2000, 0, 0, Durability.DISK, Duration.ofSeconds(5)),
                        Optional.of(new FunctionTerms(Optional.of("billed"), 8)));
        StoredQueue queue =
                StoredQueue.fresh("mpreg.durable.function.bill", function, 1)
                        .numbered(3)
                        .identified(9);
        byte[] record = QueueRecord.write(queue);

        assertThat(record[0]).isEqualTo((byte) 9);
        assertThat(QueueRecord.read(ByteBuffer.wrap(record))).isEqualTo(queue);
    }

    @ParameterizedTest
    @CsvSource({"'', 04, ''", "a, 07, 0261"})
    void theQueueOfAPersistentNameHasTheseBytes(String selector, String version, String stored) {
        QueueSubscription name =
                new QueueSubscription(
                        "user ann",
                        "d",
                        List.of("a.#", "b"),
                        Map.of("k", "2", "j", "1"),
                        selector,
                        SlowConsumerPolicy.COALESCE,
                        Optional.of("key"),
                        "n1",
                        new SubscriptionLimits(
                                10, 2000, 30, 4000, Durability.OS, Duration.ofSeconds(5)));
        StoredQueue queue = StoredQueue.fresh("mpreg.durable.q", name, 1).numbered(3).identified(9);
        String settings =
                version
                        + "061e6d707265672e64757261626c652e7100105052494f52495459141480c0"
                        + "a993c8b7010100064f4646904e01084449534b0100";
        String subscription =
                "107573657220616e6e02640406612e23026204026a0231026b0232"
                        + stored
                        + "10434f414c"
                        + "4553434501066b6579046e31a01f3cc03e044f53";
        String groupsAndId = "020001000000000012";
        byte[] record = HexFormat.of().parseHex(settings + subscription + groupsAndId);

        assertThat(QueueRecord.write(queue)).isEqualTo(record);
        assertThat(QueueRecord.read(ByteBuffer.wrap(record))).isEqualTo(queue);
    }
}
