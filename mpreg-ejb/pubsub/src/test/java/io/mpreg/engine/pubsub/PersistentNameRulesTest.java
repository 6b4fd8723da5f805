package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.ExchangeFixture.Inbox;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules of persistent names that {@link PersistentNameModelTest} does not reach. */
class PersistentNameRulesTest {

    private static final SubscriptionSpec SPEC = name("d", "a.#");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final PubSubSettings TIGHT =
            RecordCopy.of(PubSubSettings.defaults())
                    .with("durableMessages", 1)
                    .with("buffer", 1)
                    .with("blockTime", HOUR)
                    .build();

    private final Inbox inbox = new Inbox();
    private ExchangeFixture node = ExchangeFixture.onJournal(PubSubSettings.defaults(), 1);

    private static SubscriptionSpec name(String name, String... patterns) {
        return SubscriptionSpec.of(patterns).durable(name).persistent(true);
    }

    private static Publication text(String body) {
        return Publication.on("a.x").payload(body);
    }

    private void start(PubSubSettings settings) {
        node.settings = settings;
        node.start();
    }

    private Subscription subscribe(SubscriptionSpec spec) {
        Subscription subscription = inbox.on(node.client(), spec);
        node.settle();
        return subscription;
    }

    private CompletableFuture<PublishReceipt> publish(Publication publication) {
        CompletableFuture<PublishReceipt> receipt = node.publish(publication);
        node.settle();
        assertThat(receipt).isDone();
        return receipt;
    }

