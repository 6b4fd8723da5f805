package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cluster.FixedStanding;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that misses a node neither holds up its other queues nor disowns a receiver. */
class FederationTargetInTroubleTest extends FederationFixture {
    private MpregClient a;

    @BeforeEach
    void link() {
        List.of("b-1", "b-2", "b-3").forEach(node -> start(node, "a"));
        a = start("a", "b-1", QUAKES);
        world.advance(6_000);
    }

    @Test
    void aQueueThatIsAwayDelaysNoOtherAndGetsItsMessagesInOrder() {
        bind("b-2", "quakes.well", "quakes.strong");
        bind("b-3", "quakes.away", "quakes.strong");
        world.network().isolate("b-3");
        world.advance(4_000);

        for (int i = 0; i < 30; i += 3) {
            a.topics().publish(sure(i));
            a.queues().sendVia("quakes.strong", QueueMessage.of(i + 1), SendStrategy.FANOUT_ALL);
            a.queues().send("quakes.away", i + 2);
            a.queues().send("quakes.well", i + 2);
        }
        world.advance(1_000);
        assertThat(waiting("b-2", "quakes.well")).isEqualTo(upTo(30));
        assertThat(queued("a", "b")).isZero();

        world.network().heal();
        world.advance(4_000);
        assertThat(waiting("b-3", "quakes.away")).isEqualTo(upTo(30));
    }

    @Test
    @Tag("slow")
    void aFullNameDelaysNoOtherReceiverAndGetsItsMessagesInOrder() {
        SubscriptionSpec name = SubscriptionSpec.of("quakes.#").durable("old").persistent(true);
        var topics = world.client("b-2").topics();
        topics.subscribe(name, Integer.class, message -> {}).close();
        upTo(10_000)
                .forEach(
                        number -> {
                            var unused = topics.publishAsync(sure(number));
                        });
        bind("b-3", "quakes.well", "quakes.strong");
        world.advance(1_000);

        upTo(30).forEach(number -> a.topics().publish(sure(10_000 + number)));
        world.advance(2_000);
        assertThat(queued("a", "b")).isZero();
        assertThat(waiting("b-3", "quakes.well")).hasSize(30);

        List<Integer> got = new ArrayList<>();
        topics.<Integer>subscribe(name, Integer.class, message -> got.add(message.body()));
        world.advance(4_000);
        assertThat(got).isEqualTo(upTo(10_030));
    }

    @Test
    void aGatewayThatIsNotCurrentDoesNotSayThatNobodyWantsAMessage() {
        FixedStanding.install(world.node("b-1").cluster().orElseThrow(), false, "b-1", "b-2");
        world.advance(3_000);
        assertThat(a.topics().publish(sure(1)).isKept()).isTrue();

        FixedStanding.install(world.node("b-1").cluster().orElseThrow(), true, "b-1", "b-2");
        world.advance(3_000);
        assertThat(a.topics().publish(sure(2)).isKept()).isFalse();
    }
}
