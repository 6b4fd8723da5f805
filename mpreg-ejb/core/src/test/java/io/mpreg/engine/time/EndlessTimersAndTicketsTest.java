package io.mpreg.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.gate.Tickets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Timers and tickets accept durations whose nanoseconds overflow a long. */
class EndlessTimersAndTicketsTest {

    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    @Test
    void aTimerMayWaitForever() {
        try (ThreadTimers timers = new ThreadTimers(Thread::new)) {
            assertThat(timers.schedule(FOREVER, () -> {}).cancel()).isTrue();
        }
    }

    @Test
    void closedTimersIgnoreTasks() {
        ThreadTimers timers = new ThreadTimers(Thread::new);
        timers.close();
        assertThat(timers.schedule(FOREVER, () -> {}).cancel()).isFalse();
    }

    @Test
    void aTicketMayLastForever() {
        Tickets<String> tickets =
                new Tickets<>(new TicketSettings(FOREVER, 1), new VirtualTime(), new Random(1));
        assertThat(tickets.redeem(tickets.issue("ann"))).contains("ann");
    }
}
