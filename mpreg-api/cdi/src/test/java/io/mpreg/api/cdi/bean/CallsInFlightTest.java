package io.mpreg.api.cdi.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallsInFlightTest {
    private final CallsInFlight running = new CallsInFlight();

    @Test
    void theStopEndsAWaitForAPlainFutureAndLeavesNoInterrupt() throws Exception {
        FutureTask<Integer> never = new FutureTask<>(() -> 1);
        FutureTask<Boolean> interrupted =
                new FutureTask<>(
                        () -> {
                            assertThatThrownBy(() -> running.valueOf(never))
                                    .isInstanceOf(MpregException.class);
                            return Thread.interrupted();
                        });
        Thread waiter = new Thread(interrupted);
        waiter.start();
        while (waiter.getState() != Thread.State.TIMED_WAITING && waiter.isAlive()) {
            Thread.sleep(1);
        }

        running.abandon();

        assertThat(interrupted.get(1, TimeUnit.MINUTES)).isFalse();
        assertThatThrownBy(() -> running.valueOf(never)).isInstanceOf(MpregException.class);
    }

    @Test
    void aCompleteFutureHasItsOutcomeBeforeAndAfterTheStop() throws Exception {
        IOException failure = new IOException("down");
        for (int round = 0; round < 2; round++) {
            assertThat(running.valueOf(CompletableFuture.completedFuture(1))).isEqualTo(1);
            assertThatThrownBy(() -> running.valueOf(CompletableFuture.failedFuture(failure)))
                    .isSameAs(failure);
            running.abandon();
        }
    }
}
