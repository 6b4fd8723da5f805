package io.mpreg.api.cdi.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.WaitingCall;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits of a call that has 30 s. */
class FreeWaitTest {
    private int left = 30;
    private int renewals;

    interface Call extends RpcContext, WaitingCall {}

    Duration timeLeft() {
        return Duration.ofSeconds(left);
    }

    void renew() {
        left = 30;
        renewals++;
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 1", "100, 10"})
    void theBodyBeginsWithItsWholeTime(int seconds, int expectedRenewals) {
        int least =
                FreeWait.of(
                        Partial.of(Call.class, this),
                        () -> false,
                        givesUp -> {
                            int lowest = left;
                            for (int i = 0; i < seconds && !givesUp.getAsBoolean(); i++) {
                                lowest = Math.min(lowest, --left);
                            }
                            return lowest;
                        });

        assertThat(least).isPositive();
        assertThat(left).isEqualTo(30);
        assertThat(renewals).isEqualTo(expectedRenewals);
    }
}
