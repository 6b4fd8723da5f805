package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.client.ListedMessage;
import io.mpreg.engine.queue.spi.client.MessageJob;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.spi.client.Standstill;
import io.mpreg.engine.queue.spi.client.Standstill.Reason;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.GroupFeed;
import io.mpreg.engine.queue.state.QueueState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator sees why a queue stands, and repairs single messages, on a node with a journal. */
class SingleMessagesTest {
    private final QueueFixture world = new QueueFixture();
    private final SimJournal journal = new SimJournal(world.platform);
    private final Inbox inbox = new Inbox();

    /** The journal says that the disk failed, which it often does here. */
    private static final Logger JOURNAL = Logger.getLogger("io.mpreg.engine.journal");

    @BeforeAll
    static void quiet() {
        JOURNAL.setLevel(Level.OFF);
    }

    @AfterAll
    static void loud() {
        JOURNAL.setLevel(null);
    }

    @BeforeEach
    void start() {
        world.start(journal.store());
        world.client.create(
                QueueSpec.builder("q")
                        .maxRetries(20)
                        .backoff(Duration.ofSeconds(40))
                        .ackTimeout(Duration.ofHours(1))
                        .build());
    }

    private void restart() {
        world.tasks.clear();
        journal.losePower(world.random);
        world.start(journal.store());
    }

    private Ulid send(QueueMessage message) {
        return world.client.send("q", message).messageId();
    }

    private List<ListedMessage> list(MessageState state) {
        List<ListedMessage> all = new ArrayList<>();
        world.messages().list(QueuePage.first("q", 100_000), List.of(state), Set.of(), all::add);
        return all;
    }

    private List<String> waiting(String queue) {
        return world.client.browse(queue, 100_000).stream()
                .map(one -> one.payload().text().replace("\"", ""))
                .toList();
    }

    private Standstill why(Reason expected) {
        world.settle();
        Standstill why = world.messages().why("q");
        assertThat(why.reason()).as(why.text()).isEqualTo(expected);
        return why;
    }

    /** Sends three messages with one key, and fails the first. */
    private Ulid block() {
        Ulid first = send(QueueMessage.of("bad").orderingKey("k"));
        send(QueueMessage.of("second").orderingKey("k"));
        send(QueueMessage.of("third").orderingKey("k"));
        inbox.on(world.client, "q");
        why(Reason.KEY_IN_FLIGHT);
        inbox.last().nack(Refusal.requeue("no VAT number"));
        work();
        return first;
    }

    private List<String> consumeAll() {
        Inbox acking = Inbox.acking();
        acking.on(world.client, "q");
        world.settle();
        return acking.bodies();
    }

    @Test
    void aFailingMessageThatHoldsItsKeyIsNamedAndCanBeRemoved() {
        Ulid bad = block();
        Standstill why = why(Reason.KEY_FAILING);
        assertThat(why.stands()).isTrue();
        assertThat(why.text())
                .contains("key 'k'", bad.toString(), "has failed once (no VAT number)");

        inbox.acks = true;
        assertThat(world.client.remove("q", List.of(bad, new Ulid(1, 1)))).containsExactly(bad);
        why(Reason.EMPTY);
        assertThat(inbox.bodies()).containsExactly("bad", "second", "third");
    }

    @Test
    void anEditedMessageKeepsItsPlaceItsPauseAndItsErrorThroughACrash() {
        Ulid bad = block();
        world.messages()
                .edit("q", bad, UnaryOperator.identity(), Optional.of(Payload.json("\"good\"")));
        world.messages().edit("q", bad, headers -> headers.with("vat", "DE1"), Optional.empty());
        restart();

        ListedMessage edited = list(MessageState.DELAYED).get(0);
        assertThat(edited.copy().lastError()).isEqualTo("no VAT number");
        assertThat(edited.copy().dueAt()).isPresent();
        assertThat(edited.content().headers().values()).containsEntry("vat", "DE1");
        assertThat(world.messages().release("q", List.of(bad))).containsExactly(bad);
        assertThat(consumeAll()).containsExactly("good", "second", "third");
    }

