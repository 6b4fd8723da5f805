package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.spi.client.HoldOutcome.COMMIT;
import static io.mpreg.engine.queue.spi.client.HoldOutcome.ROLLBACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.HoldSummary;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of held acknowledgements on one node with a journal. */
class HoldTest {
    private static final Caller CALLER = Caller.local("test");

    private final QueueFixture world = new QueueFixture();
    private final SimJournal journal = new SimJournal(world.platform);
    private final HoldId id = new HoldId(world.ulids.next(), "n1");
    private Inbox inbox = new Inbox();

    HoldTest() {
        world.start(journal.store());
    }

    private QueueHolds holds() {
        return world.engine.holds();
    }

    private Consumer open(QueueSpec.Builder queue, Object... messages) {
        world.client.create(queue.build());
        Consumer consumer = inbox.on(world.client, "q");
        send(messages);
        return consumer;
    }

    private void send(Object... messages) {
        for (Object one : messages) {
            world.client.send(
                    "q", one instanceof QueueMessage whole ? whole : QueueMessage.of(one));
        }
        work();
    }

    private void work() {
        for (int i = 0; i < 3; i++) {
            world.runAll();
            journal.work();
        }
        world.settle();
    }

    private <T> T await(CompletableFuture<T> outcome) {
        work();
        assertThat(outcome).isDone();
        return outcome.join();
    }

    private HoldPart part(Delivery<?>... deliveries) {
        return holds().locate(Stream.of(deliveries).map(Acknowledgement::of).toList()).get(0);
    }

    private HoldPart hold(Delivery<?>... deliveries) {
        HoldPart part = part(deliveries);
        await(holds().hold(CALLER, id, part));
        return part;
    }

    private void settle(HoldPart part, HoldOutcome outcome) {
        await(holds().settle(CALLER, id, part, outcome));
    }

    private void losePower() {
        world.tasks.clear();
        journal.losePower(new Random(1));
        world.start(journal.store());
        inbox = new Inbox();
    }

    private void restart() {
        losePower();
        inbox.on(world.client, "q");
        work();
    }

    private static QueueMessage keyed(String text) {
        return QueueMessage.of(text).orderingKey("k");
    }

    @Test
    void aHeldMessageOutlastsTimeoutExpiryPurgeAndItsConsumer() {
        Consumer consumer =
                open(
                        QueueSpec.builder("q").maxDepth(2),
                        keyed("a").timeToLive(Duration.ofMinutes(1)));
        HoldPart part = hold(inbox.last());
        assertThat(inbox.last().ack().toCompletableFuture()).isCompletedWithValue(false);
        consumer.close();
        inbox.on(world.client, "q");
        assertThat(world.client.purge("q")).isZero();
        send(keyed("b"));
        world.pass(Duration.ofDays(2));

        assertThat(inbox.bodies()).containsExactly("a");
        assertThat(world.stats("q"))
                .returns(1L, QueueStats::held)
                .returns(0L, QueueStats::inFlight)
                .returns(1L, QueueStats::depth);
        fails(ErrorCode.LIMIT_REACHED, () -> send("c"));

        settle(part, COMMIT);
        assertThat(inbox.bodies()).containsExactly("a", "b");
        assertThat(world.stats("q"))
                .returns(0L, QueueStats::held)
                .returns(1L, QueueStats::acknowledged);
    }

    @Test
    void aHoldFreesTheCreditOfItsConsumer() {
        world.client.create(QueueSpec.named("q"));
        inbox.on(world.client, ConsumerSpec.of("q").prefetch(1));
        send("a", "b");
        hold(inbox.last());
        assertThat(inbox.bodies()).containsExactly("a", "b");
    }

