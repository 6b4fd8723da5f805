package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.queue.state.QueueState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The one-shot credit of a pull consumer at its queue's owner. */
class GrantTest {

    private static final ConsumerSpec ALL = ConsumerSpec.of("q");
    private static final ConsumerSpec RED = ALL.selector("colour = 'red'");

    private final WatchedStore store = new WatchedStore();
    private final QueueFixture world = new QueueFixture(QueueTestSettings.cache(0), 1, store.port);
    private final List<LocalDelivery> got = new ArrayList<>();

    private LiveQueue queue() {
        return world.engine.served().get("q");
    }

    private LocalConsumer pulling(ConsumerSpec spec, long maxBytes, Seat seat) {
        world.client.create(QueueSpec.builder("q").build());
        ClientContext context =
                new ClientContext(
                        Caller.local("test"),
                        new QueueFixture.Texts(),
                        new Gate(GateSettings.defaults()),
                        world.tasks::add);
        Completions completions = new Completions(Runnable::run, queue().shared().batches);
        LocalConsumer.Client client =
                new LocalConsumer.Client(context, completions, maxBytes, Optional.empty(), seat);
        LocalConsumer consumer =
                queue().attach(spec, "c", client.pulling(), String.class, got::add);
        world.settle();
        return consumer;
    }

    private LocalConsumer pulling(ConsumerSpec spec) {
        return pulling(spec, Long.MAX_VALUE, Seat.NONE);
    }

    private void send(String colour, int count) {
        for (int i = 0; i < count; i++) {
            world.client.send("q", QueueMessage.of(colour).header("colour", colour));
        }
    }

    private CompletableFuture<Integer> takeNow(LocalConsumer consumer, int max) {
        PullGrant grant = consumer.grant(max);
        grant.drain();
        world.settle();
        return grant.ended();
    }

    @Test
    void aGrantIsTheOnlyCreditAndNoSettlementRenewsIt() {
        send("red", 100);
        LocalConsumer consumer = pulling(ALL);
        assertThat(got).isEmpty();

        CompletableFuture<Integer> seen = consumer.grant(40).ended().thenApply(n -> got.size());
        world.settle();
        got.forEach(LocalDelivery::ack);
        world.settle();

        assertThat(seen).isCompletedWithValue(40);
        assertThat(got).hasSize(40);
    }

    @Test
    void aGrantWaitsForItsFirstMessageAndItsRestIsVoid() {
        PullGrant grant = pulling(ALL).grant(5);
        world.settle();
        assertThat(grant.ended()).isNotDone();

        send("red", 1);
        world.settle();
        send("red", 1);
        world.settle();
        assertThat(grant.ended()).isCompletedWithValue(1);
        assertThat(got).hasSize(1);
    }

    @Test
    void theDrainOfAnEndedGrantDoesNotEndTheNext() {
        LocalConsumer consumer = pulling(ALL);
        PullGrant first = consumer.grant(1);
        first.drain();
        world.settle();
        PullGrant second = consumer.grant(1);
        first.drain();
        world.settle();

        assertThat(first.ended()).isCompletedWithValue(0);
        assertThat(second.ended()).isNotDone();
    }

    @Test
    void noneIsAnsweredOnlyAfterTheSelectorHasSeenAllThatWaited() {
        send("blue", 3_000);
        send("red", 1);
        LocalConsumer consumer = pulling(RED);

        assertThat(takeNow(consumer, 1)).isCompletedWithValue(1);
        assertThat(takeNow(consumer, 1)).isCompletedWithValue(0);
        assertThat(store.reads).isEqualTo(3_001 + 1);
    }

    @Test
    void aMessageThatArrivesDuringAScanAndBeforeTheDrainIsSeen() {
        send("blue", 1);
        var grant = pulling(RED).grant(1);
        store.duringRead =
                () -> {
                    store.duringRead = () -> {};
                    send("red", 1);
                    grant.drain();
                };
        world.settle();

        assertThat(grant.ended()).isCompletedWithValue(1);
    }