    @Test
    void anEditedDeadLetterStaysDeadUntilItIsRedriven() {
        Ulid id = send(QueueMessage.of("bad"));
        inbox.on(world.client, "q");
        world.settle();
        Optional<Payload> good = Optional.of(Payload.json("\"good\""));
        assertThatThrownBy(() -> world.messages().edit("q", id, same -> same, good))
                .hasMessageContaining("is with a consumer");
        inbox.last().nack(Refusal.deadLetter("bad"));
        work();
        assertThat(world.messages().edit("q", id, same -> same, good)).isEqualTo(MessageState.DEAD);
        restart();

        assertThat(waiting("q")).isEmpty();
        world.client.redrive("q", RedriveSpec.all());
        assertThat(consumeAll()).containsExactly("good");
    }

    @Test
    void anEditThatIsTooLargeChangesNothing() {
        Ulid id = send(QueueMessage.of("small"));
        Optional<Payload> large = Optional.of(new Payload("text/plain", new byte[2 << 20]));
        assertThatThrownBy(() -> world.messages().edit("q", id, same -> same, large))
                .hasMessageContaining("the edit has");
        assertThat(consumeAll()).containsExactly("small");
    }

    @Test
    void aCancelledMessageStaysAwayAndAReleasedOneStaysReadyThroughACrash() {
        Ulid cancelled = send(QueueMessage.of("cancelled").delay(Duration.ofHours(1)));
        Ulid released = send(QueueMessage.of("released").delay(Duration.ofHours(1)));
        why(Reason.DELAYED);
        world.client.remove("q", List.of(cancelled));
        world.messages().release("q", List.of(released));
        restart();

        assertThat(list(MessageState.DELAYED)).isEmpty();
        assertThat(consumeAll()).containsExactly("released");
    }

