package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable name follows its subscriber from node to node. */
@Tag("slow")
class MovingNamesTest extends ThreeNodes {
    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("q").durable("billing").backlog(Duration.ofMinutes(1));

    private void publishMeanwhile(String node, int count) {
        TopicClient client = on(node);
        for (int n : numbers(0, count)) {
            nodes.network()
                    .time()
                    .schedule(
                            Duration.ofNanos(n * 500_000L),
                            () ->
                                    client.publishAsync(
                                            Publication.on("q")
                                                    .payload(n)
                                                    .guarantee(
                                                            n % 3 == 0
                                                                    ? Guarantee.AT_LEAST_ONCE
                                                                    : Guarantee.FIRE_AND_FORGET)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRoamingSubscriberGetsEveryMessageOnceAndInOrder(boolean persistent) {
        SubscriptionSpec spec = NAME.persistent(persistent);
        listen("a", spec).subscription.close();
        publishMeanwhile("c", 1000);
        List<Integer> all = new ArrayList<>();
        for (int turn = 1; turn <= 30; turn++) {
            nodes.advance(Duration.ofMillis(10));
            Heard heard = listen(List.of("a", "b", "c").get(turn % 3), spec);
            nodes.advance(Duration.ofMillis(10));
            heard.subscription.close();
            all.addAll(heard.numbers());
        }
        assertThat(all).containsExactlyElementsOf(numbers(0, 1000));
        assertThat(nodes.client("b").explain("q").receivers()).hasSize(1);
    }

    @Test
    void aSubscriberOnAnotherNodeTakesTheNameOverButAnotherOwnerDoesNot() {
        Heard first = new Heard(nodes.remoteClient("a").topics(), NAME.credit(2));
        publish("c", "q", 0, 5);
        settle();
        new Heard(nodes.node("c").client("other", Codecs.plain()).topics(), NAME);
        settle();
        assertThat(first.subscription.ended()).isNotDone();
        Heard second = new Heard(nodes.remoteClient("b").topics(), NAME);
        settle();
        assertThatThrownBy(() -> nodes.await(first.subscription.ended()))
                .hasMessageContaining("taken over");
        assertThat(second.subscription.replayed()).isEqualTo(3);
        assertThat(second.numbers()).isEqualTo(numbers(2, 5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unacknowledgedMessagesMoveWithTheirName(boolean nodeStops) {
        SubscriptionSpec spec = NAME.persistent(true);
        BatchedListener silent =
                new BatchedListener() {
                    @Override
                    public void onMessages(MessageBatch batch) {}

                    @Override
                    public boolean acknowledges() {
                        return true;
                    }
                };
        Subscription first =
                nodes.remoteClient("a").topics().subscribe(spec, Payload.class, silent);
        settle();
        publishMeanwhile("c", 30);
        settle();
        if (nodeStops) {
            first.close();
            nodes.stop("a");
        }

        Heard next = new Heard(nodes.remoteClient("b").topics(), spec);
        settle();

        assertThat(next.numbers())
                .isEqualTo(numbers(0, 30).stream().filter(n -> n % 3 == 0).toList());
    }

    @Test
    void aNameCollectsOnAnotherNodeAfterAnOrderlyStop() {
        listen("a", NAME).subscription.close();
        publishMeanwhile("c", 300);
        nodes.advance(Duration.ofMillis(20));
        nodes.stop("a");
        settle();
        Heard heard = listen("b", NAME);
        settle();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 300));
    }

    @Test
    void theMessagesOfANodeThatWasOutOfReachFollow() {
        listen("a", NAME).subscription.close();
        publish("a", "q", 0, 3);
        nodes.network().isolate("a");
        Heard heard = listen("b", NAME);
        publish("c", "q", 3, 5);
        nodes.network().heal();
        nodes.advance(Duration.ofSeconds(4));
        publish("a", "q", 5, 6);
        settle();
        assertThat(heard.numbers()).containsExactly(3, 4, 0, 1, 2, 5);
    }
}
