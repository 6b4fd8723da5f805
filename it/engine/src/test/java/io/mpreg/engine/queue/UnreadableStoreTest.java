package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.config.NodeConfiguration;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read that failed for a moment made a dead letter of a sound message. */
class UnreadableStoreTest {

    private final RefusingStore store = new RefusingStore();
    private final QueueFixture node =
            QueueFixture.inOrder(
                    NodeConfiguration.read(
                                    key ->
                                            Optional.of("0")
                                                    .filter(
                                                            any ->
                                                                    key.equals(
                                                                            "mpreg.queue.memory")))
                            .node()
                            .queue());

    @BeforeEach
    void send() {
        node.engine.close();
        node.start(store.store());
        node.client.create(QueueSpec.builder("q").maxRetries(0).build());
        node.client.send("q", 1);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aFailedReadCostsNoAttempt() {
        store.refuse("read", ErrorCode.STORAGE);
        QueueFixture.Deliveries inbox = node.consume("q");
        node.advance(Duration.ofMinutes(1));
        store.recover();
        node.advance(Duration.ofSeconds(10));

        assertThat(inbox.got).map(Delivery::attempt).containsExactly(1);
    }

    @Test
    void aDamagedMessageIsADeadLetter() {
        store.refuse("read", ErrorCode.STORAGE_CORRUPT);
        node.consume("q");
        store.recover();

        assertThat(node.client.deadLetters("q", 5)).hasSize(1);
    }
}
