package io.mpreg.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A node with nothing to do was called unavailable, and one with one late call critical. */
class HealthOfTheIdleTest {

    private final VirtualTime time = new VirtualTime();
    private final NodeMonitor monitor =
            new NodeMonitor(
                    MonitorSettings.defaults(),
                    new NodeInfo("n", "c", "v"),
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)));

    private void operations(MpregSystem system, int count, boolean success, Duration each) {
        for (int i = 0; i < count; i++) {
            monitor.record(
                    new Event(
                            "t",
                            "c",
                            "x.done",
                            system,
                            null,
                            null,
                            each.toNanos(),
                            success,
                            Map.of()));
        }
    }

    private HealthStatus status(MpregSystem system) {
        return monitor.client().health().systems().get(system).status();
    }

    @Test
    void noWorkIsNotIllHealth() {
        HealthReport health = monitor.client().health();
        assertThat(health.status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(health.score()).isEqualTo(1);
        assertThat(health.counts()).containsEntry(HealthStatus.HEALTHY, 6);
    }

    @Test
    void fewOperationsJudgeNothingAndManyDo() {
        operations(MpregSystem.RPC, 1, true, Duration.ofMillis(1));
        operations(MpregSystem.RPC, 18, false, Duration.ofSeconds(30));
        assertThat(status(MpregSystem.RPC)).isEqualTo(HealthStatus.HEALTHY);
        operations(MpregSystem.RPC, 1, false, Duration.ofSeconds(30));
        assertThat(status(MpregSystem.RPC)).isEqualTo(HealthStatus.CRITICAL);
        assertThat(monitor.client().health().status())
                .as("systems without work do not hide it")
                .isEqualTo(HealthStatus.CRITICAL);
        time.advance(Duration.ofMinutes(2));
        operations(MpregSystem.RPC, 2, false, Duration.ofSeconds(30));
        assertThat(status(MpregSystem.RPC)).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void theTimeOfAFunctionIsNotThatOfRpc() {
        operations(MpregSystem.RPC, 100, true, Duration.ofSeconds(10));
        assertThat(status(MpregSystem.RPC)).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void busyListenersDoNotDegradePubSubButDropsDo() {
        operations(MpregSystem.PUBSUB, 100, true, Duration.ofSeconds(10));
        assertThat(status(MpregSystem.PUBSUB)).isEqualTo(HealthStatus.HEALTHY);
        operations(MpregSystem.PUBSUB, 100, false, Duration.ZERO);
        assertThat(status(MpregSystem.PUBSUB)).isEqualTo(HealthStatus.DEGRADED);
    }

    @Test
    void aShortageDegradesTheNodeAndSaysWhy() {
        monitor.shortage(Optional::empty);
        assertThat(monitor.client().health().shortages()).isEmpty();
        monitor.shortage(() -> Optional.of("memory"));
        HealthReport health = monitor.client().health();
        assertThat(health.status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(health.shortages()).containsExactly("memory");
    }
}
