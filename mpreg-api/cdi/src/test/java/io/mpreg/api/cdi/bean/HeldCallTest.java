package io.mpreg.api.cdi.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Calls of a function while startup code takes longer than they may. */
class HeldCallTest {
    private final StartGate gate = new StartGate(null, null, Callable::call);

    /** A call of 30 s, of which each look at the time takes 5. */
    private record Call(String requestId, String function, AtomicInteger seconds) {
        @SuppressWarnings("UnusedMethod") // called through the proxy
        Duration timeLeft() {
            return Duration.ofSeconds(seconds.getAndAdd(-5));
        }
    }

    private Object hold(String requestId) throws Exception {
        Call call = new Call(requestId, "bill", new AtomicInteger(30));
        FutureTask<Object> held =
                new FutureTask<>(
                        () ->
                                CurrentCall.with(
                                        Partial.of(RpcContext.class, call),
                                        () -> {
                                            gate.holdCall(this);
                                            return "passed";
                                        }));
        gate.expectObserver();
        gate.enterStartup();
        new Thread(held).start();
        while (!held.isDone()) {
            Thread.onSpinWait();
        }
        assertThat(call.seconds()).hasPositiveValue();
        return held.get();
    }

    @Test
    void aQueuedCallReturnsToItsQueueInTime() {
        assertThatThrownBy(() -> hold(TriggeredCalls.id(new Ulid(1, 1), "bill")))
                .hasMessageContaining(ErrorCode.PROVIDER_UNREACHABLE.id());
    }

    @Test
    void anyOtherCallRunsInTime() throws Exception {
        assertThat(hold("direct")).isEqualTo("passed");
    }
}
