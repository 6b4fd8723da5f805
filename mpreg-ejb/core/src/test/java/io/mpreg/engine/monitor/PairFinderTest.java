package io.mpreg.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.SystemPair;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PairFinderTest {

    private final VirtualTime time = new VirtualTime();
    private final NodeMonitor monitor =
            new NodeMonitor(
                    RecordCopy.of(MonitorSettings.defaults())
                            .with("capacity", 1_000)
                            .with("maxBytes", 1 << 20)
                            .with("interval", Duration.ofSeconds(5))
                            .build(),
                    new NodeInfo("n", "c", "1"),
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, () -> 1));

    /* Each step is "type trackingId", with a third word if it fails, and takes 10 ms. */
    private void record(String correlation, String... steps) {
        for (String step : steps) {
            String[] words = step.split(" ", -1);
            String system =
                    words[0].substring(0, words[0].indexOf('.')).replace("message", "pubsub");
            monitor.record(
                    new Event(
                            words[1],
                            correlation,
                            words[0],
                            MpregSystem.valueOf(system.toUpperCase(Locale.ROOT)),
                            null,
                            null,
                            0,
                            words.length == 2,
                            Map.of()));
            time.advance(Duration.ofMillis(10));
        }
    }

    private List<SystemPair> pairs() {
        return monitor.pairs().stream().map(PairReading::summary).toList();
    }

    @Test
    void aConsumerIsTheCauseAgainOnceItsCallHasEnded() {
        record(
                "c",
                "message.published m",
                "queue.enqueued m",
                "queue.delivered m",
                "rpc.started r",
                "rpc.command.started r",
                "cache.put k");
        monitor.review();
        record("c", "rpc.command.failed r !", "rpc.completed r !", "message.published p");
        assertThat(pairs())
                .extracting(
                        pair -> pair.from() + ">" + pair.to(),
                        SystemPair::count,
                        SystemPair::errorRate,
                        pair -> Math.round(pair.p99Ms()))
                .containsExactly(
                        tuple("RPC>CACHE", 1L, 0.0, 10L),
                        tuple("PUBSUB>QUEUE", 1L, 0.0, 10L),
                        tuple("QUEUE>RPC", 1L, 1.0, 10L),
                        tuple("QUEUE>PUBSUB", 1L, 0.0, 60L));
    }

    @Test
    void overwrittenEventsAreExtrapolated() {
        for (int i = 0; i < 5_000; i++) {
            record("c" + i, "message.delivered m", "rpc.started r");
        }
        assertThat(pairs()).extracting(SystemPair::count).containsExactly(5_000L);
    }

    @Test
    void aFailingSystemHasAnAlertAndAReason() {
        for (int i = 0; i < 20; i++) {
            record("c" + i, "rpc.completed r !");
        }
        monitor.review();
        assertThat(monitor.alerts().active())
                .extracting(Alert::type, Alert::severity)
                .containsExactly(tuple("error_rate", Alert.Severity.CRITICAL));
        assertThat(monitor.client().health().reasons())
                .singleElement()
                .asString()
                .startsWith("rpc is CRITICAL: 100 % of 20");
    }
}
