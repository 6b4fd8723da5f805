package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A purged or expired message made its repetition a duplicate, although nobody had got it. */
class PurgedKeysTest {

    private static final QueueMessage ORDER = QueueMessage.of(1).dedupeId("order");
    private static final QueueMessage DONE = QueueMessage.of(2).dedupeId("done");

    private final RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");

    @AfterEach
    void stop() {
        lab.close();
    }

    private boolean isDuplicate(QueueMessage message) {
        return lab.send("b", "q", message).duplicate();
    }

    @ParameterizedTest
    @CsvSource({
        "ID,AT_LEAST_ONCE,1",
        "ID,AT_LEAST_ONCE,3",
        "FINGERPRINT,AT_LEAST_ONCE,1",
        "FINGERPRINT,EXACTLY_ONCE,3"
    })
    void aPurgeForgetsTheKeysOfItsMessagesAndNoOthers(
            Dedupe mode, Guarantee guarantee, int replicas) {
        QueueMessage order = ORDER.guarantee(guarantee);
        lab.at("a").create(QueueSpec.builder("q").dedupe(mode).replicas(replicas).build());
        isDuplicate(DONE);
        assertThat(lab.drain("b", "q", "")).containsExactly(2);
        isDuplicate(order);
        lab.at("b").purge("q");
        assertThat(isDuplicate(order)).isFalse();

        lab.leave("a");
        lab.start("a").pass(3_000);
        assertThat(isDuplicate(order)).as("after a move").isTrue();
        lab.at("b").purge("q");
        lab.cutPower("a", "b", "c");
        lab.start("a", "b", "c").pass(5_000);
        assertThat(isDuplicate(order)).as("after a restart").isFalse();
        assertThat(isDuplicate(DONE)).isTrue();
    }

    @Test
    void anExpiredMessageIsForgotten() {
        lab.at("a").create(QueueSpec.builder("q").dedupe(Dedupe.ID).build());
        isDuplicate(ORDER.timeToLive(Duration.ofSeconds(1)));
        lab.pass(2_000);

        assertThat(isDuplicate(ORDER)).isFalse();
    }
}
