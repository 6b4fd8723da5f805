package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue that is deleted after ten seconds without a consumer. */
class UnusedQueueTest {
    private static final ConsumerSpec Q = ConsumerSpec.of("q");

    private final OwnerSteps lab = new OwnerSteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private static QueueSpec.Builder ending() {
        return QueueSpec.builder("q").unusedTimeout(Duration.ofSeconds(10));
    }

    private boolean existsAfter(long millis, String node) {
        lab.pass(millis);
        return lab.at(node).list().contains("q");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void itEndsWithItsBindingsAfterTheCrashOfItsLastConsumer(int replicas) {
        lab.at("a").create(ending().replicas(replicas).build());
        lab.at("a").bind(QueueBinding.of("q", "news"));
        String other = lab.owner("a", "q").equals("b") ? "c" : "b";
        lab.consume(other, Q);
        assertThat(lab.client("a").explain("news").receivers()).hasSize(1);
        assertThat(existsAfter(15_000, "a")).isTrue();
        lab.lose(other);
        assertThat(existsAfter(5_000, "a")).isTrue();
        assertThat(existsAfter(9_000, "a")).isFalse();
        assertThat(lab.client("a").explain("news").receivers()).isEmpty();
    }

    @Test
    void aShortVisitAndAnUnsettledDeliveryAreUse() {
        lab.at("a").create(ending().ackTimeout(Duration.ofHours(1)).build());
        lab.pass(8_500);
        lab.at("a").<Integer>consume(Q, Integer.class, Delivery::ack).close();
        assertThat(existsAfter(8_000, "a")).isTrue();
        lab.send("a", "q", 0, 1);
        List<Delivery<Integer>> got = new ArrayList<>();
        var consumer = lab.at("a").<Integer>consume(Q, Integer.class, got::add);
        lab.pass(100);
        consumer.close();
        assertThat(existsAfter(15_000, "a")).isTrue();
        got.get(0).ack();
        assertThat(existsAfter(13_000, "a")).isFalse();
    }

    @Test
    void theTimeBeginsAgainAfterARestartAndAMove() {
        lab.at("a").create(ending().build());
        lab.pass(7_000);
        lab.lose("a");
        lab.rejoin("a");
        assertThat(existsAfter(5_000, "b")).isTrue();
        lab.stop("a");
        assertThat(existsAfter(8_000, "b")).isTrue();
        assertThat(existsAfter(6_000, "b")).isFalse();
    }

    @Test
    void anOwnerThatIsCutOffFromTheConsumersDeletesNothing() {
        lab.at("a").create(ending().build());
        List<Integer> got = lab.consume("b", Q);
        lab.isolate("a");
        lab.pass(30_000);
        lab.heal();
        assertThat(existsAfter(15_000, "b")).isTrue();
        lab.send("c", "q", 0, 1);
        lab.pass(100);
        assertThat(got).containsExactly(0);
    }

    @Test
    void aMemoryQueueEndsAlthoughItsOwnerHasCrashedWithTheConsumer() {
        lab.at("a").create(ending().durability(Durability.MEMORY).build());
        lab.consume("a", Q);
        lab.lose("a");
        assertThat(existsAfter(22_000, "b")).isFalse();
    }

    @Test
    void theSettingIsCheckedAndCanBeRemovedAndGivenLater() {
        lab.at("a").create(ending().build());
        String temporary = lab.at("a").createTemporary(QueueType.FIFO).name();
        for (QueueSpec.Builder wrong :
                List.of(
                        ending().unusedTimeout(Duration.ofMillis(999)),
                        ending().unusedTimeout(Duration.ofSeconds(-1)),
                        QueueSpec.builder(temporary).unusedTimeout(Duration.ofHours(1)))) {
            assertThat(fails(ErrorCode.BAD_REQUEST, () -> lab.at("a").configure(wrong.build())))
                    .hasMessageStartingWith("unusedTimeoutMs");
        }
        lab.at("b").configure(ending().unusedTimeout(Duration.ZERO).build());
        assertThat(existsAfter(15_000, "b")).isTrue();
        lab.at("b").configure(ending().build());
        assertThat(
                        lab.at("c")
                                .configure(QueueSpec.builder("q").maxRetries(1).build())
                                .unusedTimeout())
                .contains(Duration.ofSeconds(10));
        assertThat(existsAfter(13_000, "b")).isFalse();
    }
}
