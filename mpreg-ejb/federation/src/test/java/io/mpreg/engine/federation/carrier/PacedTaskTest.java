package io.mpreg.engine.federation.carrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each transition of a paced task, and the length of its pause. */
class PacedTaskTest {

    private final VirtualTime time = new VirtualTime();
    private Runnable work = () -> {};
    private int runs;
    private final PacedTask task =
            new PacedTask(
                    new Scheduler(
                                    Runnable::run,
                                    new Platform(time, time, Runnable::run, Thread::new),
                                    () -> false)
                            .loop(),
                    time,
                    () -> {
                        runs++;
                        work.run();
                    });

    private void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    @Test
    void aChangeRunsAtOnceUnlessItComesDuringAPause() {
        task.changed();
        advance(100);
        assertThat(runs).isOne();

        task.changed();
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void theChangesDuringAPauseShareOneRunWhichPausesToo() {
        task.changed();
        task.changed();
        task.changed();
        advance(5);
        assertThat(runs).isEqualTo(2);

        task.changed();
        assertThat(runs).isEqualTo(2);
        advance(100);
        assertThat(runs).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "3, 35", "1000, 255"})
    void thePauseGrowsWithTheRunUpToALimit(long runMillis, long pauseMillis) {
        work = () -> advance(runMillis);
        task.changed();
        task.changed();
        advance(pauseMillis - 1);
        assertThat(runs).isOne();

        advance(1);
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void aRunThatThrowsIsNotTheLast() {
        work =
                () -> {
                    throw new IllegalStateException();
                };
        assertThatThrownBy(task::changed).isInstanceOf(IllegalStateException.class);
        work = () -> {};
        task.changed();
        advance(5);

        assertThat(runs).isEqualTo(2);
    }
}
