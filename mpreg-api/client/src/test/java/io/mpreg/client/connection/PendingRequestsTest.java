package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.client.request.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LATE = Duration.ofSeconds(1);
    private static final Duration LITTLE = Duration.ofMillis(1);

    private final ManualThreads threads = new ManualThreads();
    private final PendingRequests pending = new PendingRequests(1000, threads);
    private final List<MpregException> failures = new ArrayList<>();

    /** Notes failures. */
    private final class Noted implements Reply {

        @Override
        public boolean arrived(Object reply) {
            return true;
        }

        @Override
        public void finish() {
            // Not needed by these tests.
        }

        @Override
        public void failed(MpregException failure) {
            failures.add(failure);
        }
    }

    private PendingRequests.Entry sent() {
        return pending.add(Request.op("ping"), TIMEOUT, new Noted(), this);
    }

    @Test
    void noRequestEndsBeforeItsTimeAndNoneLongAfterIt() {
        Random random = new Random(3);
        for (int i = 0; i < 200; i++) {
            threads.pass(Duration.ofMillis(random.nextInt(2_000)));
            sent();
            threads.pass(TIMEOUT.minus(LITTLE));
            assertThat(failures).as("round " + i).isEmpty();
            threads.pass(LATE);
            assertThat(failures)
                    .as("round " + i)
                    .singleElement()
                    .extracting(MpregException::code)
                    .isEqualTo(ErrorCode.TIMED_OUT);
            failures.clear();
        }
        threads.pass(LATE);
        assertThat(threads.waiting()).as("nobody watches nothing").isZero();
    }

    @Test
    void aLateSweepCausesNoTimeout() {
        sent();
        threads.hang(Duration.ofMinutes(10));
        PendingRequests.Entry young = sent();
        threads.pass(TIMEOUT.minus(LITTLE));
        assertThat(failures).isEmpty();
        pending.take(young.order());
        threads.pass(LATE);
        assertThat(failures).hasSize(1);
    }

    @Test
    void aRunOfRepliesIsCountedTogether() {
        List<PendingRequests.Entry> entries = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            entries.add(sent());
        }
        assertThat(fill()).isEqualTo(900);
        for (PendingRequests.Entry entry : entries) {
            assertThat(pending.take(entry.order(), 1)).containsExactly(entry);
            assertThat(pending.take(entry.order(), 1)).containsOnlyNulls();
        }

        assertThat(fill()).isEqualTo(100);
    }

    /** Sends requests until one is refused, and returns the number accepted. */
    private int fill() {
        for (int accepted = 0; accepted <= 1000; accepted++) {
            try {
                sent();
            } catch (MpregLimitException e) {
                return accepted;
            }
        }
        throw new AssertionError("no request was refused");
    }

    @Test
    void theLimitsOfTheClientItselfComeWithAdviceToo() {
        PendingRequests limited = new PendingRequests(1, new ManualThreads());
        limited.add(Request.op("ping"), Duration.ofSeconds(30), new Reply.Raw(arrived -> {}), null);
        assertThatThrownBy(
                        () ->
                                limited.add(
                                        Request.op("ping"),
                                        Duration.ofSeconds(30),
                                        new Reply.Raw(arrived -> {}),
                                        null))
                .isInstanceOfSatisfying(
                        MpregLimitException.class,
                        e -> assertThat(e.details()).containsKey("retryAfterMs"));
    }
}
