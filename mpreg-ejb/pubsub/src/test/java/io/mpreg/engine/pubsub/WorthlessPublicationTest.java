package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The deadline of a message could not be set and was not enforced. */
class WorthlessPublicationTest {

    private final VirtualTime time = new VirtualTime();
    private final Exchange exchange =
            new Exchange(
                    PubSubSettings.defaults(),
                    new NodeInfo("n", "c", "test"),
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)),
                    new UnifiedRouter(new NodeInfo("n", "c", "test")),
                    Monitor.OFF);
    private final TopicClient client =
            exchange.client(
                    new ClientContext(
                            Caller.local("test"),
                            Codecs.plain(),
                            new Gate(GateSettings.defaults()),
                            Runnable::run));
    private final List<String> got = new ArrayList<>();

    private Subscription subscribe(SubscriptionSpec spec) {
        return client.<Payload>subscribe(
                spec, Payload.class, message -> got.add(message.payload().text()));
    }

    @Test
    void isNotDeliveredLate() {
        Subscription slow = subscribe(SubscriptionSpec.of("a").credit(0));
        for (int i = 0; i < 6; i++) {
            Publication publication = Publication.on("a").payload(i);
            client.publish(
                    i % 2 == 0 ? publication : publication.timeToLive(Duration.ofSeconds(i)));
        }
        time.advance(Duration.ofSeconds(3));
        slow.request(10);
        assertThat(got).containsExactly("0", "2", "4", "5");
        assertThat(exchange.statistics().dropped()).containsEntry(DropReason.EXPIRED, 2L);
        time.advance(Duration.ofSeconds(3));
        got.clear();
        subscribe(SubscriptionSpec.of("a").backlog(Duration.ofMinutes(1)));
        assertThat(got).containsExactly("0", "2", "4");
        assertThat(client.latest("a", 1)).isEmpty();
    }

    @Test
    void usesNoCredit() {
        Subscription slow = subscribe(SubscriptionSpec.of("a").credit(0));
        client.publish(Publication.on("a").payload(1).timeToLive(Duration.ofSeconds(1)));
        client.publish("a", 2);
        client.publish("a", 3);
        time.advance(Duration.ofSeconds(1));
        slow.request(1);
        assertThat(got).containsExactly("2");
    }
}
