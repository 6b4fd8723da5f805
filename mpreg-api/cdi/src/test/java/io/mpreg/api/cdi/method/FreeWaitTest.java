package io.mpreg.api.cdi.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits of a call that has 30 s. */
class FreeWaitTest {
    private int left = 30;
    private int renewals;
    private long now;
    private final Map<Long, Runnable> timers = new HashMap<>();

    interface Call extends RpcContext, WaitingCall {}

    Duration timeLeft() {
        return Duration.ofSeconds(left);
    }

    boolean isCancelled() {
        return false;
    }

    long millis() {
        return now;
    }

    Runnable after(Duration delay, Runnable action) {
        long due = now + delay.toMillis();
        timers.put(due, action);
        return () -> timers.remove(due);
    }

    void renew() {
        left = 30;
        renewals++;
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 1", "100, 11"})
    void theBodyBeginsWithItsWholeTime(int seconds, int expectedRenewals) {
        FreeWait wait =
                new FreeWait(Partial.of(Call.class, this), Partial.of(ClientThreads.class, this));
        for (int i = 0; i < seconds; i++) {
            now += 1000;
            left--;
            assertThat(left).isPositive();
            Optional.ofNullable(timers.remove(now)).ifPresent(Runnable::run);
        }
        wait.close();

        assertThat(timers).isEmpty();
        assertThat(left).isEqualTo(30);
        assertThat(renewals).isEqualTo(expectedRenewals);
    }
}
