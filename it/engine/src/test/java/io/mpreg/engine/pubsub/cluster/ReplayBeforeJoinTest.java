package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscription made before its node has joined gets the backlogs of the other nodes. */
class ReplayBeforeJoinTest {
    private static final SubscriptionSpec PAST =
            SubscriptionSpec.of("q").backlog(Duration.ofSeconds(10));

    private final List<Integer> heard = new ArrayList<>();
    private SimulatedNodes nodes;

    @BeforeEach
    void start(@TempDir Path data) {
        nodes = new SimulatedNodes(1, data).inMemory().start("a");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void subscribeAlone(SubscriptionSpec spec) {
        nodes.network().cut("a", "b");
        nodes.start("b");
        nodes.client("b").topics().publish("q", -1);
        nodes.client("b")
                .topics()
                .<Payload>subscribe(
                        spec,
                        Payload.class,
                        message -> heard.add(Integer.valueOf(message.body().text())));
        nodes.advance(Duration.ofSeconds(30));
        assertThat(heard).containsExactly(-1);
        nodes.network().heal();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backlog", "since", "durable"})
    void eachMessageComesOnceAndInOrderAcrossTheJoin(String kind) {
        var publisher = nodes.client("a").topics();
        var old = publisher.publish("q", -2).messageId();
        nodes.advance(Duration.ofSeconds(11));
        publisher.publish("q", 0);
        subscribeAlone(
                switch (kind) {
                    case "since" -> SubscriptionSpec.of("q").since(old);
                    case "durable" -> PAST.durable("d");
                    default -> PAST;
                });
        nodes.advance(Duration.ofMillis(990));
        for (int n = 1; n < 500; n++) {
            publisher.publish("q", n);
            nodes.advance(Duration.ofNanos(100_000));
        }
        nodes.start("c");
        assertThat(heard).isEqualTo(IntStream.range(-1, 500).boxed().toList());
    }

    @Test
    void aGroupDoesNotRepeatTheMessagesOfItsOtherMembers() {
        SubscriptionSpec group = PAST.group("g", GroupChoice.ROUND_ROBIN);
        nodes.client("a").topics().subscribe(group, Payload.class, message -> {});
        nodes.client("a").topics().publish("q", 0);
        subscribeAlone(group);
        nodes.advance(Duration.ofSeconds(2));
        assertThat(heard).containsExactly(-1);
    }
}
