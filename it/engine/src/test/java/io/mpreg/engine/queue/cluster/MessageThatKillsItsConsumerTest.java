package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.MovingQueue.SPEC;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.cluster.MovingQueue.Move;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.ws.CloseCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lost consumers cost no attempt, and have a count of their own. */
class MessageThatKillsItsConsumerTest {

    private static final int LOSSES = 11;

    private final MovingQueue lab =
            new MovingQueue(
                    Move.HAND_OVER,
                    QueueSpec.builder("q").maxRetries(0).ackTimeout(Duration.ofHours(1)));

    @BeforeEach
    void send() {
        lab.send("a", "q", 0, 3);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    /** Connects a consumer that takes all messages, and answers nothing. */
    private Session connect(String node) {
        Session session =
                lab.node(node)
                        .sessions()
                        .open(new Caller("test", "", Set.of(), Caller.Origin.REMOTE), new Mute());
        session.frame(
                "{\"op\":\"queue.consume\",\"id\":\"1\",\"queue\":\"q\"}"
                        .getBytes(StandardCharsets.UTF_8));
        lab.pass(100);
        assertThat(lab.waiting("a", "q")).isEmpty();
        return session;
    }

    private void assertOnlyTheFirstIsDead() {
        lab.pass(100);
        List<DeadLetter> dead = lab.at("a").deadLetters("q", 9);
        assertThat(dead).extracting(DeadLetter::attempts).containsExactly(0);
        assertThat(dead.get(0).lastError()).contains("was lost");
        MovingQueue.Holder holder = lab.hold("a", SPEC);
        lab.pass(16_000);
        assertThat(holder.attempts()).containsExactly("1/1", "2/1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aBrokenConnectionCounts(String node) {
        for (int i = 1; i < LOSSES; i++) {
            connect(node).closed("the connection was reset");
        }
        assertThat(lab.at("a").deadLetters("q", 9)).isEmpty();
        connect(node).failed(new IllegalStateException("broken pipe"));
        assertOnlyTheFirstIsDead();
    }

    @Test
    @Tag("slow")
    void soDoesAClientThatFallsSilent() {
        for (int i = 0; i < LOSSES; i++) {
            connect("b");
            lab.pass(150_000);
        }
        assertOnlyTheFirstIsDead();
    }

    @Test
    void soDoesTheDeathOfTheConsumersNode() {
        for (int i = 0; i < LOSSES; i++) {
            lab.hold("b", SPEC);
            lab.lose("b");
            lab.rejoin("b");
        }
        assertOnlyTheFirstIsDead();
    }

    @Test
    void aConsumerThatSettlesInBatchesStillGetsAllSuspects() {
        for (int i = 0; i < 3; i++) {
            connect("a").closed("the connection was reset");
        }
        MovingQueue.Holder holder = lab.hold("a", SPEC);
        assertThat(holder.attempts()).containsExactly("0/1");
        lab.pass(16_000);
        assertThat(holder.attempts()).containsExactly("0/1", "1/1", "2/1");
    }

    @Test
    void orderlyEndsCostNoAttempt() {
        connect("a").closed("", CloseCode.NORMAL);
        connect("b").closed("", CloseCode.GOING_AWAY);
        connect("b");
        lab.hold("b", SPEC);
        lab.stop("b");
        lab.rejoin("b");
        Session cut = connect("a");
        lab.node("a").prepareToLeave();
        cut.closed("the server has closed the connection");
        lab.pass(500);
        assertThat(lab.hold("c", SPEC).attempts()).containsExactly("0/1", "1/1", "2/1");
    }

    @Test
    void norDoesAnOwnerThatStopsAndKeepsItsQueue() {
        MovingQueue.Holder holder = lab.hold("b", SPEC);
        List.of("b", "c").forEach(id -> lab.node(id).queues().ownership().announceLeaving());
        lab.pass(100);
        lab.stop("a");
        lab.rejoin("a");
        assertThat(lab.at("a").info("q").orElseThrow().leader()).contains("a");
        assertThat(holder.attempts()).containsExactly("0/1", "1/1", "2/1", "0/1", "1/1", "2/1");
    }

    @Test
    void aBroadcastDiesAlthoughEachOfItsVictimsHasANewName() {
        lab.at("a").purge("q");
        lab.at("a").send("q", QueueMessage.of(7).guarantee(Guarantee.BROADCAST));
        for (int i = 0; i < LOSSES; i++) {
            connect("b").closed("the connection was reset");
        }
        lab.pass(100);
        assertThat(lab.at("a").deadLetters("q", 9))
                .extracting(DeadLetter::attempts)
                .containsExactly(0);
    }

    private static final class Mute implements Channel {
        @Override
        public void send(byte[] frame, Sent sent) {
            sent.sent();
        }

        @Override
        public void ping() {}

        @Override
        public void close(int code, String reason) {}
    }
}
