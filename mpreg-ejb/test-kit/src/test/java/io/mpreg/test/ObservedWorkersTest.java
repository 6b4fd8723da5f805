package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ObservedWorkersTest {

    @Test
    void timePassesWhileATaskWaitsForTheMonitorOfOneThatWaitsForATimer() {
        try (VirtualPlatform time = new VirtualPlatform()) {
            CompletableFuture<Integer> due = new CompletableFuture<>();
            AtomicInteger ended = new AtomicInteger();
            Runnable commit =
                    () -> {
                        synchronized (this) {
                            ended.addAndGet(due.join());
                        }
                    };
            time.platform().timers().schedule(Duration.ofSeconds(1), () -> due.complete(1));
            time.platform().workers().execute(commit);
            time.platform().workers().execute(commit);

            time.advance(Duration.ofSeconds(2));

            assertThat(ended).hasValue(2);
        }
    }
}
