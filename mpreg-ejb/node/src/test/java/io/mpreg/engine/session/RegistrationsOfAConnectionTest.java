package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.transport.LinkSettings;
import io.mpreg.engine.transport.OutboxSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One connection could take all subscriptions that a node has. */
class RegistrationsOfAConnectionTest {

    private final SessionNode node =
            new SessionNode(
                    new SessionSettings(
                            1000,
                            1000,
                            100,
                            Duration.ofSeconds(20),
                            3,
                            100,
                            2,
                            16,
                            1000,
                            OutboxSettings.defaults(),
                            LinkSettings.defaults()),
                    PubSubSettings.defaults());

    @Test
    void areBoundedByKind() {
        WireClient client = node.connect();
        client.ok("queue.create", "queue", "q");
        for (int i = 0; i < 2; i++) {
            client.ok("subscribe", "subscription", "s" + i, "patterns", List.of("t"));
            client.ok("queue.consume", "queue", "q", "consumer", "c" + i);
            client.ok("rpc.register", "function", "f" + i);
        }
        assertThat(client.error("subscribe", "patterns", List.of("t"))).isEqualTo("MPREG-1429");
        assertThat(client.error("queue.consume", "queue", "q")).isEqualTo("MPREG-1429");
        assertThat(client.error("rpc.register", "function", "f")).isEqualTo("MPREG-1429");
        client.ok("subscribe", "subscription", "s1", "patterns", List.of("u"));
        client.ok("queue.consume", "queue", "q", "consumer", "c1");
        client.ok("unsubscribe", "subscription", "s1");
        client.ok("subscribe", "patterns", List.of("t"));
    }
}
