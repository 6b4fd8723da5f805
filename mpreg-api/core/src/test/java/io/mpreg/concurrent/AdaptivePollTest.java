package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The back-off of polls, on a clock that advances by one at each reading. */
class AdaptivePollTest {

    private final AtomicLong clock = new AtomicLong();
    private final AdaptivePoll poll = new AdaptivePoll(clock::incrementAndGet, Duration.ofNanos(3));

    private int pollsIn(int waits, BooleanSupplier condition) {
        int polls = 0;
        for (int i = 0; i < waits; i++) {
            long before = clock.get();
            poll.until(condition);
            polls += clock.get() > before ? 1 : 0;
        }
        return polls;
    }

    @Test
    void becomesRareWhileItFailsAndRecovers() {
        assertThat(pollsIn(20, () -> true)).isEqualTo(20);
        assertThat(pollsIn(10_000, () -> false)).isBetween(10, 20);

        for (int i = 0; i < 1024 && !poll.until(() -> true); i++) {
            // These waits are skipped.
        }
        assertThat(pollsIn(20, () -> true)).isEqualTo(20);
    }

    @Test
    void aLateSuccessCountsAsAFailure() {
        assertThat(poll.until(() -> clock.addAndGet(100) > 0)).isTrue();
        assertThat(poll.until(() -> true)).isFalse();
    }

    @Test
    void oneThreadPollsAtATime() {
        assertThat(poll.until(() -> !poll.until(() -> true))).isTrue();
    }
}