    @Test
    void aBroadcastBehindASkippedOneOfItsKeyIsSeen() {
        LocalConsumer consumer = pulling(RED);
        QueueMessage keyed = QueueMessage.of("b").guarantee(Guarantee.BROADCAST).orderingKey("k");
        world.client.send("q", keyed.header("colour", "blue"));
        world.client.send("q", keyed.header("colour", "red"));

        assertThat(takeNow(consumer, 1)).isCompletedWithValue(1);
    }

    @Test
    void steadyArrivalsDoNotPutOffTheAnswer() {
        send("blue", 1);
        LocalConsumer consumer = pulling(RED);
        store.duringRead = () -> send("blue", store.reads < 100 ? 1 : 0);

        assertThat(takeNow(consumer, 1)).isCompletedWithValue(0);
        assertThat(store.reads).isOne();
    }

    @Test
    void theLimitOfBytesHoldsForEachGrantAlone() {
        send("red", 3);
        LocalConsumer consumer = pulling(ALL, 1, Seat.NONE);

        assertThat(takeNow(consumer, 3)).isCompletedWithValue(1);
        assertThat(takeNow(consumer, 3)).isCompletedWithValue(1);
    }

    @Test
    void aMessageWithoutAGuaranteeWaitsForTheNextGrant() {
        LocalConsumer consumer = pulling(ALL);
        QueueMessage urgent = QueueMessage.of("u").guarantee(Guarantee.FIRE_AND_FORGET);
        world.client.send("q", urgent);
        PullGrant grant = consumer.grant(1);
        world.client.send("q", urgent);
        world.client.send("q", urgent);
        world.settle();

        assertThat(grant.ended()).isCompletedWithValue(1);
        assertThat(takeNow(consumer, 9)).isCompletedWithValue(2);
    }

    @Test
    void aConsumerThatWaitsForTheRateGetsNoneAndLeavesItsTurnToOthers() {
        world.client.create(QueueSpec.builder("q").ratePerSecond(1).build());
        send("red", 2);
        LocalConsumer consumer = pulling(ALL);
        takeNow(consumer, 1);
        PullGrant held = consumer.grant(1);
        world.settle();
        Inbox other = new Inbox();
        other.on(world.client, ALL);
        held.drain();
        world.settle();
        world.passMillis(1_000);

        assertThat(held.ended()).isCompletedWithValue(0);
        assertThat(other.all).hasSize(1);
    }

    @Test
    void aPausedQueueHasNoneButALeavingOneCannotTell() {
        send("red", 1);
        LocalConsumer consumer = pulling(ALL);
        world.client.pause("q");
        assertThat(takeNow(consumer, 1)).isCompletedWithValue(0);

        queue().pins().beginLeaving();
        assertThat(takeNow(consumer, 1)).isCompletedExceptionally();
    }

    @Test
    void theAnswerOfASingleActiveQueueWaitsForTheRollCall() {
        world.client.create(QueueSpec.builder("q").singleActive(true).build());
        send("red", 1);
        queue().run(QueueState::beginRollCall);
        CompletableFuture<Integer> second = takeNow(pulling(ALL, 1, new Seat("b", 2, 0)), 1);
        CompletableFuture<Integer> first = takeNow(pulling(ALL, 1, new Seat("a", 1, 0)), 1);
        assertThat(first).isNotDone();

        queue().run(QueueState::endRollCall);
        world.settle();
        assertThat(first).isCompletedWithValue(1);
        assertThat(second).isCompletedWithValue(0);
    }

    @Test
    void theAnswerOfAStreamWaitsForTheLoadOfAnotherConsumer() {
        world.client.create(QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build());
        send("red", 1);
        LocalConsumer consumer = pulling(ALL.from(StreamPosition.FIRST));
        var load = queue().call(s -> s.streamFeeds().beginLoad(consumer)).orElseThrow();
        CompletableFuture<Integer> answer = takeNow(consumer, 1);
        assertThat(answer).isNotDone();

        queue().run(s -> s.streamFeeds().loaded(load, List.of(), load.from()));
        world.settle();
        assertThat(answer).isCompletedWithValue(1);
    }
}
