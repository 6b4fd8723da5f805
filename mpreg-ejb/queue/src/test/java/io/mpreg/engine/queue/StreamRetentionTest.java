package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static io.mpreg.engine.queue.StreamSteps.group;
import static io.mpreg.engine.queue.StreamSteps.offsets;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages that leave a stream, and those that outlive it as dead letters. */
class StreamRetentionTest {

    private final StreamSteps node = new StreamSteps();

    private List<DeadLetter> letters() {
        return node.client.deadLetters("s", 100);
    }

    @Test
    void theRetentionRunsWithoutTrafficAfterARestart() {
        node.create(spec -> spec.retainTime(Duration.ofMinutes(1)));
        node.send(3);
        node.crash();
        node.pass(Duration.ofSeconds(59));
        assertThat(node.info().firstOffset()).isZero();
        node.pass(Duration.ofSeconds(6));
        assertThat(node.info().firstOffset()).isEqualTo(3);
    }

    @Test
    void anOvertakenGroupIsToldByItsNextDeliveryAlsoAfterACrash() {
        node.create(spec -> spec.retainBytes(2));
        node.stream().seek("a", StreamPosition.FIRST);
        node.send(5);
        node.tick();
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 3, 2, 3));
        assertThat(missedHere()).containsEntry("a", 3L);
        node.holding(group("a"));
        node.crash();
        assertThat(node.acking(group("a")).all)
                .extracting(Delivery::missed)
                .containsExactly(3L, 0L);
        assertThat(missedHere()).containsEntry("a", 0L);
        node.crash();
        node.send(1);
        assertThat(node.acking(group("a")).last().missed()).isZero();
    }

    private Map<String, Long> missedHere() {
        return node.engine.gauges().get("s").stream().orElseThrow().missedHere();
    }

    @Test
    void aTrimmedMessageInAWindowOrInFlightIsMissedUnlessAcknowledged() {
        node.create(spec -> spec.retainBytes(1));
        node.send(5);
        Inbox inbox = node.holding(fromFirst("a").prefetch(3));
        node.tick();
        inbox.all.get(0).ack();
        inbox.all.get(1).nack(Refusal.deadLetter("bad"));
        inbox.all.get(2).nack(Refusal.delay(Duration.ofMinutes(1), "later"));
        node.settle();
        node.tick();
        assertThat(offsets(inbox)).containsExactly(0L, 1L, 2L, 4L);
        assertThat(letters()).isEmpty();
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 4, 1, 3));
    }

    @Test
    void aDeliveryWhoseContentIsTrimmedBeforeItsReadIsMissed() {
        StreamSteps poor = new StreamSteps(QueueTestSettings.cache(0), 1);
        poor.create();
        poor.send(3);
        poor.store.duringRead =
                () -> {
                    poor.store.trim(2, QueueStore.Progress.IGNORED);
                    poor.store.drive();
                };
        assertThat(offsets(poor.acking(fromFirst("a")))).containsExactly(2L);
        assertThat(poor.info().groups()).containsExactly(new StreamInfo.Group("a", 3, 0, 2));
        assertThat(poor.stats("s").failed()).isZero();
    }

    @Test
    void damagedMessagesAreSkippedAndTheMessageBehindThemSaysSo() {
        node.create();
        node.send(6);
        List.of(2L, 3L, 5L).forEach(node.store::damage);
        Inbox inbox = node.acking(fromFirst("a"));
        assertThat(offsets(inbox)).containsExactly(0L, 1L, 4L);
        assertThat(inbox.all).extracting(Delivery::missed).containsExactly(0L, 0L, 2L);
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 6, 0, 3));
        assertThat(node.info().damagedFiles()).isNotEmpty();
    }

    @Test
    void aPurgeTrimsEverythingAndNoGroupMissesAnything() {
        node.create();
        node.send(5);
        Inbox inbox = node.holding(fromFirst("a").prefetch(1));
        assertThat(node.client.purge("s")).isEqualTo(5);
        node.send(1);
        assertThat(offsets(inbox)).containsExactly(0L, 5L);
        node.crash();
        assertThat(node.info().firstOffset()).isEqualTo(5);
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 5, 1, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#", "none"})
    void aPageThatTheRetentionOvertakesHasNoSilentGap(String pattern) {
        node.create();
        node.send(300, i -> QueueMessage.of("m").topic("t"));
        node.store.duringRead =
                () -> {
                    node.store.trim(280, Progress.IGNORED);
                    node.store.drive();
                };
        StreamPage page = node.client.read("s", StreamPosition.offset(0), 500, pattern);
        assertThat(page.next()).isEqualTo(page.messages().isEmpty() ? 300 : 256);
        assertThat(page.adjusted()).isEqualTo(page.messages().isEmpty());
    }

    @Test
    void aDeadLetterOutlivesTheRetentionAndReturnsToItsGroupAlone() {
        node.create(spec -> spec.retainTime(Duration.ofSeconds(5)));
        node.acking(group("other"));
        Inbox inbox = node.holding(group("a"));
        node.send(1);
        inbox.last().nack(Refusal.deadLetter("bad"));
        node.settle();
        node.pass(Duration.ofSeconds(6));
        node.crash();
        assertThat(node.info().firstOffset()).isEqualTo(1);
        assertThat(letters()).extracting(DeadLetter::reason).containsExactly("bad");
        Inbox other = node.acking(group("other"));
        inbox = node.acking(group("a"));
        assertThat(node.client.redrive("s", RedriveSpec.all())).isEqualTo(1);
        node.settle();
        assertThat(inbox.bodies()).containsExactly("m0");
        assertThat(inbox.last().offset()).isEmpty();
        assertThat(other.all).isEmpty();
        assertThat(node.info().nextOffset()).isEqualTo(1);
        assertThat(node.store.ordinaryMessages()).isZero();
    }

    @Test
    void aRedrivenMessageNamesTheEpochInWhichItDied() {
        node.create();
        Inbox inbox = node.holding(group("a"));
        node.send(1);
        for (int round = 0; round < 2; round++) {
            String epoch = Long.toString(inbox.last().epoch());
            inbox.last().nack(Refusal.deadLetter("bad"));
            node.settle();
            node.client.seek("s", "a", StreamPosition.NEXT);
            node.client.redrive("s", RedriveSpec.all());
            node.settle();
            assertThat(inbox.last().headers().get("mpreg.epoch")).contains(epoch);
            inbox.last().ack();
            node.client.seek("s", "a", StreamPosition.FIRST);
            node.settle();
        }
    }

    @Test
    void aMessageWithoutRoomForItsEpochBecomesADeadLetterWithoutIt() {
        node.create();
        Inbox inbox = node.holding(group("a"));
        node.send(1);
        node.store.maxBytes = node.stream().content(0).size();
        inbox.last().nack(Refusal.deadLetter("bad"));
        node.settle();
        assertThat(letters()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aCrashLeavesADyingMessageOpenOrADeadLetterAndNeverAnOrdinaryOne(int writes) {
        node.create();
        node.send(1);
        Inbox inbox = node.holding(fromFirst("a"));
        node.store.writesLeft = writes;
        var rejected = inbox.last().nack(Refusal.deadLetter("bad")).toCompletableFuture();
        node.settle();
        assertThat(rejected).isDone();
        assertThat(rejected.isCompletedExceptionally()).isEqualTo(writes < 3);
        node.crash();
        assertThat(offsets(node.holding(group("a"))))
                .isEqualTo(writes < 3 ? List.of(0L) : List.of());
        assertThat(letters()).hasSize(writes < 2 ? 0 : 1);
        assertThat(node.store.ordinaryMessages()).isEqualTo(letters().size());
    }

    @Test
    void aMessageThatDiesAgainGetsAnotherDeadLetterAfterASeekButNotAfterACrash() {
        node.create();
        node.send(1);
        Inbox inbox = node.holding(fromFirst("a"));
        node.store.writesLeft = 2;
        inbox.last().nack(Refusal.deadLetter("first"));
        node.settle();
        node.crash();

        inbox = node.holding(group("a"));
        inbox.last().nack(Refusal.deadLetter("after the crash"));
        node.settle();
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 1, 0, 0));
        node.client.seek("s", "a", StreamPosition.FIRST);
        node.settle();
        inbox.last().nack(Refusal.deadLetter("after the seek"));
        node.settle();

        assertThat(letters())
                .extracting(DeadLetter::reason)
                .containsExactly("first", "after the seek");
    }

    @Test
    void aDeadLetterWaitsForSpaceWithoutSpinning() {
        node.create();
        node.send(3);
        Inbox inbox = node.holding(fromFirst("a"));
        node.store.full = true;
        inbox.all.forEach(delivery -> delivery.nack(Refusal.deadLetter("bad")));
        node.settle();
        int reads = node.store.reads;
        node.tick();
        assertThat(node.store.reads).isEqualTo(reads + 1);
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 0, 3, 0));
        node.store.full = false;
        node.tick();
        assertThat(letters()).hasSize(3);
        assertThat(inbox.all).hasSize(3);
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 3, 0, 0));
    }

    @Test
    void aDeletedGroupTakesItsDeadLettersWithItEvenOneThatIsBeingStored() {
        node.create();
        node.send(2);
        node.holding(fromFirst("stays")).last().nack(Refusal.deadLetter("kept"));
        Inbox inbox = node.holding(fromFirst("a"));
        inbox.all.get(0).nack(Refusal.deadLetter("stored"));
        node.settle();
        inbox.all.get(1).nack(Refusal.deadLetter("under way"));
        node.consumer.close();
        node.stream().deleteGroup("a");
        node.stream().seek("heir", StreamPosition.NEXT);
        node.settle();
        assertThat(letters()).extracting(DeadLetter::reason).containsExactly("kept");
        assertThat(node.store.ordinaryMessages()).isEqualTo(1);
    }

    @Test
    void aDeadLetterOfAnotherQueueIsAppended() {
        node.create();
        node.client.send("q", "x");
        node.holding(ConsumerSpec.of("q")).last().nack(Refusal.deadLetter("bad"));
        node.client.redrive("q", RedriveSpec.all().to("s"));
        assertThat(offsets(node.acking(fromFirst("a")))).containsExactly(0L);
        assertThat(node.store.ordinaryMessages()).isZero();
    }

    @Test
    void aDeletedStreamLeavesNoDeadLetter() {
        node.create();
        node.send(5);
        node.holding(fromFirst("a").prefetch(1)).last().nack(Refusal.deadLetter("bad"));
        node.settle();
        assertThat(node.client.delete("s")).isTrue();
        node.tick();
        assertThat(node.store.ordinaryMessages()).isZero();
    }
}
