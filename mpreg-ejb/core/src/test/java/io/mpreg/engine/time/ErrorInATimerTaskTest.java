package io.mpreg.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** An error in a timer task is logged, because nobody reads the task's future. */
class ErrorInATimerTaskTest {

    @Test
    void theErrorIsLogged() throws Exception {
        Error error = new StackOverflowError();
        CompletableFuture<Throwable> logged = new CompletableFuture<>();
        Logger log = Logger.getLogger(ThreadTimers.class.getName());
        log.setFilter(entry -> !logged.complete(entry.getThrown()));
        try (ThreadTimers timers = new ThreadTimers(Thread::new)) {
            timers.schedule(
                    Duration.ZERO,
                    () -> {
                        throw error;
                    });
            assertThat(logged.get(30, TimeUnit.SECONDS)).isSameAs(error);
        } finally {
            log.setFilter(null);
        }
    }
}
