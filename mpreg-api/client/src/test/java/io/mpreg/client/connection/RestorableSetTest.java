package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RestorableSetTest {
    private static final class DeniedTwice implements Restorable {
        private int attempts;

        @Override
        public CompletionStage<?> restore() {
            return ++attempts > 2
                    ? CompletableFuture.completedFuture(true)
                    : CompletableFuture.failedFuture(
                            MpregException.of(ErrorCode.FORBIDDEN, "a rule forbids it"));
        }

        @Override
        public String name() {
            return "consumer 'c'";
        }
    }

    @Test
    void aDeniedRegistrationIsRepeatedUntilItsRightReturns() {
        ManualThreads threads = new ManualThreads();
        RestorableSet all = new RestorableSet();
        DeniedTwice consumer = new DeniedTwice();
        all.add(consumer);

        assertThat(all.restoreAll("a", threads, () -> true)).isCompleted();
        threads.pass(Duration.ofMinutes(1));

        assertThat(consumer.attempts).isEqualTo(3);
    }
}
