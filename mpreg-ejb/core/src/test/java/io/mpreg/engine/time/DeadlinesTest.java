package io.mpreg.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class DeadlinesTest {

    private static final long NOW = 1_767_225_600_000L;

    @Test
    void aSumStaysAtTheEndOfTime() {
        assertThat(Deadlines.after(NOW, 5)).isEqualTo(NOW + 5);
        assertThat(Deadlines.after(-NOW, 5)).isEqualTo(5 - NOW);
        assertThat(Deadlines.after(NOW, -5)).isEqualTo(NOW - 5);
        assertThat(Deadlines.after(NOW, Long.MAX_VALUE)).isEqualTo(Deadlines.NEVER);
        assertThat(Deadlines.after(Long.MAX_VALUE, 1)).isEqualTo(Deadlines.NEVER);
        assertThat(Deadlines.after(-1, Long.MIN_VALUE)).isEqualTo(Long.MIN_VALUE);
        assertThat(Deadlines.after(-NOW, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE - NOW);
    }

    @Test
    void aDurationOfAnyLengthHasMilliseconds() {
        assertThat(Deadlines.millis(Duration.ofMillis(1_234))).isEqualTo(1_234);
        assertThat(Deadlines.millis(Duration.ofNanos(1_999_999))).isEqualTo(1);
        assertThat(Deadlines.millis(Duration.ofMillis(-1))).isEqualTo(-1);
        assertThat(Deadlines.millis(Duration.ofMillis(Long.MAX_VALUE))).isPositive();
        assertThat(Deadlines.millis(ChronoUnit.FOREVER.getDuration())).isEqualTo(Deadlines.NEVER);
        assertThat(Deadlines.after(NOW, ChronoUnit.FOREVER.getDuration()))
                .isEqualTo(Deadlines.NEVER);
        assertThat(Deadlines.after(NOW, Duration.ofMillis(Long.MAX_VALUE)))
                .isEqualTo(Deadlines.NEVER);
    }
}