    @Test
    void messagesWithAndWithoutAGuaranteeKeepTheirOrder() {
        node.start();
        subscribe(SPEC);
        Random random = new Random(1);
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            sent.add("m" + i);
            Guarantee guarantee =
                    random.nextInt(3) == 0 ? Guarantee.AT_LEAST_ONCE : Guarantee.FIRE_AND_FORGET;
            var unused = node.publish(text("m" + i).guarantee(guarantee));
            if (random.nextInt(8) == 0) {
                node.settle();
            }
        }
        node.settle();
        assertThat(inbox.bodies()).isEqualTo(sent);
    }

    @Test
    void aConfirmedMessageSurvivesALossOfPowerWithThoseBeforeIt() {
        for (int seed = 0; seed < 8; seed++) {
            node = ExchangeFixture.onJournal(PubSubSettings.defaults(), seed).start();
            subscribe(SPEC).close();
            publish(text("1")).join();
            publish(text("2").guarantee(Guarantee.BROADCAST)).join();
            node.journal.losePower(new Random(seed));
            node.start();
            subscribe(SPEC);
            assertThat(inbox.bodies()).containsExactly("1", "2");
            inbox.messages.clear();
        }
    }

    @Test
    void anExactlyOnceIdComesOnceThroughRestartsAndRefusals() {
        start(TIGHT);
        subscribe(SPEC).close();
        Publication first = text("1").guarantee(Guarantee.EXACTLY_ONCE).messageId(new Ulid(1, 1));
        Publication second = first.payload("2").messageId(new Ulid(1, 2));
        publish(first).join();
        assertThat(publish(second)).isCompletedExceptionally();
        assertThat(publish(first).join().durables()).containsExactly("d");
        subscribe(SPEC).close();
        assertThat(publish(second).join().durables()).containsExactly("d");
        node.restart();
        publish(first).join();
        publish(second).join();
        subscribe(SPEC);
        assertThat(inbox.bodies()).containsExactly("1", "2");
    }

    @Test
    void bytesLimitANameAsMessagesDo() {
        start(PubSubTestSettings.bytes(1 << 20, 1500));
        subscribe(SPEC).close();
        String filler = "x".repeat(1000);
        for (int i = 0; i < 3; i++) {
            publish(text(i + filler)).join();
        }
        publish(text(3 + filler).guarantee(Guarantee.AT_LEAST_ONCE)).join();
        publish(text(4 + filler).guarantee(Guarantee.AT_LEAST_ONCE)).join();
        assertThat(publish(text("5").guarantee(Guarantee.AT_LEAST_ONCE)))
                .isCompletedExceptionally();
        subscribe(SPEC);
        assertThat(inbox.bodies()).containsExactly(3 + filler, 4 + filler);
    }

    @Test
    void theMessagesOfANameStayWithinTheMemoryOfTheNode() {
        node.memory = new MemoryBudget(40 << 10, Runnable::run);
        node.start();
        subscribe(SPEC).close();
        for (int i = 0; i < 300; i++) {
            var unused = node.publish(text("m"));
            if (i % 100 == 0) {
                node.settle();
            }
        }
        node.settle();
        long dropped = node.exchange.statistics().dropped().get(DropReason.MEMORY);
        assertThat(dropped).isPositive();
        assertThat(subscribe(SPEC).replayed()).isEqualTo(300 - dropped);
    }

    @Test
    void aSubscriberGetsOnlyWhatItAsksForAndChangesWhatIsCollected() {
        node.start();
        subscribe(SPEC).close();
        publish(text("us").header("region", "us")).join();
        publish(text("eu").header("region", "eu")).join();
        publish(Publication.on("a.y").payload("y").header("region", "eu")).join();
        SubscriptionSpec other = name("d", "a.x", "b").filter(Map.of("region", "eu"));
        Subscription changed = subscribe(other);
        assertThat(changed.replayed()).isOne();
        changed.close();
        node.restart();
        assertThat(publish(text("us").header("region", "us")).join().matched()).isZero();
        publish(Publication.on("b").payload("b").header("region", "eu")).join();
        assertThat(subscribe(name("d", "#")).replayed()).isOne();
        assertThat(inbox.bodies()).containsExactly("eu", "b");
    }

    @Test
    void aValueOfAnotherKeyHeaderReplacesNothing() {
        node.start();
        SubscriptionSpec coalescing = SPEC.onSlow(SlowConsumerPolicy.COALESCE).credit(0);
        subscribe(coalescing.keyHeader("order")).close();
        publish(text("order").header("order", "7")).join();
        subscribe(coalescing.keyHeader("customer")).close();
        node.restart();
        publish(text("customer").header("customer", "7")).join();
        subscribe(SPEC);
        assertThat(inbox.bodies()).containsExactly("order", "customer");
    }

    @Test
    void aNewNameBeginsWithItsBacklogEvenBeyondItsLimits() {
        start(TIGHT);
        List.of("1", "2", "3").forEach(body -> publish(text(body)).join());
        Subscription first = subscribe(SPEC.backlog(HOUR));
        publish(text("4")).join();
        first.close();
        publish(text("5")).join();
        assertThat(first.replayed()).isEqualTo(3);
        assertThat(subscribe(SPEC.backlog(HOUR)).replayed()).isOne();
        assertThat(inbox.bodies()).containsExactly("1", "2", "3", "4", "5");
        assertThat(inbox.messages)
                .extracting(Message::replayed)
                .containsExactly(true, true, true, false, true);
    }

    @Test
    void aPublisherCannotSetTheHeaderOfTheQueue() {
        node.start();
        subscribe(SPEC);
        publish(text("1").header("mpreg.publication", "nonsense").header("h", "v")).join();
        assertThat(inbox.messages.get(0).headers().values()).isEqualTo(Map.of("h", "v"));
        assertThat(inbox.messages.get(0).timestamp().toEpochMilli()).isEqualTo(node.time.millis());
    }

    @Test
    @Timeout(60)
    void blockMakesAPublisherWaitForRoomAndThenDrops() {
        ExchangeFixture fixture = new ExchangeFixture(TIGHT, 1, new HeapQueueDisk());
        Subscription slow =
                inbox.on(fixture.client(), SPEC.onSlow(SlowConsumerPolicy.BLOCK).credit(0));
        fixture.client().publish("a", "1");
        fixture.client().publish("a", "2");

        Thread third = blocked(fixture, "3");
        slow.request(1);
        tick(fixture, () -> !third.isAlive());
        Thread fourth = blocked(fixture, "4");
        fixture.time.advance(HOUR);
        tick(fixture, () -> !fourth.isAlive());
        // The queue refuses the message only after its publisher has returned.
        fixture.settle();

        slow.request(10);
        fixture.settle();
        assertThat(inbox.bodies()).containsExactly("1", "2", "3");
        assertThat(fixture.exchange.drops())
                .extracting(Drop::reason)
                .containsExactly(DropReason.BLOCKED);
    }

    private static Thread blocked(ExchangeFixture fixture, String body) {
        Thread publisher = new Thread(() -> fixture.client().publish("a", body));
        publisher.start();
        for (int i = 0; i < 3; i++) {
            tick(
                    fixture,
                    () ->
                            publisher.getState() == Thread.State.TIMED_WAITING
                                    || !publisher.isAlive());
        }
        assertThat(publisher.isAlive()).isTrue();
        return publisher;
    }

    private static void tick(ExchangeFixture fixture, BooleanSupplier until) {
        do {
            fixture.settle();
            fixture.time.advance(Duration.ofMillis(1));
            LockSupport.parkNanos(10_000);
        } while (!until.getAsBoolean());
    }

    @Test
    void blockDropsNoMessageThatItHasAdmitted() {
        start(TIGHT);
        Subscription slow = subscribe(SPEC.onSlow(SlowConsumerPolicy.BLOCK).credit(0));
        publish(text("1")).join();
        // Both find room, as those of two waiting publishers can, and neither is sent again.
        var unused = node.publish(text("2"));
        publish(text("3")).join();
        publish(text("4")).join();
        slow.request(10);
        node.settle();
        assertThat(inbox.bodies()).containsExactly("1", "2", "3");
    }

    @Test
    void aNameOnTheNodesEventsDoesNotFeedOnItself() {
        start(TIGHT);
        Subscription events = inbox.on(node.client(), name("events", "mpreg.#").credit(0));
        for (int i = 0; i < 5; i++) {
            new Inbox().on(node.client(), SubscriptionSpec.of("a")).close();
        }
        node.advance(Duration.ofSeconds(2));
        events.request(1000);
        for (int i = 0; i < 5; i++) {
            node.advance(Duration.ofSeconds(2));
        }
        assertThat(inbox.messages).isNotEmpty();
        inbox.messages.clear();
        node.advance(Duration.ofSeconds(2));
        assertThat(inbox.messages).isEmpty();
    }

    @Test
    void aFullNameOnTheNodesEventsComesToRest() {
        start(TIGHT);
        inbox.on(node.client(), name("events", "mpreg.#")).close();
        for (int i = 0; i < 5; i++) {
            new Inbox().on(node.client(), SubscriptionSpec.of("a")).close();
            node.advance(Duration.ofSeconds(2));
        }
        for (int i = 0; i < 5; i++) {
            node.advance(Duration.ofSeconds(2));
        }
        List<Drop> drops = node.exchange.drops();
        assertThat(drops).isNotEmpty();
        node.advance(Duration.ofSeconds(2));
        assertThat(node.exchange.drops()).isEqualTo(drops);
    }

    @Test
    void theTimeOfANameRunsOnlyWhileNobodyListens() {
        start(PubSubTestSettings.durable(10, Duration.ofMinutes(1)));
        Subscription attached = subscribe(SPEC);
        passSeconds(120);
        attached.close();
        passSeconds(50);
        assertThat(node.queueNames()).hasSize(1);
        passSeconds(20);
        assertThat(node.queueNames()).isEmpty();
        node.restart();
        assertThat(publish(text("1")).join().matched()).isZero();
    }

    private void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i += 10) {
            node.advance(Duration.ofSeconds(10));
        }
    }

    @Test
    void namesCountAsSubscriptionsAndNotAsQueues() {
        start(PubSubTestSettings.subscriptions(3));
        List.of("1", "2", "3").forEach(name -> subscribe(name(name, "a")).close());
        node.restart();
        for (SubscriptionSpec more : List.of(SPEC, SubscriptionSpec.of("a"))) {
            assertThatThrownBy(() -> subscribe(more)).isInstanceOf(MpregLimitException.class);
        }
        subscribe(name("1", "a"));
        for (int i = 0; i < ExchangeFixture.MAX_QUEUES; i++) {
            node.queueClient().create(QueueSpec.named("q" + i));
        }
        assertThatThrownBy(() -> node.queueClient().create(QueueSpec.named("more")))
                .isInstanceOf(MpregLimitException.class);
    }
}