    @Test
    void aRollbackIsAFailedAttemptWithoutAPauseAndTheLastOneMakesADeadLetter() {
        open(QueueSpec.builder("q").maxRetries(1), "a", "b");
        HoldPart first = hold(inbox.all.get(1), inbox.all.get(0));
        settle(first, ROLLBACK);
        assertThat(inbox.bodies()).containsExactly("a", "b", "a", "b");
        settle(first, ROLLBACK);
        assertThat(inbox.all).hasSize(4);

        restart();
        assertThat(inbox.all).extracting(Delivery::attempt).containsExactly(2, 2);
        settle(hold(inbox.last()), ROLLBACK);
        assertThat(world.client.deadLetters("q", 5))
                .singleElement()
                .returns("its transaction was rolled back", DeadLetter::lastError);
    }

    @Test
    void aMessageThatHasExpiredWhileItWasHeldEndsWithTheRollback() {
        open(QueueSpec.builder("q"), QueueMessage.of("a").timeToLive(Duration.ofSeconds(1)));
        HoldPart part = hold(inbox.last());
        world.passMillis(2_000);
        settle(part, ROLLBACK);
        assertThat(inbox.all).hasSize(1);
        assertThat(world.stats("q"))
                .returns(1L, QueueStats::expired)
                .returns(0L, QueueStats::depth);
    }

    @Test
    void aHoldTakesAllDeliveriesOrNone() {
        open(QueueSpec.builder("q"), "a", "b");
        inbox.last().ack();
        fails(ErrorCode.CONFLICT, () -> hold(inbox.all.get(0), inbox.all.get(1)));
        assertThat(world.stats("q"))
                .returns(0L, QueueStats::held)
                .returns(1L, QueueStats::inFlight);
    }

    @Test
    void aHoldThatComesAfterItsRollbackIsRefused() {
        open(QueueSpec.builder("q"), "a");
        Delivery<String> first = inbox.last();
        settle(part(first), ROLLBACK);
        assertThat(inbox.last().attempt()).isEqualTo(2);
        fails(ErrorCode.CONFLICT, () -> hold(first));
    }

    @Test
    void aRollbackWaitsForTheWritesOfItsHold() {
        open(QueueSpec.builder("q"), "a");
        HoldPart part = part(inbox.last());
        CompletableFuture<Void> held = holds().hold(CALLER, id, part);
        CompletableFuture<Void> settled = holds().settle(CALLER, id, part, ROLLBACK);
        world.settle();
        assertThat(List.of(held, settled)).noneMatch(CompletableFuture::isDone);
        assertThat(inbox.all).hasSize(1);
        await(settled);
        restart();
        assertThat(inbox.bodies()).containsExactly("a");
    }

    @Test
    void aRepeatedSettlementWaitsForTheWritesOfTheFirst() {
        open(QueueSpec.builder("q"), "a");
        HoldPart part = hold(inbox.last());
        var unused = holds().settle(CALLER, id, part, COMMIT);
        CompletableFuture<Void> again = holds().settle(CALLER, id, part, COMMIT);
        world.settle();
        assertThat(again).isNotDone();
        await(again);
        assertThat(world.stats("q").acknowledged()).isOne();
    }

    @Test
    void nobodyHoldsOrFailsTheDeliveriesOfAnotherOwnerOrTransaction() {
        open(QueueSpec.builder("q"), "a");
        HoldPart part = part(inbox.last());
        Caller other = Caller.local("other");
        fails(ErrorCode.CONFLICT, () -> await(holds().hold(other, id, part)));
        await(holds().settle(other, id, part, ROLLBACK));

        hold(inbox.last());
        HoldId second = new HoldId(world.ulids.next(), "n1");
        fails(ErrorCode.CONFLICT, () -> await(holds().hold(CALLER, second, part)));
        await(holds().settle(CALLER, second, part, ROLLBACK));
        assertThat(world.stats("q").held()).isOne();
    }

