package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A delivery is marked if a listener may have had its message. */
class RedeliveryMarkTest {
    private final HeapQueueDisk disk = new HeapQueueDisk();
    private final QueueFixture world = new QueueFixture();

    RedeliveryMarkTest() {
        world.start(disk.open());
        world.client.create(QueueSpec.named("q"));
    }

    private Inbox consume(ConsumerSpec spec) {
        Inbox inbox = new Inbox();
        inbox.on(world.client, spec);
        world.settle();
        return inbox;
    }

    private void loseConsumers(String queue) {
        world.engine.served().get(queue).consumers().forEach(one -> one.end(ConsumerEnd.LOST));
    }

    private static List<String> marks(Inbox inbox) {
        return inbox.all.stream()
                .map(one -> one.body() + one.attempt() + (one.redelivered() ? "*" : ""))
                .toList();
    }

    @Test
    void aFailureAndALostConsumerMarkAndAReleaseDoesNot() {
        List.of("a", "b", "c").forEach(text -> world.client.send("q", text));
        Inbox first = consume(ConsumerSpec.of("q").prefetch(2));
        world.client.pause("q");
        first.all.get(0).nack(Refusal.release());
        loseConsumers("q");
        world.client.resume("q");

        Inbox second = consume(ConsumerSpec.of("q"));
        second.all.get(1).nack(Refusal.release());
        second.all.get(2).nack(Refusal.delay(Duration.ZERO, "no"));
        world.settle();
        assertThat(marks(second)).containsExactly("a1", "b1*", "c1", "b1*", "c2*");
    }

    @Test
    void aRestartMarksTheMessagesThatAConsumerCouldHaveHad() {
        consume(ConsumerSpec.of("q").prefetch(1));
        // Enough for packed blocks.
        for (int i = 0; i < 2_000; i++) {
            world.client.send("q", "a");
        }
        world.client.send("q", QueueMessage.of("delayed").delay(Duration.ofSeconds(1)));
        world.client.send("unused", "b");
        world.tasks.clear();
        world.start(disk.copy().open());
        world.client.send("q", "new");
        Inbox inbox = Inbox.acking();
        inbox.on(world.client, "q");
        world.settle();
        world.passMillis(1_000);

        assertThat(marks(inbox).stream().distinct()).containsExactly("a1*", "new1", "delayed1");
        assertThat(marks(consume(ConsumerSpec.of("unused")))).containsExactly("b1");
    }

    @Test
    void aBroadcastIsMarkedForItsReturningAddressee() {
        consume(ConsumerSpec.of("q").id("x"));
        world.client.send("q", QueueMessage.of("a").guarantee(Guarantee.BROADCAST));
        world.settle();
        loseConsumers("q");
        assertThat(marks(consume(ConsumerSpec.of("q").id("x")))).containsExactly("a1*");
    }

    @Test
    void aStreamMarksForEachGroupAlsoAfterItsWindowHasLeftTheHeap() {
        world.client.create(QueueSpec.builder("s").retainBytes(1 << 20).build());
        ConsumerSpec spec = ConsumerSpec.of("s").group("g");
        consume(spec.prefetch(1));
        world.client.send("s", "a");
        world.client.send("s", "b");
        world.settle();
        loseConsumers("s");
        world.pass(Duration.ofMinutes(10));
        assertThat(marks(consume(spec))).containsExactly("a1*", "b1");

        world.start(disk.copy().open());
        world.client.send("s", "c");
        assertThat(marks(consume(spec))).containsExactly("a1*", "b1*", "c1");
        assertThat(consume(ConsumerSpec.of("s").group("late").from(StreamPosition.FIRST)).all)
                .hasSize(3)
                .noneMatch(Delivery::redelivered);
    }
}
