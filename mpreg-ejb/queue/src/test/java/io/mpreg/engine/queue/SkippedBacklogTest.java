package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.live.LiveQueue;
import java.lang.reflect.Field;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/**
 * The cost of a selector that skips a deep queue, in reads, evaluations and tasks. {@code
 * SelectionTest} counts its work under the lock.
 */
class SkippedBacklogTest {

    private static final int BACKLOG = 100_000;
    private static final ConsumerSpec RED = ConsumerSpec.of("q").selector("colour = 'red'");

    private final WatchedStore store = new WatchedStore();
    private final QueueFixture world = new QueueFixture(QueueTestSettings.cache(0), 1, store.port);

    private void send(String colour, int priority) {
        world.client.send("q", QueueMessage.of(colour).header("colour", colour).priority(priority));
    }

    private long examined() {
        return world.engine.gauges().get("q").counts().examined();
    }

    @Test
    void aSelectorReadsEachSkippedMessageOnceWhileOthersGoOn() throws Exception {
        world.client.create(
                QueueSpec.builder("q").type(QueueType.PRIORITY).maxDepth(2 * BACKLOG).build());
        for (int i = 0; i < BACKLOG; i++) {
            send("blue", 0);
        }
        Field field = LiveQueue.class.getDeclaredField("lock");
        field.setAccessible(true);
        ReentrantLock lock = (ReentrantLock) field.get(world.engine.served().get("q"));
        store.duringRead = () -> world.expect(!lock.isLocked(), "no read under the lock");

        // The scan gives its thread back, and another consumer is served by a single task.
        Inbox red = new Inbox();
        red.on(world.client, RED);
        world.step();
        assertThat(store.reads).isEqualTo(1024);
        Inbox other = new Inbox();
        other.on(world.client, ConsumerSpec.of("q").prefetch(10));
        world.tasks.remove(world.tasks.size() - 1).run();
        assertThat(other.all).hasSize(10);
        assertThat(store.reads).isEqualTo(1024 + 10);

        world.runAll();
        assertThat(examined()).isEqualTo(BACKLOG);
        assertThat(store.reads).isEqualTo(BACKLOG + 10);

        // The other consumer's progress through the skipped messages costs the selector nothing.
        other.all.get(0).ack();
        assertThat(world.tasks).hasSize(1);
        world.runAll();
        assertThat(other.all).hasSize(11);
        assertThat(examined()).isEqualTo(BACKLOG);

        // A new or returned message costs one evaluation, in front of the backlog or behind it.
        store.reads = 0;
        for (int priority = -1; priority <= 1; priority++) {
            send("blue", priority);
            send("red", priority);
            world.runAll();
        }
        assertThat(red.all).hasSize(3);
        assertThat(store.reads).isEqualTo(6 + 3);
        red.all.get(1).nack(Refusal.release());
        world.runAll();
        assertThat(red.all).hasSize(4);
        assertThat(examined()).isBetween(BACKLOG + 6L, BACKLOG + 7L);
    }
}
