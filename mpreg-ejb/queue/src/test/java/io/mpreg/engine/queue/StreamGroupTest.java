package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static io.mpreg.engine.queue.StreamSteps.group;
import static io.mpreg.engine.queue.StreamSteps.offsets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The creation, the seeks and the deletion of a stream's groups, and their stored cursors. */
class StreamGroupTest {

    private final StreamSteps node = new StreamSteps();

    StreamGroupTest() {
        node.create(spec -> spec.backoff(Duration.ZERO));
        node.send(5);
    }

    @Test
    void aNewGroupBeginsAtTheEndUnlessItAsksAndAKnownOneGoesOn() {
        Inbox late = node.acking(group("late"));
        assertThat(node.consumer.start()).contains(new StreamStart(5, false));
        Inbox all = node.acking(fromFirst("all"));
        node.send(1);
        assertThat(offsets(late)).containsExactly(5L);
        assertThat(offsets(all)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        node.crash();
        assertThat(node.acking(fromFirst("all")).all).isEmpty();
        assertThat(node.consumer.start()).contains(new StreamStart(6, false));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aCrashLeavesANewGroupAtItsPositionOrAbsent(int writes) {
        node.holding(group("other"));
        node.store.writesLeft = writes;
        Throwable failure =
                catchThrowable(() -> node.holding(group("a").from(StreamPosition.offset(3))));
        assertThat(failure == null).isEqualTo(writes == 2);
        node.crash();
        node.holding(group("a"));
        assertThat(node.consumer.start().orElseThrow().offset()).isEqualTo(writes == 0 ? 5 : 3);
    }

    @Test
    void theDefinitionDoesNotNameAGroupBeforeItsCursorIsStored() {
        node.queue().run(state -> state.streamGroups().seek("a", 3));
        node.queue().save();
        node.crash();
        assertThat(node.info().groups()).isEmpty();
    }

    @Test
    void theFirstConsumerOfAGroupThatTheClusterHasAddedChoosesItsPosition() {
        node.queue().join("asks");
        node.queue().join("silent");
        node.send(1);
        node.crash();
        assertThat(node.acking(fromFirst("asks")).all).hasSize(6);
        assertThat(offsets(node.acking(group("silent")))).containsExactly(5L);
    }

    @Test
    void anAcknowledgementIsConfirmedWhenItsCursorIsStored() {
        Inbox inbox = node.holding(fromFirst("a"));
        var stored = inbox.all.get(1).ack().toCompletableFuture();
        var lost = inbox.all.get(3).ack().toCompletableFuture();
        node.runAll();
        assertThat(stored).isNotDone();
        node.store.step();
        node.runAll();
        assertThat(stored).isCompletedWithValue(true);
        assertThat(lost).isNotDone();
        node.crash();
        assertThat(offsets(node.holding(group("a")))).containsExactly(0L, 2L, 3L, 4L);
    }

    @Test
    void theAcknowledgementsDuringAWriteShareTheNextOne() {
        Inbox inbox = node.holding(fromFirst("a"));
        int before = node.store.cursorWrites;
        inbox.all.forEach(Delivery::ack);
        node.settle();
        assertThat(node.store.cursorWrites - before).isEqualTo(2);
    }

    @Test
    void anOrderlyStopStoresTheAcknowledgementsThatWaitForAWrite() {
        node.holding(fromFirst("a")).all.forEach(Delivery::ack);
        node.stopAndStart();
        assertThat(node.holding(group("a")).all).isEmpty();
    }

    @Test
    void attemptsAndTheEndOfAPauseSurviveACrash() {
        node.holding(group("a").from(StreamPosition.offset(4)))
                .last()
                .nack(Refusal.delay(Duration.ofSeconds(10), "later"));
        node.pass(Duration.ofSeconds(4));
        node.crash();
        Inbox inbox = node.holding(group("a"));
        node.pass(Duration.ofMillis(5_999));
        assertThat(inbox.all).isEmpty();
        node.pass(Duration.ofMillis(1));
        assertThat(inbox.last().attempt()).isEqualTo(2);
    }

    @Test
    void aSeekRevokesTheDeliveriesAndBeginsAnEpochOnceItIsStored() {
        Inbox inbox = node.holding(fromFirst("a").prefetch(2));
        Delivery<String> earlier = inbox.all.get(0);
        node.queue().run(state -> state.streamGroups().seek("a", 0));
        node.runAll();
        assertThat(inbox.all).hasSize(2);
        node.settle();
        var revoked = earlier.ack().toCompletableFuture();
        node.settle();
        assertThat(revoked).isCompletedWithValue(false);
        assertThat(offsets(inbox)).containsExactly(0L, 1L, 0L, 1L);
        assertThat(inbox.last().epoch()).isGreaterThan(earlier.epoch());
        assertThat(earlier.epoch()).isPositive();
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 0, 5, 0));
    }

    @Test
    void aSeekCreatesItsGroupAndIsStoredWhenItReturns() {
        node.stream().seek("a", StreamPosition.offset(3));
        node.crash();
        assertThat(offsets(node.acking(fromFirst("a")))).containsExactly(3L, 4L);
    }

    @Test
    void aLoadThatASeekOvertakesIsDiscarded() {
        node.store.duringRead = () -> node.stream().seek("a", StreamPosition.offset(4));
        assertThat(offsets(node.acking(fromFirst("a")))).containsExactly(4L);
    }

    @Test
    void aGroupIsDeletedOnlyWithoutConsumersAndItsEpochIsNeverUsedAgain() {
        Inbox before = node.holding(fromFirst("a"));
        assertThatThrownBy(() -> node.stream().deleteGroup("a"))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
        node.consumer.close();
        assertThat(node.stream().deleteGroup("a")).isTrue();
        assertThat(node.stream().deleteGroup("a")).isFalse();
        node.settle();
        assertThat(node.queue().load()).isZero();
        node.crash();
        assertThat(node.info().groups()).isEmpty();
        assertThat(node.acking(fromFirst("a")).last().epoch()).isGreaterThan(before.last().epoch());
    }

    @Test
    void aDeletionThatMissesTheDefinitionDoesNotSendTheGroupToTheStart() {
        node.stream().seek("a", StreamPosition.NEXT);
        node.store.writesLeft = 1;
        assertThatThrownBy(() -> node.stream().deleteGroup("a")).isInstanceOf(MpregException.class);
        node.crash();
        assertThat(node.info().groups()).isEmpty();
    }

    @Test
    void groupsNeverExpire() {
        node.stream().seek("a", StreamPosition.FIRST);
        node.holding(group("b"));
        node.consumer.close();
        node.pass(node.settings.groupTime().plusMinutes(1));
        assertThat(node.info().groups()).hasSize(2);
    }

    @Test
    void cursorsMoveByNameWithTheirProgressAndTheHighestEpoch() {
        node.stream().seek("gone", StreamPosition.FIRST);
        Inbox before = node.holding(fromFirst("a"));
        before.all.get(1).ack();
        before.all.get(2).nack(Refusal.requeue("again"));
        node.stream().deleteGroup("gone");
        node.settle();

        StreamSteps other = new StreamSteps();
        other.create();
        other.send(5);
        other.stream().importCursors(node.stream().exportCursors());
        other.crash();
        Inbox after = other.holding(group("a"));
        assertThat(offsets(after)).containsExactly(0L, 2L, 3L, 4L);
        assertThat(after.all.get(1).attempt()).isEqualTo(2);
        assertThat(after.last().epoch()).isEqualTo(before.last().epoch());
        assertThat(other.holding(fromFirst("new")).last().epoch())
                .isGreaterThan(before.last().epoch());
    }
}
