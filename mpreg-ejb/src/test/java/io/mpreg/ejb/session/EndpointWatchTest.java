package io.mpreg.ejb.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Clients get a close frame when the server stops. */
class EndpointWatchTest {

    private final SessionNode node = new SessionNode();
    private final WireClient client = node.connect();
    private final AtomicBoolean paused = new AtomicBoolean();

    @Test
    void closesClientsWhenTheEndpointsPause() {
        try (EndpointWatch watch = new EndpointWatch(node.sessions, node.time, paused::get)) {
            node.time.advance(EndpointWatch.INTERVAL.multipliedBy(10));
            assertThat(client.closeCode).isZero();
            paused.set(true);
            node.time.advance(EndpointWatch.INTERVAL);
            assertThat(client.closeCode).isEqualTo(1001);
        }
        WireClient later = node.connect();
        node.time.advance(EndpointWatch.INTERVAL.multipliedBy(10));
        assertThat(later.closeCode).isZero();
    }
}
