package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream on the journal's store, through a loss of power. */
class StreamRestartTest {
    private final QueueFixture world = new QueueFixture();
    private final SimJournal journal = new SimJournal(world.platform);

    @BeforeEach
    void create() {
        world.start(journal.store());
        world.client.create(QueueSpec.builder("s").retainBytes(1 << 20).dedupe(Dedupe.ID).build());
    }

    private SendReceipt send(String text) {
        return world.client.send("s", QueueMessage.of(text).dedupeId(text));
    }

    private void work() {
        for (int round = 0; round < 4; round++) {
            world.runAll();
            journal.work();
        }
    }

    private void restart() {
        journal.crashAfter(0);
        journal.losePower(new Random(1));
        world.engine.close();
        world.start(journal.store());
    }

    @Test
    void keysAreKnownBeforeAndAfterACheckpoint() {
        send("forced");
        world.time.advance(Duration.ofSeconds(1));
        work();
        send("in the journal");
        restart();
        assertThat(send("forced").duplicate()).isTrue();
        assertThat(send("in the journal").duplicate()).isTrue();
        assertThat(send("new").offset()).hasValue(2);
    }

    @Test
    void aGroupGetsExactlyItsUnacknowledgedMessagesAgain() {
        send("a");
        send("b");
        send("c");
        ConsumerSpec group =
                ConsumerSpec.of("s").group("g").prefetch(10).from(StreamPosition.FIRST);
        Inbox before = new Inbox();
        before.on(world.client, group);
        work();
        var acknowledged = before.all.get(1).ack().toCompletableFuture();
        work();
        assertThat(acknowledged).isCompletedWithValue(true);
        restart();
        Inbox after = new Inbox();
        after.on(world.client, group);
        work();
        assertThat(after.bodies()).containsExactly("a", "c");
    }
}
