package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.GateSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Publications of a burst share a check at the gate only as far as they are alike. */
class BurstTest {

    private final ExchangeFixture fixture = new ExchangeFixture();
    private final TopicClient client = fixture.client();
    private final Publication first = Publication.on("t.a").payload("first").correlationId("c1");

    @Test
    void eachPublicationKeepsItsOwnFields() {
        ExchangeFixture.Inbox inbox = new ExchangeFixture.Inbox();
        inbox.on(client, SubscriptionSpec.of("t.*"));
        Ulid given = new Ulid(1, 2);

        fixture.exchange.burst().begin();
        List<PublishReceipt> receipts =
                Stream.of(
                                first,
                                first.payload("like"),
                                first.messageId(given),
                                first.correlationId("c2"),
                                Publication.on("t.b").correlationId("c3"))
                        .map(client::publish)
                        .toList();
        fixture.exchange.burst().end();
        fixture.settle();

        assertThat(receipts)
                .extracting(PublishReceipt::correlationId)
                .containsExactly("c1", "c1", "c1", "c2", "c3");
        assertThat(receipts).extracting(PublishReceipt::matched).containsOnly(1);
        assertThat(inbox.messages)
                .extracting(Message::id)
                .doesNotHaveDuplicates()
                .contains(given)
                .isEqualTo(receipts.stream().map(PublishReceipt::messageId).toList());
        assertThat(inbox.bodies()).startsWith("first", "like", "first");
        assertThat(inbox.messages.get(4).topic()).isEqualTo("t.b");
    }

    @Test
    void anAdmittedPublicationLetsNoInvalidOnePass() {
        Payload tooLarge =
                new Payload("text/plain", new byte[GateSettings.defaults().maxPayload() + 1]);

        fixture.exchange.burst().begin();
        client.publish(first);

        assertThatThrownBy(() -> client.publish(first.payload(tooLarge)))
                .hasMessageContaining("max-payload");
        assertThatThrownBy(() -> client.publish(first.requiredAcks(2)))
                .hasMessageContaining("QUORUM");
        assertThatThrownBy(() -> client.publish(first.timeToLive(Duration.ofNanos(1))))
                .hasMessageContaining("at least 1 ms");
        assertThatThrownBy(() -> client.publish(Publication.on("mpreg.x").headers(first.headers())))
                .hasMessageContaining("control plane");
        fixture.exchange.burst().end();
    }
}