    @Test
    void anAcknowledgementThatNamesNoDeliveryIsRefusedAndItsRollbackSucceeds() {
        open(QueueSpec.builder("q"), "a");
        Delivery<String> real = inbox.last();
        for (Acknowledgement wrong :
                List.of(
                        new Acknowledgement("q", "", real.messageId()),
                        new Acknowledgement("q", "1-" + "z".repeat(40), real.messageId()),
                        new Acknowledgement("q", real.id(), world.ulids.next()),
                        new Acknowledgement("no queue", real.id(), real.messageId()))) {
            HoldPart part = holds().locate(List.of(wrong)).get(0);
            fails(ErrorCode.CONFLICT, () -> await(holds().hold(CALLER, id, part)));
            settle(part, ROLLBACK);
        }
        assertThat(world.stats("q"))
                .returns(1L, QueueStats::inFlight)
                .returns(0L, QueueStats::failed);
    }

    @Test
    void broadcastsAndStreamsAreRefusedAndFireAndForgetNeedsNoHold() {
        open(QueueSpec.builder("q"), QueueMessage.of("a").guarantee(Guarantee.BROADCAST));
        assertThat(fails(ErrorCode.BAD_REQUEST, () -> hold(inbox.last())))
                .hasMessageContaining("BROADCAST");

        send(QueueMessage.of("b").guarantee(Guarantee.FIRE_AND_FORGET));
        assertThat(holds().locate(List.of(Acknowledgement.of(inbox.last())))).isEmpty();

        send("c");
        world.client.configure(QueueSpec.builder("q").retainBytes(1 << 20).build());
        assertThat(fails(ErrorCode.BAD_REQUEST, () -> hold(inbox.last())))
                .hasMessageContaining("is a stream");
    }

    @Test
    void aHoldSurvivesCompactionAndALossOfPowerWithItsKey() {
        open(QueueSpec.builder("q"), keyed("a"), keyed("b"));
        HoldPart part = hold(inbox.last());
        inbox.acks = true;
        for (int i = 0; i < 60; i++) {
            send("x".repeat(4_000));
        }
        restart();
        assertThat(inbox.all).isEmpty();
        await(holds().hold(CALLER, id, part));
        settle(part, COMMIT);
        assertThat(inbox.bodies()).containsExactly("b");
    }

    @Test
    void withAffinityItsConsumerGoesOnAndNoOtherPassesAHeldMessage() {
        ConsumerSpec affine = ConsumerSpec.of("q").keyAffinity(true).prefetch(1);
        world.client.create(QueueSpec.named("q"));
        Consumer first = inbox.on(world.client, affine);
        send(keyed("a"), keyed("b"), keyed("c"));
        HoldPart a = hold(inbox.last());
        HoldPart b = hold(inbox.last());
        assertThat(inbox.bodies()).containsExactly("a", "b", "c");
        first.close();
        inbox.last().nack(Refusal.release());
        inbox.on(world.client, affine);
        work();
        assertThat(inbox.all).hasSize(3);

        losePower();
        inbox.acks = true;
        inbox.on(world.client, affine);
        settle(b, ROLLBACK);
        assertThat(inbox.all).isEmpty();
        settle(a, ROLLBACK);
        assertThat(inbox.bodies()).containsExactly("a", "b", "c");
    }

    @Test
    void theEndOfAHoldIsForcedInAQueueThatForcesNothingElse() {
        open(QueueSpec.builder("q").durability(Durability.OS), "a");
        HoldPart part = hold(inbox.last());
        long before = journal.status().forces();
        settle(part, ROLLBACK);
        assertThat(journal.status().forces()).isGreaterThan(before);
    }

    @Test
    void theEndOfAHoldIsForcedBehindAnUnforcedChangeOfAnotherGroup() {
        Inbox other = new Inbox();
        open(QueueSpec.builder("q").durability(Durability.OS));
        other.on(world.client, ConsumerSpec.of("q").group("other"));
        send("a");
        HoldPart part = hold(inbox.last());
        long before = journal.status().forces();
        other.last().nack("no");
        settle(part, COMMIT);
        assertThat(journal.status().forces()).isGreaterThan(before);
    }

