package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Time fields accept common formats, and errors name the missing part. */
class TimeFieldTest {

    private final SessionNode node = new SessionNode();

    @Test
    void isATextOrANumberOfMilliseconds() {
        WireClient client = node.connect();
        for (Object time :
                new Object[] {"2030-01-01T08:30Z", "2030-01-01 09:30+01:00", 1893486600000L}) {
            client.ok("queue.send", "queue", "q", "payload", 1, "deliverAt", time);
        }
    }

    @Test
    void isRefusedWithoutAZone() {
        Map<String, Object> reply =
                node.connect().reply("queue.send", "queue", "q", "deliverAt", "2030-01-01T08:30");
        assertThat(reply).containsEntry("code", "MPREG-1400");
        assertThat((Map<?, ?>) reply.get("details")).extracting("field").isEqualTo("deliverAt");
        assertThat(reply.get("message")).asString().contains("no zone");
    }
}
