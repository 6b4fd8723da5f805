package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Practically infinite durations must not overflow. */
class TimesWithoutEndInCallsTest {

    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallMayTakeForEver(boolean single) {
        for (Duration time : new Duration[] {FOREVER, Duration.ofMillis(Long.MAX_VALUE)}) {
            RpcFixture fixture = new RpcFixture(1);
            CompletableFuture<Object> value = new CompletableFuture<>();
            fixture.client.register(
                    FunctionSpec.named("slow").cacheable(time),
                    call -> {
                        assertThat(call.timeLeft()).isGreaterThan(Duration.ofDays(300));
                        return value;
                    });
            CompletableFuture<RpcResult> result =
                    fixture.start(
                            RpcRequest.of(Command.of("a", "slow").timeout(time))
                                    .timeout(time)
                                    .cacheable(!single)
                                    .summary(!single));
            fixture.advance(Duration.ofDays(1));
            assertThat(result).isNotDone();
            value.complete("done");
            fixture.advance(Duration.ZERO);
            assertThat(result.join().result("a")).hasToString("\"done\"");
        }
    }

    @Test
    void anEventMayBeWaitedForForEver() {
        RpcFixture fixture = new RpcFixture(1);
        EventDependency event =
                EventDependency.on("e", EventDependency.Type.PUBSUB_MESSAGE, "orders.*")
                        .timeout(FOREVER)
                        .batch(1, FOREVER);
        CompletableFuture<RpcResult> result =
                fixture.start(
                        RpcRequest.of(Command.of("a", "mpreg.echo", Ref.to("e")).after(event))
                                .timeout(FOREVER));
        fixture.advance(Duration.ofDays(1));
        fixture.publish("orders.x", "1", Headers.NONE);
        assertThat(result.join().result("a")).hasToString("[1]");
    }

    @Test
    void theRateIntervalMayBeInfinite() {
        VirtualTime time = new VirtualTime();
        MonitorSettings preset = MonitorSettings.defaults();
        NodeMonitor monitor =
                new NodeMonitor(
                        RecordCopy.of(preset).with("interval", FOREVER).build(),
                        new NodeInfo("n", "c", "v"),
                        new Platform(time, time, Runnable::run, Thread::new),
                        new UlidSource(time, new Random(1)));
        monitor.record(Event.of(MpregSystem.RPC, "rpc.completed", "t", "c", null));
        time.advance(Duration.ofDays(400));
        assertThat((Map<String, Object>) monitor.client().metrics())
                .containsEntry("rpc.operations", 1L);
    }
}
