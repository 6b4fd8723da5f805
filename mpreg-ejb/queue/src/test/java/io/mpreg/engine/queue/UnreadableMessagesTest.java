package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.client.Standstill;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that the old version of an application, which reads only numbers, cannot decode. */
@Tag("slow")
class UnreadableMessagesTest {

    private static final ConsumerSpec SPEC = ConsumerSpec.of("q");

    private final QueueFixture world = new QueueFixture();
    private final SimJournal journal = new SimJournal(world.platform);
    private final List<Integer> old = new ArrayList<>();

    UnreadableMessagesTest() {
        world.start(journal.store());
    }

    private void create(boolean stream) {
        QueueSpec.Builder spec = QueueSpec.builder("q").maxRetries(0);
        world.client.create((stream ? spec.retainTime(Duration.ofDays(30)) : spec).build());
    }

    private void work() {
        for (int round = 0; round < 4; round++) {
            world.runAll();
            journal.work();
        }
        world.settle();
    }

    private void pass(Duration time) {
        world.time.advance(time);
        work();
    }

    private Consumer startOld() {
        Consumer consumer =
                world.client.consume(
                        "q",
                        Integer.class,
                        delivery -> {
                            old.add(delivery.body());
                            delivery.ack();
                        });
        work();
        return consumer;
    }

    private Inbox startNew() {
        Inbox inbox = Inbox.acking();
        inbox.on(world.client, SPEC);
        work();
        return inbox;
    }

    private void send(Object message) {
        world.client.sendAsync(
                "q", message instanceof QueueMessage whole ? whole : QueueMessage.of(message));
    }

    private long rejections() {
        return world.engine.gauges().get("q").counts().unreadable();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void othersPassThousandsThatWaitAndEachIsTriedOnce(boolean stream) {
        world.engine.close();
        world.start(new MemoryStore());
        create(stream);
        startOld();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            texts.add("m" + i);
            send("m" + i);
            send(i);
        }
        work();
        pass(Duration.ofMinutes(1));
        send(-1);
        work();
        assertThat(old).hasSize(2001).endsWith(-1);
        assertThat(rejections()).isEqualTo(2000);
        Standstill why = world.messages().why("q");
        assertThat(why.reason()).isEqualTo(Standstill.Reason.UNREADABLE);
        assertThat(why.message().orElseThrow().lastError()).contains("MPREG-2002", "m0");

        Inbox fresh = startNew();
        assertThat(fresh.bodies()).isEqualTo(texts);
        assertThat(fresh.all).allMatch(delivery -> delivery.attempt() == 1);
    }

    /** Fills a queue with 2 000 texts and a number, on a node whose consumers may skip 512. */
    private void backlogBeyondTheBound() {
        world.engine.close();
        world.budget = new MemoryBudget(4 << 20, Runnable::run);
        world.start(new MemoryStore());
        create(false);
        for (int i = 0; i < 2000; i++) {
            send("m" + i);
        }
        send(7);
        work();
    }

    @Test
    void aConsumerPausesBeforeTheWaitingMessagesFillTheHeap() {
        backlogBeyondTheBound();
        long before = world.budget.used();
        startOld();
        assertThat(rejections()).isBetween(512L, 1000L);
        assertThat(world.budget.used() - before).isGreaterThan(512 * 320);
        assertThat(world.messages().why("q").reason()).isEqualTo(Standstill.Reason.UNREADABLE);

        Inbox fresh = Inbox.acking();
        Consumer replacement = fresh.on(world.client, SPEC);
        work();
        assertThat(fresh.bodies().size() + old.size()).isEqualTo(2001);
        replacement.close();
        send(8);
        work();
        assertThat(old).endsWith(8);
    }

    @Test
    void aPausedConsumerResumesWhenTheWaitsEnd() {
        backlogBeyondTheBound();
        startOld();
        assertThat(old).isEmpty();
        for (int day = 0; day < 5; day++) {
            pass(Duration.ofDays(1));
        }
        assertThat(old).containsExactly(7);
        assertThat(world.stats("q").deadLettered()).isEqualTo(2000);
    }

    @Test
    void laterMessagesOfItsKeyWaitBehindIt() {
        create(false);
        Consumer first = startOld();
        send(QueueMessage.of("new").orderingKey("a"));
        send(QueueMessage.of(1).orderingKey("a"));
        send(QueueMessage.of(2).orderingKey("b"));
        work();
        assertThat(old).containsExactly(2);
        first.close();
        assertThat(startNew().bodies()).containsExactly("new", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "stream", "broadcast"})
    void theWaitCountsFromTheFirstRejectionAndOutlastsARestart(String kind) {
        create(kind.equals("stream"));
        startOld().close();
        send(
                QueueMessage.of("garbage")
                        .guarantee(
                                kind.equals("broadcast")
                                        ? Guarantee.BROADCAST
                                        : Guarantee.AT_LEAST_ONCE));
        work();
        pass(Duration.ofDays(2));
        startOld();
        pass(Duration.ofHours(23));
        world.engine.close();
        world.start(journal.store());
        startOld();
        assertThat(world.client.deadLetters("q", 9)).isEmpty();

        pass(Duration.ofMinutes(61));
        assertThat(world.client.deadLetters("q", 9))
                .singleElement()
                .extracting(DeadLetter::reason)
                .asString()
                .startsWith("not readable: MPREG-2002")
                .contains("garbage");
    }

    @Test
    void aBroadcastThatNobodyCouldReadGoesToTheNextVersion() {
        create(false);
        Consumer first = startOld();
        send(QueueMessage.of("new").guarantee(Guarantee.BROADCAST));
        work();
        first.close();
        assertThat(startNew().bodies()).containsExactly("new");
    }

    @Test
    void theSingleActiveConsumerGivesWayOnceItHasSettledItsDeliveries() {
        world.client.create(QueueSpec.builder("q").singleActive(true).build());
        List<Delivery<Integer>> held = new ArrayList<>();
        world.client.consume("q", Integer.class, held::add);
        startOld();
        Inbox standby = startNew();
        send(1);
        send("new");
        work();
        assertThat(standby.bodies()).isEmpty();

        held.get(0).ack();
        work();
        send(2);
        work();
        assertThat(standby.bodies()).containsExactly("new", "2");
    }

    @Test
    void aListenerThatDecodesByItselfLetsAMessageWait() {
        create(false);
        world.client.consume(
                "q", Payload.class, one -> one.nack(Refusal.unreadable("schema 3 is unknown")));
        send("new");
        work();
        assertThat(rejections()).isEqualTo(1);
        assertThat(startNew().bodies()).containsExactly("new");
    }

    @Test
    void anEditedMessageIsTriedAgain() {
        create(false);
        startOld();
        Ulid id = world.client.send("q", "seven").messageId();
        work();
        world.messages().edit("q", id, same -> same, Optional.of(Payload.json("7")));
        work();
        assertThat(old).containsExactly(7);
    }

    @Test
    void aConversionThatFailsInTheListenerIsAnOrdinaryFailure() {
        create(false);
        world.client.consume(
                "q",
                String.class,
                delivery -> Codecs.plain().decode(delivery.payload(), Integer.class));
        send("text");
        work();
        assertThat(world.client.deadLetters("q", 9)).hasSize(1);
        assertThat(rejections()).isZero();
    }
}
