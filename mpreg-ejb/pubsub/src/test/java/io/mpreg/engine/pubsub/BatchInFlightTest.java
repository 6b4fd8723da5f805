package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A batch in flight during a change of listener was delivered out of order, or twice. */
class BatchInFlightTest {

    private final ExchangeFixture node = new ExchangeFixture();
    private final TopicClient client = node.client();
    private final List<String> received = new ArrayList<>();
    private final BatchedListener listener =
            new BatchedListener() {
                @Override
                public void onMessages(MessageBatch batch) {
                    for (int i = 0; i < batch.count(); i++) {
                        received.add(batch.get(i).payload().text());
                    }
                }

                @Override
                public boolean isPrompt() {
                    return true;
                }
            };

    @Test
    void staysAheadOfLaterMessagesOfADurableName() {
        SubscriptionSpec spec = SubscriptionSpec.of("t").id("s").durable("d");
        replaceInFlight(spec, spec);
        assertThat(received).containsExactly("1", "2", "3");
    }

    @Test
    void isNotRepeatedByTheBacklog() {
        SubscriptionSpec spec = SubscriptionSpec.of("t").id("s");
        replaceInFlight(spec, spec.backlog(Duration.ofMinutes(1)));
        assertThat(received).containsExactly("1", "2", "3");
    }

    /* Two messages are in flight until the burst ends; the third waits for credit. */
    private void replaceInFlight(SubscriptionSpec first, SubscriptionSpec second) {
        client.subscribe(first.credit(2), Payload.class, listener);
        node.exchange.burst().begin();
        for (int i = 1; i <= 3; i++) {
            client.publish("t", i);
        }
        client.subscribe(second, Payload.class, listener);
        node.exchange.burst().end();
        node.settle();
    }
}
