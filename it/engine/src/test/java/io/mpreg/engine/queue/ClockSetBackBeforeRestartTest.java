package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The clock of a server is set back an hour while its node is stopped: new message ids sorted
 * before the old ones, delays grew by the hour, and the log said nothing.
 */
@Tag("slow")
class ClockSetBackBeforeRestartTest {

    private static final long NOON = 1_767_268_800_000L;
    private static final long HOUR = 3_600_000;
    private static final String QUEUE = "orders";

    private final List<String> log = new ArrayList<>();
    private final Logger logger = Logger.getLogger("io.mpreg.engine.journal");
    private final Handler handler = new Noting();
    private final List<String> got = new ArrayList<>();
    @TempDir private Path data;
    private VirtualTime time = new VirtualTime(NOON);
    private LocalNode node;

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
        node = start();
    }

    @AfterEach
    void stop() {
        node.close();
        logger.removeHandler(handler);
    }

    @Test
    void newIdsFollowTheOldOnes() {
        Ulid last = send("a", Duration.ZERO);
        for (int i = 1; i < 4; i++) {
            restart(NOON - HOUR * i);
            Ulid next = send("b", Duration.ZERO);
            assertThat(next).isGreaterThan(last);
            last = next;
        }
    }

    @Test
    void aDelayDoesNotGrow() {
        send("a", Duration.ofSeconds(20));
        time.advance(Duration.ofSeconds(5));
        restart(NOON - HOUR);
        consume();

        time.advance(Duration.ofMillis(14_900));
        assertThat(got).isEmpty();
        time.advance(Duration.ofMillis(200));
        assertThat(got).containsExactly("a");
    }

    @Test
    void aMessageOfTheTimeAfterwardsWaitsNoLessForIt() {
        restart(NOON - HOUR);
        send("b", Duration.ofMinutes(10));
        time.advance(Duration.ofMinutes(1));
        restart(NOON - HOUR + 60_000);
        consume();

        time.advance(Duration.ofSeconds(539));
        assertThat(got).isEmpty();
        time.advance(Duration.ofSeconds(2));
        assertThat(got).containsExactly("b");
    }

    @Test
    void aLifeDoesNotGrowEither() {
        client().queues().send(QUEUE, QueueMessage.of("a").timeToLive(Duration.ofSeconds(20)));
        restart(NOON - HOUR);
        time.advance(Duration.ofSeconds(21));
        consume();
        assertThat(got).isEmpty();
    }

    @Test
    void theLogSaysByHowMuch() {
        send("a", Duration.ZERO);
        restart(NOON);
        assertThat(log).isEmpty();
        restart(NOON - HOUR);
        assertThat(log)
                .singleElement()
                .asString()
                .contains("the clock was set back")
                .contains(data.resolve("queues").toString())
                .contains("2026-01-01T12:00:00")
                .contains("1h after the present time");
    }

    private void restart(long millis) {
        node.close();
        time = new VirtualTime(millis);
        node = start();
    }

    private LocalNode start() {
        LocalNode started =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "lab"), data),
                        new Platform(time, time, Runnable::run, Thread::new));
        started.client("test", Codecs.plain()).queues().create(QueueSpec.named(QUEUE));
        return started;
    }

    private MpregClient client() {
        return node.client("test", Codecs.plain());
    }

    private Ulid send(String text, Duration delay) {
        return client().queues().send(QUEUE, QueueMessage.of(text).delay(delay)).messageId();
    }

    private void consume() {
        client().queues()
                .consume(
                        QUEUE,
                        String.class,
                        delivery -> {
                            got.add(delivery.body());
                            delivery.ack();
                        });
    }

    private final class Noting extends Handler {

        @Override
        public void publish(LogRecord entry) {
            if (entry.getLevel().equals(Level.WARNING)) {
                log.add(new SimpleFormatter().formatMessage(entry));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
