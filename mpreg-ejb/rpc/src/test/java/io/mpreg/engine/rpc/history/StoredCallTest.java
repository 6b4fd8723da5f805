package io.mpreg.engine.rpc.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.gate.Caller;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The queue of durable requests stores these bytes, so they never change. */
class StoredCallTest {
    @Test
    void thePublicationOfAStoredCallByTopicIsRead() {
        Caller caller = new Caller("a", "u", Set.of("r"), Caller.Origin.REMOTE);
        ResultPublication to =
                new ResultPublication(
                        "t",
                        Guarantee.EXACTLY_ONCE,
                        new Ulid(0, 1),
                        caller,
                        new Headers(Map.of("k", "v")));
        String stored =
                """
                {"commands":[{"name":"c","function":"f"}],"requestId":"id","correlationId":"co","digest":"d","since":5,
                "caller":{"application":"a","principal":"u","roles":["r"],"origin":"REMOTE"},
                "publish":{"topic":"t","guarantee":"EXACTLY_ONCE","messageId":"00000000000000000000000001",
                "caller":{"application":"a","principal":"u","roles":["r"],"origin":"REMOTE"},"headers":{"k":"v"}}}
                """;

        StoredCall call = StoredCall.read(Payload.json(stored));

        assertThat(call.publication()).contains(to);
    }
}
