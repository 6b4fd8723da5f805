package io.mpreg.api.cdi.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CallsInFlightTest {
    private final CallsInFlight running = new CallsInFlight();

    @Test
    @Tag("slow")
    void aWaitSleepsLongEnoughToCountAsBlockedAndEndsWithTheStop() throws Exception {
        FutureTask<?> wait = new FutureTask<>(() -> running.awaited(new CompletableFuture<>()));
        Thread waiter = new Thread(wait);
        waiter.start();
        while (waiter.getState() != Thread.State.TIMED_WAITING && waiter.isAlive()) {
            Thread.sleep(1);
        }
        long before = waits(waiter);

        Thread.sleep(2000);
        long after = waits(waiter);
        running.abandon();

        // A parked thread may wake once without a cause.
        assertThat(after - before).isLessThan(2);
        assertThatThrownBy(() -> wait.get(1, TimeUnit.MINUTES))
                .hasCauseInstanceOf(MpregException.class);
    }

    private static long waits(Thread thread) {
        return ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId()).getWaitedCount();
    }
}
