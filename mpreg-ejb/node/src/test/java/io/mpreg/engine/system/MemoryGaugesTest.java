package io.mpreg.engine.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemoryGaugesTest {

    private final VirtualTime time = new VirtualTime();
    private final NodeMonitor monitor =
            new NodeMonitor(
                    MonitorSettings.defaults(),
                    new NodeInfo("n", "c", "v"),
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)));
    private final MemoryBudget memory = new MemoryBudget(1000, Runnable::run);

    @Test
    void aReclaimOrRefusalDegradesTheNodeForAMinute() {
        MemoryGauges.register(monitor, memory);
        MemoryAccount[] cache = new MemoryAccount[1];
        cache[0] = memory.account("cache", bytes -> cache[0].release(bytes));
        cache[0].add(950);
        assertDegradedForAMinute();
        assertThat(memory.account("replies").reserve(2000)).isFalse();
        assertDegradedForAMinute();
    }

    private void assertDegradedForAMinute() {
        assertThat(memory.isShort()).isFalse();
        time.advance(Duration.ofSeconds(50));
        assertThat(monitor.client().health().status()).isEqualTo(HealthStatus.DEGRADED);
        time.advance(Duration.ofSeconds(15));
        assertThat(monitor.client().health().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void healthNamesTheLargestUsersOfMemoryThatRunsShort() {
        MemoryGauges.register(monitor, memory);
        memory.account("cache").add(200);
        assertThat(monitor.client().health().status()).isEqualTo(HealthStatus.HEALTHY);
        memory.account("pubsub").add(750);
        assertThat(monitor.client().health().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor.client().health().shortages())
                .containsExactly(
                        "memory: 950 of 1000 bytes are used (mpreg.node.memory), most by pubsub"
                                + " 750, cache 200");
        assertThat(monitor.client().metrics())
                .containsEntry("memory.used", 950L)
                .containsEntry("memory.limit", 1000L)
                .containsEntry("memory.refused", 0L)
                .containsEntry("memory.used.cache", 200L)
                .containsEntry("memory.used.pubsub", 750L);
    }
}
