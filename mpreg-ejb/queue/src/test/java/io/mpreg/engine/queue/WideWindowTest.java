package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.group;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.GroupFeed;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream's group with more waiting messages than an ordinary window or one record holds. */
@Tag("slow")
class WideWindowTest {

    private static final int COUNT = 6_000;
    private static final Refusal LATER = Refusal.delay(Duration.ofHours(1), "down");

    private final StreamSteps node = new StreamSteps();

    /** Lets the even offsets fail, and acknowledges the others. */
    private void failHalf() {
        node.create();
        node.client.<String>consume(
                group("a"),
                String.class,
                one -> {
                    if (StreamSteps.offset(one) % 2 == 0) {
                        one.nack(LATER);
                    } else {
                        one.ack();
                    }
                });
        node.send(COUNT);
        node.tick();
        assertThat(node.store.cursors()).hasSizeGreaterThan(2);
    }

    private Inbox afterACrash() {
        node.crash();
        node.time.advance(Duration.ofHours(2));
        return node.acking(group("a"));
    }

    private static List<Long> evenOffsets() {
        return LongStream.range(0, COUNT / 2).map(i -> 2 * i).boxed().toList();
    }

    @Test
    void aCrashKeepsEveryOffsetAndAttemptAndThePartsGoAfterwards() {
        failHalf();
        Inbox inbox = afterACrash();
        assertThat(StreamSteps.offsets(inbox)).isEqualTo(evenOffsets());
        assertThat(inbox.all).extracting(Delivery::attempt).allMatch(attempt -> attempt == 2);
        assertThat(node.store.cursors()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1,false", "2,false", "3,false", "4,false", "1,true"})
    void aStoreThatFailsDuringASnapshotKeepsAWholeCursor(int writes, boolean recovers) {
        failHalf();
        node.crash();
        Inbox inbox = node.holding(group("a"));
        node.send(1);
        node.tick();
        node.store.writesLeft = writes;
        var confirmed = inbox.last().ack().toCompletableFuture();
        node.settle();
        node.store.writesLeft = recovers ? Integer.MAX_VALUE : 0;
        node.tick();

        boolean stored = recovers || !confirmed.isCompletedExceptionally();
        assertThat(StreamSteps.offsets(afterACrash()))
                .hasSize(COUNT / 2 + (stored ? 0 : 1))
                .allMatch(offset -> offset % 2 == 0);
        assertThat(node.store.cursors()).hasSize(1);
    }

    @Test
    void lostPartsRepeatMessagesAndSkipNone() {
        failHalf();
        node.store.cursors().keySet().removeIf(number -> number >= StreamStore.FIRST_PART);
        assertThat(StreamSteps.offsets(afterACrash()))
                .filteredOn(offset -> offset % 2 == 0)
                .isEqualTo(evenOffsets());
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 1_000})
    void aWideWindowEndsAtItsLimitOrAtHalfTheMemory(int mebibytes) {
        node.budget = new MemoryBudget((long) mebibytes << 20, Runnable::run);
        node.crash();
        node.create();
        for (int i = 0; i < 11; i++) {
            node.send(GroupFeed.WINDOW, any -> QueueMessage.of("m").orderingKey("k"));
        }
        node.holding(StreamSteps.fromFirst("a")).last().nack(LATER);
        node.tick();

        assertThat(node.queue().load())
                .isBetween(GroupFeed.WINDOW + 1L, (long) GroupFeed.WIDE_WINDOW);
        assertThat(node.budget.used()).isLessThan(node.budget.limit() * 6 / 10);
    }
}
