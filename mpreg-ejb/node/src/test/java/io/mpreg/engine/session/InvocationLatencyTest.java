package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.transport.CorrelationTracker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The monitor shows the mean latency of the remembered invocations. */
class InvocationLatencyTest {

    private final SessionNode node = new SessionNode();
    private final WireClient client = node.connect();

    @Test
    void coversOnlyTheRememberedInvocations() {
        int remembered = SessionSettings.defaults().links().remembered();
        assertMean(0);
        invoke(remembered, 8);
        assertMean(8);
        invoke(remembered / 2, 2);
        assertMean(5);
    }

    private void assertMean(int millis) {
        assertThat(client.ok("monitor.metrics").toString())
                .containsPattern("invocationMeanMs=" + millis + "(\\.0)?[,}]");
    }

    private void invoke(int count, int millis) {
        CorrelationTracker<Long> tracker = client.session.core().host().tracker();
        for (long id = 0; id < count; id++) {
            tracker.started(id, ended -> {});
        }
        node.time.advance(Duration.ofMillis(millis));
        for (long id = 0; id < count; id++) {
            tracker.ended(id, CorrelationTracker.Outcome.ANSWERED);
        }
    }
}
