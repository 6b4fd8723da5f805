package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.ExchangeFixture.Inbox;
import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.time.VirtualTime;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One unexpected exception stopped a part of a persistent name for good, and without a sign. */
class PersistentNameFaultsTest {
    private static final SubscriptionSpec SPEC =
            SubscriptionSpec.of("a").durable("d").persistent(true);

    /** The methods of the queues and their deliveries whose next call throws. */
    private final Set<String> failing = new HashSet<>();

    private final ExchangeFixture fixture =
            new ExchangeFixture(
                    PubSubSettings.defaults(),
                    1,
                    Optional.of(new HeapQueueDisk().open()),
                    MemoryBudget.unlimited(),
                    new VirtualTime(),
                    queues -> faulty(SubscriptionQueues.class, queues));
    private final Inbox inbox = new Inbox();

    @SuppressWarnings("unchecked") // The sink is the last argument of attach.
    private <T> T faulty(Class<T> type, T real) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> {
                            if (failing.remove(method.getName())) {
                                throw new IllegalStateException("unexpected");
                            }
                            if (method.getName().equals("attach")) {
                                var sink = (DeliverySink<NodeDelivery>) arguments[4];
                                arguments[4] =
                                        (DeliverySink<NodeDelivery>)
                                                one ->
                                                        sink.onDelivery(
                                                                faulty(NodeDelivery.class, one));
                            }
                            try {
                                return method.invoke(real, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }

    private boolean confirms(String text) {
        var receipt =
                fixture.client()
                        .publishAsync(
                                Publication.on("a")
                                        .payload(text)
                                        .guarantee(Guarantee.AT_LEAST_ONCE))
                        .toCompletableFuture();
        fixture.settle();
        assertThat(receipt).isDone();
        return !receipt.isCompletedExceptionally();
    }

    @Test
    void aFailedSendStopsNoLaterOnes() {
        inbox.on(fixture.client(), SPEC);
        failing.add("send");
        assertThat(confirms("lost")).isFalse();
        assertThat(confirms("kept")).isTrue();
        assertThat(inbox.bodies()).containsExactly("kept");
    }

    @Test
    void aFailedActionOfTheSequencerSkipsNoLaterOnes() {
        Sequencer sequencer = new Sequencer();
        List<String> ran = new ArrayList<>();
        sequencer.lock();
        sequencer.defer(
                () -> {
                    throw new IllegalStateException("unexpected");
                });
        sequencer.defer(() -> ran.add("the sends of a name"));
        assertThatThrownBy(sequencer::unlock).hasMessage("unexpected");
        assertThat(ran).hasSize(1);
    }

    @Test
    void aFailedRunEndsItsSubscriptionAndLosesNothing() {
        Subscription first = inbox.on(fixture.client(), SPEC);
        failing.add("isSettled");
        assertThat(confirms("kept")).isTrue();
        assertThat(first.ended().toCompletableFuture()).isCompletedExceptionally();
        inbox.on(fixture.client(), SPEC);
        fixture.settle();
        assertThat(inbox.bodies()).containsExactly("kept");
    }

    @Test
    void aFailedUpkeepStopsNoLaterRounds() {
        inbox.on(fixture.client(), SPEC).close();
        failing.add("gauges");
        for (Duration pass :
                List.of(Duration.ofMinutes(1), PubSubSettings.defaults().durableTime())) {
            fixture.time.advance(pass);
            fixture.settle();
        }
        assertThat(failing).isEmpty();
        assertThat(fixture.queueNames()).isEmpty();
    }

    @Test
    void aFailedSubscriptionLeavesNoNewQueueButAnOldOne() {
        for (String step : List.of("attach", "change")) {
            failing.add(step);
            assertThatThrownBy(() -> inbox.on(fixture.client(), SPEC)).hasMessage("unexpected");
            assertThat(fixture.queueNames()).as(step).isEmpty();
        }
        inbox.on(fixture.client(), SPEC).close();
        failing.add("attach");
        assertThatThrownBy(() -> inbox.on(fixture.client(), SPEC)).hasMessage("unexpected");
        assertThat(fixture.queueNames()).hasSize(1);
    }

    @Test
    void aNameInMemoryKeepsItsMessagesIfItCannotBecomePersistent() {
        inbox.on(fixture.client(), SPEC.persistent(false)).close();
        fixture.client().publish("a", "kept");
        failing.add("depth");
        assertThatThrownBy(() -> inbox.on(fixture.client(), SPEC)).hasMessage("unexpected");
        assertThat(fixture.queueNames()).isEmpty();
        inbox.on(fixture.client(), SPEC);
        fixture.settle();
        assertThat(inbox.bodies()).containsExactly("kept");
    }
}
