package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.transport.spi.Channel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An error during a send closes the connection instead of leaving it open and silent. */
class SilentConnectionTest {

    private final SessionNode node = new SessionNode();

    /** A connection that throws while it sends, or when it pings. */
    private static final class Bursting implements Channel {

        private final Throwable thrown;
        private final List<Integer> closed = new ArrayList<>();

        Bursting(Throwable thrown) {
            this.thrown = thrown;
        }

        @Override
        public void send(byte[] frame, Sent sent) {
            burst();
        }

        @Override
        public void ping() {
            burst();
        }

        private void burst() {
            if (thrown instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) thrown;
        }

        @Override
        public void close(int code, String reason) {
            closed.add(code);
        }
    }

    @Test
    void aConnectionThatCannotSendEndsWithACode() {
        for (Throwable thrown :
                List.of(
                        new OutOfMemoryError("on purpose"),
                        new StackOverflowError(),
                        new IllegalStateException("on purpose"))) {
            Bursting channel = new Bursting(thrown);
            var session =
                    node.sessions.open(
                            new Caller("test", "", Set.of(), Caller.Origin.REMOTE), channel);
            session.frame("{\"op\":\"ping\",\"id\":\"1\"}".getBytes(StandardCharsets.UTF_8));
            node.settle();
            assertThat(channel.closed).containsOnly(1011);
            assertThat(node.openSessions()).isZero();
        }
    }

    @Test
    void aRequestThatEndsInAnErrorIsAnsweredAndThoseBehindItHaveTheirTurn() {
        WireClient client = node.connect();
        node.thrown = new OutOfMemoryError("on purpose");
        String slow = client.ask("queue.list");
        String behind = client.ask("ping");
        assertThat(client.replyTo(slow)).containsEntry("code", "MPREG-1500");
        node.thrown = null;
        assertThat(client.replyTo(behind)).containsEntry("op", "ok");
        client.ok("queue.list");
    }
}
