package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.PubSubTestSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A slow-subscriber alert identifies the client, and the id cannot break the log line. */
class SlowSubscriberAlertTest {

    private final SessionNode node =
            new SessionNode(SessionSettings.defaults(), PubSubTestSettings.buffer(2));
    private final List<String> lines = new ArrayList<>();
    private final Logger logger = Logger.getLogger("io.mpreg.engine.pubsub");
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord logged) {
                    lines.add(new SimpleFormatter().formatMessage(logged));
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    @AfterEach
    void close() {
        logger.removeHandler(handler);
        node.close();
    }

    @Test
    void namesTheClientInAlertAndLog() {
        logger.addHandler(handler);
        WireClient operator = node.connect();
        operator.ok("subscribe", "patterns", List.of("mpreg.monitoring.#"));
        WireClient slow =
                new WireClient(
                        node,
                        true,
                        new Caller("ws 10.0.0.5:5123", "ann", Set.of(), Caller.Origin.REMOTE));
        slow.ok("hello", "client", "desk\nERROR");
        slow.ok("subscribe", "subscription", "c1\nERROR", "patterns", List.of("a"), "credit", 0);
        for (int i = 0; i < 4; i++) {
            operator.ok("publish", "topic", "a", "payload", i);
        }
        Map<?, ?> alert = (Map<?, ?>) operator.push("message").get("payload");
        assertThat(alert.get("subscription")).isEqualTo("c1\nERROR");
        assertThat(alert.get("client")).isEqualTo("desk\nERROR");
        assertThat(alert.get("user")).isEqualTo("ann");
        assertThat(alert.get("address")).isEqualTo("10.0.0.5:5123");
        assertThat(lines)
                .singleElement()
                .asString()
                .contains(
                        "'c1\\nERROR' (client 'desk\\nERROR', user 'ann', address '10.0.0.5:5123')")
                .doesNotContain("\n");
    }
}