    @Test
    void aDeepQueueIsListedAndMovedInOrderWhetherItIsPackedOrBlocked() {
        QueueFixture deep = new QueueFixture(QueueTestSettings.cache(0));
        for (boolean keyed : List.of(false, true)) {
            List.of("q", "to").forEach(name -> deep.client.create(QueueSpec.named(name)));
            List<Ulid> ids = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) {
                QueueMessage message = QueueMessage.of(i);
                ids.add(
                        deep.client
                                .send("q", keyed ? message.orderingKey("k") : message)
                                .messageId());
            }
            List<Ulid> deepDown = List.of(ids.remove(2_000));
            assertThat(deep.client.remove("q", deepDown)).isEqualTo(deepDown);
            assertThat(
                            deep.messages()
                                    .move(
                                            "q",
                                            MessageState.READY,
                                            RedriveSpec.all().to("to"),
                                            false)
                                    .begin()
                                    .join())
                    .isEqualTo(2_999);
            deep.settle();
            assertThat(deep.stats("q").depth()).isZero();
            assertThat(
                            deep.client.browse("to", 5_000).stream()
                                    .map(WaitingMessage::messageId)
                                    .toList())
                    .isEqualTo(ids);
            deep.client.purge("to");
        }
    }

    @Test
    void aMoveIntoAFullQueueLeavesTheRestInOrder() {
        world.client.create(QueueSpec.builder("to").maxDepth(1).build());
        List.of("a", "b", "c").forEach(text -> send(QueueMessage.of(text).orderingKey("k")));
        MessageJob job =
                world.messages().move("q", MessageState.READY, RedriveSpec.all().to("to"), false);
        job.begin();
        world.settle();
        assertThat(job.failure().orElseThrow().code()).isEqualTo(ErrorCode.LIMIT_REACHED);
        assertThat(waiting("to")).containsExactly("a");
        assertThat(consumeAll()).containsExactly("b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashAtAnyWriteOfAMoveLosesAndDoublesNothing(boolean toStream) {
        for (int writes = 0; writes < 14; writes++) {
            SingleMessagesTest run = new SingleMessagesTest();
            run.start();
            QueueSpec.Builder target = QueueSpec.builder("to");
            run.world.client.create(
                    (toStream ? target.retainTime(Duration.ofDays(1)) : target).build());
            List<String> all = List.of("a", "b", "c", "d");
            all.forEach(text -> run.send(QueueMessage.of(text)));
            run.journal.crashAfter(writes);
            run.world
                    .messages()
                    .move("q", MessageState.READY, RedriveSpec.all().to("to"), false)
                    .begin();
            run.work();
            run.restart();
            run.world.time.advance(Duration.ofSeconds(2));
            run.work();

            List<String> found = new ArrayList<>(run.waiting("to"));
            found.addAll(run.consumeAll());
            assertThat(found)
                    .as("after %d writes", writes)
                    .containsExactlyInAnyOrderElementsOf(all);
        }
    }

    private void work() {
        for (int round = 0; round < 10; round++) {
            world.runAll();
            world.engine.served().shared().store.drive();
        }
    }

    @Test
    void eachObstacleIsNamed() {
        why(Reason.EMPTY);
        send(QueueMessage.of("a"));
        send(QueueMessage.of("b"));
        why(Reason.NO_CONSUMER);
        world.client.pause("q");
        why(Reason.PAUSED);
        world.client.resume("q");
        Consumer choosy = inbox.on(world.client, ConsumerSpec.of("q").selector("colour = 'red'"));
        why(Reason.SELECTORS);
        choosy.close();
        PullConsumer<String> pulling = world.client.openPull(ConsumerSpec.of("q"), String.class);
        why(Reason.NO_TAKE);
        pulling.close();
        inbox.on(world.client, ConsumerSpec.of("q").prefetch(1));
        assertThat(why(Reason.CONSUMERS_FULL).stands()).isFalse();
        world.passMillis(11_000);
        assertThat(why(Reason.CONSUMERS_FULL).stands()).isTrue();
        assertThat(list(MessageState.UNACKED)).hasSize(1);
        world.client.configure(QueueSpec.builder("q").maxInFlight(1).build());
        inbox.on(world.client, "q");
        why(Reason.MAX_IN_FLIGHT);
        world.client.configure(QueueSpec.builder("q").maxInFlight(9).ratePerSecond(0.01).build());
        send(QueueMessage.of("c"));
        assertThat(why(Reason.RATE).text()).endsWith("ratePerSecond of 0.01.");
    }

    @Test
    void aSingleActiveConsumerAndAnAbsentGroupOfAStreamAreNamed() {
        world.client.delete("q");
        world.client.create(QueueSpec.builder("q").singleActive(true).build());
        List.of("a", "b").forEach(text -> send(QueueMessage.of(text)));
        inbox.on(world.client, ConsumerSpec.of("q").prefetch(1));
        inbox.on(world.client, "q");
        assertThat(why(Reason.SINGLE_ACTIVE).text()).contains("1 other stands by");

        world.client.delete("q");
        world.client.create(QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build());
        inbox.on(world.client, ConsumerSpec.of("q").group("audit")).close();
        Ulid id = send(QueueMessage.of("a"));
        assertThat(why(Reason.NO_CONSUMER).group()).contains("audit");
        assertThatThrownBy(() -> world.client.remove("q", List.of(id)))
                .hasMessageContaining("seek");
    }

    @Test
    void aQuorumARollCallAndARefusingExecutorAreNamed() {
        Consumer one = inbox.on(world.client, "q");
        send(QueueMessage.of("a"));
        assertThat(why(Reason.IN_FLIGHT).text()).contains("1 message is unacknowledged");
        inbox.last().ack();
        inbox.acks = true;
        work();
        send(QueueMessage.of("b"));
        assertThat(world.messages().why("q").reason()).isEqualTo(Reason.FLOWING);
        work();

        world.engine.served().get("q").run(QueueState::beginRollCall);
        send(QueueMessage.of("c").guarantee(Guarantee.QUORUM).requiredAcks(2));
        assertThat(why(Reason.ROLL_CALL).stands()).isFalse();
        world.engine.served().get("q").run(QueueState::endRollCall);
        work();
        assertThat(why(Reason.ADDRESSEES).stands()).isTrue();
        one.close();
        world.client.purge("q");

        inbox.on(
                world.client(
                        task -> {
                            throw new RejectedExecutionException();
                        }),
                "q");
        send(QueueMessage.of("d"));
        assertThat(why(Reason.NO_THREAD).stands()).isTrue();
    }

    @Test
    void aStreamWhoseWindowIsFullIsNamed() {
        StreamSteps node = new StreamSteps();
        node.create();
        node.send(GroupFeed.WINDOW + 1, i -> QueueMessage.of("m").delay(Duration.ofSeconds(1)));
        node.acking(StreamSteps.fromFirst("a"));
        assertThat(node.messages().why("s").reason()).isEqualTo(Reason.STREAM_WINDOW);
    }

    private void mend(Ulid id) {
        world.messages().edit("q", id, same -> same, Optional.of(Payload.json("\"good\"")));
    }

    @Test
    void anEditedMessageStaysBeforeThoseWithItsDueTime() {
        Ulid bad = send(QueueMessage.of("bad").orderingKey("k").delay(Duration.ofSeconds(1)));
        send(QueueMessage.of("second").orderingKey("k").delay(Duration.ofSeconds(1)));
        mend(bad);
        world.passMillis(1_000);
        assertThat(consumeAll()).containsExactly("good", "second");
    }

    @Test
    void aDeadLetterStaysListedDuringItsEditAndKeepsItsPlace() {
        Ulid bad = send(QueueMessage.of("bad"));
        send(QueueMessage.of("second"));
        Consumer failing = inbox.on(world.client, "q");
        world.settle();
        inbox.all.forEach(one -> one.nack(Refusal.deadLetter("no")));
        work();
        failing.close();
        world.messages()
                .edit(
                        "q",
                        bad,
                        headers ->
                                headers.with(
                                        "listed", "" + world.client.deadLetters("q", 9).size()),
                        Optional.empty());
        world.client.redrive("q", RedriveSpec.all());
        assertThat(waiting("q")).containsExactly("bad", "second");
        assertThat(world.client.browse("q", 1).get(0).headers().values())
                .containsEntry("listed", "2");
    }

    @Test
    void anEditOutlastsCompaction() {
        mend(send(QueueMessage.of("bad")));
        world.client.create(QueueSpec.named("busy"));
        for (int life = 0; life < 2; life++) {
            for (int i = 0; i < 100; i++) {
                world.client.send("busy", "x".repeat(4_000));
                world.client.purge("busy");
                journal.work();
            }
            assertThat(journal.status().moved()).isPositive();
            assertThat(waiting("q")).containsExactly("good");
            restart();
        }
        assertThat(consumeAll()).containsExactly("good");
    }

    private void arrive() {
        LiveQueue queue = world.engine.served().get("q");
        MessageContent content =
                new MessageContent(Optional.empty(), Headers.NONE, Payload.json("1"));
        queue.writer()
                .resendOnce(
                        new QueueSend(new Ulid(1, 1), content, DeliveryTerms.PLAIN, false)
                                .stamped(queue, SendOrigin.HERE),
                        "key");
        work();
    }

    @Test
    void aTargetThatCrashesAtAnyWriteHasAMovedMessageOnlyWithItsKey() {
        for (int writes = 0; writes < 6; writes++) {
            SingleMessagesTest run = new SingleMessagesTest();
            run.start();
            run.journal.crashAfter(writes);
            run.arrive();
            run.restart();
            List<String> found = new ArrayList<>(run.consumeAll());
            run.work();
            run.restart();
            run.arrive();
            found.addAll(run.consumeAll());
            assertThat(found).as("after %d writes", writes).containsExactly("1");
        }
    }

    @Test
    void aTargetWhoseKeysOverflowAnswersOnlyForTheTimeThatTheyCover() {
        Deduplication keys = new Deduplication(world.engine.served().get("q").settings());
        Deduplication.FirstSend sent = Deduplication.FirstSend.known(new Ulid(1, 1));
        DedupeKey moved = new DedupeKey.Given("moved");
        keys.add(List.of(moved), List.of(), sent, 0);
        for (int i = 0; i < Deduplication.MAX_KEYS; i++) {
            keys.add(List.of(new DedupeKey.Given("" + i)), List.of(), sent, 1_000);
        }
        assertThat(keys.canTell(moved, 2_000, 2_000)).isFalse();
        assertThat(keys.canTell(moved, 500, 2_000)).isTrue();
    }
}
