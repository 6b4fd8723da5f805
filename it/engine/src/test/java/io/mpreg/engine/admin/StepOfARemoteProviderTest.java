package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.transport.spi.Channel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A workflow from REST, whose provider is a client of another node. */
@Tag("slow")
class StepOfARemoteProviderTest extends RestFixture {

    private int invocations;

    private final class Provider implements Channel {
        @Override
        public void send(byte[] frame, Sent sent) {
            invocations += new String(frame, StandardCharsets.UTF_8).contains("rpc.invoke") ? 1 : 0;
            sent.sent();
        }

        @Override
        public void ping() {}

        @Override
        public void close(int code, String reason) {}
    }

    @Test
    void theFieldOfTheRequestSelectsTheCourse() {
        start("a");
        send(
                200,
                "POST /workflows {'requestId':'w','undoOnPurpose':true,'commands':[{'name':'pay','function':'mpreg.fail','retry':{'attempts':1}}]}");
        pass(1_000);

        assertThat(get("/workflows/w"))
                .containsEntry("state", "WAITING")
                .containsEntry("stuck", true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fiveLostConnectionsHoldAStepUnlessTheirNodeHasDied(boolean nodeDies) {
        start("a", "b", "c");
        send(
                200,
                "POST /workflows {'requestId':'w','undoOnPurpose':true,'commands':[{'name':'pay','function':'pay','timeoutMs':600000}]}");
        for (int i = 0; i < 6; i++) {
            Session session =
                    nodes.node("b")
                            .sessions()
                            .open(
                                    new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                                    new Provider());
            session.frame(
                    "{\"op\":\"rpc.register\",\"id\":\"1\",\"function\":\"pay\"}"
                            .getBytes(StandardCharsets.UTF_8));
            for (int seconds = 0; seconds < 70 && invocations == i; seconds++) {
                pass(1_000);
            }
            if (nodeDies) {
                nodes.kill("b");
                nodes.start("b");
                pass(3_000);
            } else {
                session.closed("the connection was reset");
                // The try counts as running for a minute, which a silent session would not last.
                pass(60_000);
            }
        }

        assertThat(invocations).isEqualTo(nodeDies ? 6 : 5);
    }
}
