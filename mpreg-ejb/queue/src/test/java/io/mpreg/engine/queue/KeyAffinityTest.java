package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ordering keys that stay with a consumer. A body is the key and one digit. */
class KeyAffinityTest {

    private static final ConsumerSpec PLAIN = ConsumerSpec.of("q");
    private static final ConsumerSpec KEEPING = PLAIN.keyAffinity(true);

    private final QueueFixture world = new QueueFixture();

    private Consumer consumer;

    private void send(String... bodies) {
        for (String body : bodies) {
            int cut = body.length() - 1;
            world.client.send(
                    "q",
                    QueueMessage.of(body)
                            .orderingKey(body.substring(0, cut))
                            .header("n", body.substring(cut)));
        }
        world.settle();
    }

    private Inbox holding(ConsumerSpec spec) {
        Inbox inbox = new Inbox();
        consumer = inbox.on(world.client, spec);
        world.settle();
        return inbox;
    }

    private void ack(List<Delivery<String>> deliveries) {
        List.copyOf(deliveries).forEach(Delivery::ack);
        world.settle();
    }

    @Test
    void aConsumerGetsSeveralMessagesOfAKeyInTheOrderOfTheQueue() {
        send("a1", "b1", "a2", "a3", "c1", "b2");

        assertThat(holding(KEEPING).bodies()).containsExactly("a1", "b1", "a2", "a3", "c1", "b2");
    }

    @Test
    void aSelectorChangesNothingInThatOrder() {
        send("a1", "b1", "a2", "a3", "c1", "b2");

        assertThat(holding(KEEPING.selector("n <> '0'")).bodies())
                .containsExactly("a1", "b1", "a2", "a3", "c1", "b2");
    }

    @Test
    void aKeyStaysWithItsConsumerWhileItHasNoMessageAndWhileTheConsumerIsBusy() {
        send("a1");
        Inbox owner = holding(KEEPING.prefetch(1));
        Inbox other = holding(PLAIN);
        ack(owner.all);
        send("a2", "a3", "b1");

        assertThat(owner.bodies()).containsExactly("a1", "a2");
        assertThat(other.bodies()).containsExactly("b1");
        assertThat(world.client.browse("q", 10)).extracting(WaitingMessage::payload).hasSize(1);
    }

    @Test
    void theUnsettledMessagesOfALostConsumerGoToTheNextInOrder() {
        send("a1", "a2", "a3", "a4");
        ack(holding(KEEPING.prefetch(2)).all.subList(0, 1));
        Inbox next = holding(KEEPING);
        assertThat(next.all).isEmpty();

        world.engine.served().get("q").consumers().get(0).end(ConsumerEnd.LOST);
        world.settle();
        assertThat(next.bodies()).containsExactly("a2", "a3", "a4");
    }

    @Test
    void theKeyOfAClosedConsumerWaitsForTheMessagesThatItStillWorksOn() {
        send("a1", "a2", "a3");
        Inbox closed = holding(KEEPING.prefetch(2));
        consumer.close();
        Inbox next = holding(PLAIN);
        closed.all.get(0).nack(Refusal.release());
        world.settle();
        assertThat(next.all).isEmpty();

        ack(closed.all.subList(1, 2));
        assertThat(next.bodies()).containsExactly("a1");
    }

    @Test
    void aRejectedMessageComesAgainAfterTheLaterOnesAreSettledAndBeforeNewOnes() {
        send("a1", "a2", "a3");
        Inbox inbox = holding(KEEPING);
        inbox.all.get(0).nack(Refusal.delay(Duration.ofSeconds(1), "later"));
        send("a4");
        inbox.all.get(1).nack(Refusal.release());
        world.passMillis(1_000);
        assertThat(inbox.all).hasSize(3);

        ack(inbox.all.subList(2, 3));
        assertThat(inbox.bodies()).containsExactly("a1", "a2", "a3", "a1", "a2", "a4");
    }

    @Test
    void aKeyLeavesAConsumerWhoseSelectorSkipsItsNextMessage() {
        send("a1", "a2");
        Inbox choosy = holding(KEEPING.selector("n <> '2'"));
        Inbox other = holding(PLAIN);
        assertThat(other.all).isEmpty();

        ack(choosy.all);
        assertThat(other.bodies()).containsExactly("a2");
    }

    @Test
    void aPurgeRemovesTheWaitingMessagesOfAnOwnedKey() {
        send("a1", "a2", "a3");
        Inbox inbox = holding(KEEPING.prefetch(1));

        assertThat(world.client.purge("q")).isEqualTo(2);
        send("a4");
        ack(inbox.all);
        assertThat(inbox.bodies()).containsExactly("a1", "a4");
    }

    @Test
    void aStreamKeepsKeysWithTheirConsumersToo() {
        world.client.create(QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build());
        Inbox inbox = holding(KEEPING);
        send("a1", "a2", "a3");

        assertThat(inbox.bodies()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void beyondTheBoundTheKeyThatHasRestedLongestIsFreed() {
        world.client.create(QueueSpec.builder("q").build());
        Inbox owner = holding(KEEPING.prefetch(1));
        owner.acks = true;
        String stem = "k".repeat(990);
        for (int i = 0; i < 1_100; i++) {
            send(stem + i + "1");
        }
        assertThat(world.engine.gauges().get("q").counts().forgottenKeys()).isBetween(1L, 100L);
        owner.acks = false;
        send("busy1");

        Inbox other = holding(PLAIN);
        send(stem + 0 + "2", stem + 1_099 + "2");
        assertThat(other.bodies()).containsExactly(stem + 0 + "2");
    }
}
