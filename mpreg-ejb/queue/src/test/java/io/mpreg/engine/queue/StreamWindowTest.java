package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static io.mpreg.engine.queue.StreamSteps.group;
import static io.mpreg.engine.queue.StreamSteps.offset;
import static io.mpreg.engine.queue.StreamSteps.offsets;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.state.GroupFeed;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The loading of a group's messages: its bounds, and the wake-ups that it needs. */
class StreamWindowTest {

    private final StreamSteps node = new StreamSteps();

    private long fullWindows() {
        return node.engine.gauges().get("s").stream().orElseThrow().fullWindows();
    }

    @Test
    void aReplayReadsEachMessageOnce() {
        node.create();
        node.send(4 * GroupFeed.LOAD);
        assertThat(offsets(node.acking(fromFirst("a"))))
                .isEqualTo(LongStream.range(0, 4 * GroupFeed.LOAD).boxed().toList());
        assertThat(node.store.reads).isEqualTo(4);
    }

    @Test
    void contentThatTheCacheCannotHoldIsReadByTheBatch() {
        StreamSteps poor = new StreamSteps(QueueTestSettings.cache(0), 1);
        poor.create();
        poor.send(64);
        assertThat(poor.acking(fromFirst("a").prefetch(64)).bodies()).hasSize(64).endsWith("m63");
        assertThat(poor.store.reads).isEqualTo(1 + 2);
    }

    @Test
    void aGroupWaitsWhileItsWindowIsFullAndIsCounted() {
        node.create();
        node.send(GroupFeed.WINDOW, i -> QueueMessage.of("m").orderingKey("k"));
        node.send(1);
        Inbox inbox = node.holding(fromFirst("a"));
        assertThat(offsets(inbox)).containsExactly(0L);
        assertThat(node.queue().load()).isEqualTo(GroupFeed.WINDOW);
        assertThat(fullWindows()).isEqualTo(1);
        inbox.last().ack();
        node.settle();
        assertThat(offsets(inbox)).containsExactly(0L, 1L, (long) GroupFeed.WINDOW);
    }

    @Test
    void theExpiryOfAFullWindowWakesItsGroup() {
        node.create();
        node.send(
                GroupFeed.WINDOW,
                i ->
                        QueueMessage.of("m")
                                .delay(Duration.ofSeconds(1))
                                .timeToLive(Duration.ofMillis(500)));
        node.send(1);
        Inbox inbox = node.acking(fromFirst("a"));
        assertThat(inbox.all).isEmpty();
        node.pass(Duration.ofMillis(500));
        assertThat(offsets(inbox)).containsExactly((long) GroupFeed.WINDOW);
    }

    @Test
    void shortPausesKeepTheWindowOrdinary() {
        node.create();
        node.send(4_000);
        node.client.<String>consume(
                fromFirst("a").prefetch(10),
                String.class,
                delivery -> delivery.nack(Refusal.delay(Duration.ofSeconds(4), "down")));
        node.settle();
        int failed = (int) node.stats("s").failed();
        assertThat(failed).isBetween(1_000, 3_999);
        node.crash();
        node.pass(Duration.ofHours(1));
        Inbox inbox = node.acking(group("a"));
        assertThat(inbox.all).hasSize(4_000);
        assertThat(inbox.all).filteredOn(delivery -> delivery.attempt() == 2).hasSize(failed);
    }

    @Test
    void aGroupWithoutConsumersGivesUpItsWindow() {
        node.create();
        node.send(100);
        Inbox before = node.holding(fromFirst("a").prefetch(2));
        node.consumer.close();
        node.tick();
        assertThat(node.queue().load()).as("while deliveries are open").isEqualTo(100);
        before.all.get(0).nack(Refusal.delay(Duration.ofSeconds(5), "later"));
        before.all.get(1).ack();
        node.tick();
        assertThat(node.queue().load()).isZero();
        Inbox after = node.acking(group("a"));
        assertThat(after.all).hasSize(98);
        node.pass(Duration.ofSeconds(4));
        assertThat(offset(after.last())).isZero();
        assertThat(after.last().attempt()).isEqualTo(2);
    }

    @Test
    void expiredMessagesAreSkippedAndNotMissed() {
        node.create();
        node.send(3_000, i -> QueueMessage.of("m").timeToLive(Duration.ofSeconds(1)));
        node.send(1);
        node.tick();
        assertThat(offsets(node.acking(fromFirst("a")))).containsExactly(3_000L);
        assertThat(node.info().groups()).containsExactly(new StreamInfo.Group("a", 3_001, 0, 0));
    }

    @Test
    void creditAndTheEndOfAPauseLetAGroupLoad() {
        node.create();
        Inbox inbox = node.holding(group("a").prefetch(1));
        node.send(1);
        node.send(1);
        node.consumer.request(1);
        node.settle();
        assertThat(offsets(inbox)).containsExactly(0L, 1L);
        node.consumer.request(1);
        node.client.pause("s");
        node.send(1);
        assertThat(inbox.all).hasSize(2);
        node.client.resume("s");
        node.settle();
        assertThat(inbox.all).hasSize(3);
    }

    @Test
    void onlyTheSingleActiveConsumerLoadsAndTheNextOneTakesOver() {
        node.create(spec -> spec.singleActive(true));
        Inbox active = node.holding(group("a").prefetch(1));
        Consumer first = node.consumer;
        Inbox standby = node.acking(group("a"));
        node.send(1);
        node.send(1);
        assertThat(offsets(active)).containsExactly(0L);
        assertThat(standby.all).isEmpty();
        first.close();
        node.settle();
        assertThat(offsets(standby)).containsExactly(1L);
    }

    @Test
    void nothingIsLoadedOrTrimmedWithoutTheLease() {
        node.create(spec -> spec.retainBytes(1));
        Inbox inbox = node.acking(group("a"));
        node.store.leased = false;
        node.send(2);
        node.tick();
        assertThat(inbox.all).isEmpty();
        assertThat(node.info().firstOffset()).isZero();
        node.store.leased = true;
        node.pass(Duration.ofMillis(250));
        assertThat(offsets(inbox)).containsExactly(0L, 1L);
    }

    @Test
    void aFailedReadIsRepeatedOnceASecondAndLosesNothing() {
        node.create();
        node.send(2);
        node.store.unreadable = true;
        Inbox inbox = node.acking(fromFirst("a"));
        assertThat(node.store.reads).isEqualTo(1);
        node.store.unreadable = false;
        node.tick();
        assertThat(offsets(inbox)).containsExactly(0L, 1L);
    }
}
