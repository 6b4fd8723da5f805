package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A refused {@code queue.consume} leaves the consumer with the same id intact. */
class RefusedConsumeRequestTest {

    private final WireClient client = new SessionNode().connect();

    @Test
    void theExistingConsumerKeepsWorking() {
        client.ok("queue.create", "queue", "q");
        client.ok("queue.consume", "queue", "q", "consumer", "c");
        client.ok("queue.send", "queue", "q", "payload", "one");
        Object delivery = client.push("delivery").get("delivery");

        client.error("queue.consume", "queue", "not..valid", "consumer", "c");

        assertThat(client.ok("queue.ack", "delivery", delivery)).containsEntry("acknowledged", 1L);
        client.ok("queue.send", "queue", "q", "payload", "two");
        assertThat(client.push("delivery")).containsEntry("payload", "two");
    }
}