    @Test
    void aHoldWhoseDiskIsSilentTimesOutAndIsRolledBack() {
        open(QueueSpec.builder("q"), "a");
        HoldPart part = part(inbox.last());
        CompletableFuture<Void> held = holds().hold(CALLER, id, part);
        world.pass(Duration.ofMinutes(1));
        fails(ErrorCode.TIMED_OUT, () -> held.getNow(null));
        settle(part, ROLLBACK);
        assertThat(inbox.bodies()).containsExactly("a", "a");
    }

    @Test
    void aDeletionThatIsNotStoredSettlesNoHold() {
        open(QueueSpec.builder("q"), "a");
        HoldPart part = hold(inbox.last());
        journal.crashAfter(0);
        fails(ErrorCode.STORAGE, () -> world.client.delete("q"));
        fails(ErrorCode.UNAVAILABLE, () -> holds().settle(CALLER, id, part, COMMIT).getNow(null));
        losePower();
        assertThat(world.stats("q").held()).isOne();
    }

    @Test
    void aGroupWithAHeldCopyIsNotAbandoned() {
        world.client.create(QueueSpec.named("q"));
        Inbox.acking().on(world.client, ConsumerSpec.of("q").group("stays"));
        Consumer leaving = inbox.on(world.client, ConsumerSpec.of("q").group("leaves"));
        send("a");
        HoldPart part = hold(inbox.last());
        leaving.close();
        world.pass(Duration.ofDays(2));
        settle(part, ROLLBACK);
        inbox.on(world.client, ConsumerSpec.of("q").group("leaves"));
        work();
        assertThat(inbox.bodies()).containsExactly("a", "a");
    }

    @Test
    void aStreamKeepsAGroupWhoseEarlierMessagesAreHeld() {
        world.client.create(QueueSpec.named("q"));
        Consumer consumer = inbox.on(world.client, ConsumerSpec.of("q").group("g"));
        send("a");
        hold(inbox.last());
        consumer.close();
        world.client.configure(QueueSpec.builder("q").retainBytes(1 << 20).build());
        assertThat(fails(ErrorCode.CONFLICT, () -> world.client.deleteGroup("q", "g")))
                .hasMessageContaining("transactions hold");
    }

    @Test
    void theHoldsOfADeletedOrLostQueueCountAsSettled() {
        open(QueueSpec.builder("q").durability(Durability.MEMORY), "a");
        HoldPart lost = hold(inbox.last());
        restart();
        settle(lost, COMMIT);

        send("b");
        HoldPart deleted = hold(inbox.last());
        world.client.delete("q");
        settle(deleted, COMMIT);
    }

    @Test
    void aTemporaryQueueTakesHoldsAndEndsWithThem() {
        TemporaryQueue queue = world.client.createTemporary(QueueType.FIFO);
        inbox.on(world.client, queue.name());
        world.client.send(queue.name(), "a");
        work();
        settle(hold(inbox.last()), ROLLBACK);
        assertThat(inbox.bodies()).containsExactly("a", "a");
        HoldPart part = hold(inbox.last());
        queue.close();
        settle(part, COMMIT);
    }

    @Test
    void anOperatorSeesAndEndsAHoldWithoutItsCoordinator() {
        open(QueueSpec.builder("q"), "a", "b");
        hold(inbox.all.get(0), inbox.all.get(1));
        restart();
        assertThat(holds().list("q")).containsExactly(new HoldSummary(id, 2, world.time.millis()));
        assertThat(await(holds().end("q", world.ulids.next(), ROLLBACK))).isZero();
        assertThat(await(holds().end("q", id.transaction(), ROLLBACK))).isEqualTo(2);
        assertThat(inbox.bodies()).containsExactly("a", "b");
        assertThat(holds().list("q")).isEmpty();
    }
}
