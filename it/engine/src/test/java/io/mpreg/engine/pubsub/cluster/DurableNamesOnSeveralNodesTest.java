package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A persistent name missed confirmed messages while its node was lost, and the instances of an
 * application ended each other's subscriptions.
 */
@Tag("slow")
class DurableNamesOnSeveralNodesTest {
    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("q").durable("billing").persistent(true);

    @TempDir Path data;
    private SimulatedNodes nodes;

    @BeforeEach
    void start() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    private final List<Integer> confirmed = new ArrayList<>();
    private int published;

    private Subscription listen(String node, List<Integer> heard) {
        return nodes.client(node)
                .topics()
                .<Payload>subscribe(
                        NAME,
                        Payload.class,
                        message -> heard.add(Integer.valueOf(message.body().text())));
    }

    private void publish(int count, long pause) {
        TopicClient client = nodes.client("c").topics();
        for (int i = 0; i < count; i++) {
            int number = published++;
            var unused =
                    client.publishAsync(
                                    Publication.on("q")
                                            .payload(number)
                                            .guarantee(Guarantee.AT_LEAST_ONCE))
                            .thenRun(() -> confirmed.add(number));
            pass(pause);
        }
    }

    @Test
    void everyMessageConfirmedAfterACrashReachesTheName() {
        List<Integer> heard = new ArrayList<>();
        listen("a", heard).close();
        nodes.kill("a");
        publish(2500, 1);
        listen("b", heard);
        pass(200);
        assertThat(confirmed).isNotEmpty().isSubsetOf(heard);
        assertThat(heard).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void theMessagesFromBeforeDuringAndAfterACutKeepTheirOrder() {
        List<Integer> heard = new ArrayList<>();
        listen("a", heard).close();
        publish(5, 10);
        nodes.network().isolate("a");
        pass(10_000);
        publish(5, 10);
        nodes.network().heal();
        publish(3000, 1);
        listen("a", heard);
        pass(200);
        assertThat(heard).hasSize(published).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aListenerThatHasJustLeftIsNoSecondInstance() {
        List<Integer> heard = new ArrayList<>();
        listen("a", heard).close();
        nodes.client("a").topics().publish("q", 1);
        listen("b", heard);
        pass(200);
        assertThat(heard).containsExactly(1);
    }

    @Test
    void eachInstanceOfAnApplicationKeepsItsName() {
        List<Integer> onA = new ArrayList<>();
        List<Integer> onB = new ArrayList<>();
        Subscription first = listen("a", onA);
        listen("b", onB);
        publish(1, 200);
        first.close();
        publish(1, 200);

        Subscription again = listen("a", onA);
        publish(1, 200);
        again.close();
        publish(1, 200);
        nodes.stop("a");
        publish(1, 200);
        assertThat(onA).containsExactly(0, 1, 2);
        assertThat(onB).containsExactly(0, 1, 2, 3, 4);
    }
}
