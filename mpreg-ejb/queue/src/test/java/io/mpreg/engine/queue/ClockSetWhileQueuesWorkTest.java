package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A clock that was set counted as time that passed: in ages, latencies and lifetimes. */
class ClockSetWhileQueuesWorkTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    private double p95() {
        return node.monitor.client().health().systems().get(MpregSystem.QUEUE).p95Ms();
    }

    @Test
    void theLatencyOfQueuesIsTimeThatPassed() {
        Deliveries inbox = node.consume("q");
        node.client.send("q", "m");
        node.setClock(HOUR);
        node.advance(Duration.ofMillis(3));
        assertThat(inbox.got).hasSize(1);
        assertThat(p95()).isLessThan(10);
    }

    @Test
    void theTimeOfAConsumerIsNotThatOfTheQueue() {
        Deliveries inbox = node.consume(ConsumerSpec.of("q").prefetch(1));
        for (int i = 0; i < 10; i++) {
            node.client.send("q", "m" + i);
        }
        node.runAll();
        for (int i = 0; i < 10; i++) {
            node.advance(Duration.ofSeconds(10));
            inbox.last().ack();
            node.runAll();
        }
        assertThat(inbox.got).hasSize(10);
        assertThat(p95()).isLessThan(10);
        assertThat(node.stats("q").processingP95Ms()).isGreaterThan(9_000);
    }

    @Test
    void aMessageLivesAsLongAsWasSaid() {
        node.client.send("q", QueueMessage.of("m").timeToLive(Duration.ofMinutes(30)));
        node.setClock(HOUR);
        assertThat(node.stats("q").oldestAgeMs()).isZero();
        assertThat(node.consume("q").got).hasSize(1);

        node.client.send("r", QueueMessage.of("m").timeToLive(Duration.ofMinutes(30)));
        node.setClock(HOUR.negated());
        node.advance(Duration.ofMinutes(31));
        assertThat(node.consume("r").got).isEmpty();
    }

    @Test
    void aDelayIsNoLongerAfterARestartWithTheClockSetBack() {
        SimJournal journal = new SimJournal(node.platform);
        node.start(journal.store());
        node.client.create(QueueSpec.named("q"));
        node.client.send("q", QueueMessage.of("m").delay(Duration.ofSeconds(20)));
        node.engine.close();
        node.setClock(HOUR.negated());
        node.start(journal.store());
        Deliveries inbox = node.consume("q");
        node.advance(Duration.ofSeconds(20));
        assertThat(inbox.got).hasSize(1);
    }
}
