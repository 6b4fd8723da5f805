package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.wire.lock.HeldLeases;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LeaseThreads;
import io.mpreg.wire.lock.LeasingClient;
import io.mpreg.wire.lock.LockForms;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The longest fault that a lease of 10 s survives, whenever the fault begins. */
class LeaseRenewalTest {

    @Test
    void aLeaseSurvivesEveryFaultOfLessThanSixTenthsOfItsTime() {
        assertThat(beginnings()).allMatch(begin -> survives(begin, 5_999));
    }

    @Test
    void aLongerFaultEndsItIfItBeginsJustBeforeARenewal() {
        assertThat(beginnings().filter(begin -> !survives(begin, 6_001)))
                .containsExactly(1_999L, 3_999L);
    }

    private static LongStream beginnings() {
        return LongStream.iterate(99, begin -> begin < 4_000, begin -> begin + 100);
    }

    private static boolean survives(long beginMs, long lengthMs) {
        VirtualTime time = new VirtualTime();
        FailingLeases leases = new FailingLeases();
        LeaseThreads threads =
                new LeaseThreads(
                        time::nanos,
                        (delay, task) -> time.schedule(delay, task)::cancel,
                        Runnable::run);
        try (FencedLock lock =
                new LeasingClient(leases, threads, new HeldLeases())
                        .tryAcquire("l")
                        .orElseThrow()) {
            time.advance(Duration.ofMillis(beginMs));
            leases.failing = true;
            time.advance(Duration.ofMillis(lengthMs));
            leases.failing = false;
            time.advance(Duration.ofSeconds(30));
            return lock.isHeld();
        }
    }

    /** A cluster that grants everything, and whose renewals fail at once during a fault. */
    private static final class FailingLeases implements LeaseService {
        boolean failing;

        @Override
        public CompletableFuture<LockForms.Grant> acquire(LockForms.Acquisition request) {
            return CompletableFuture.completedFuture(LockForms.Grant.of("lease", 1));
        }

        @Override
        public CompletableFuture<Boolean> renew(String lease) {
            return failing
                    ? CompletableFuture.failedFuture(
                            MpregException.of(ErrorCode.UNAVAILABLE, "no connection"))
                    : CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletableFuture<Boolean> release(String lease) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public void checkRight(String lock) {}

        @Override
        public CompletableFuture<List<LockInfo>> list() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<Boolean> revoke(String lock) {
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public <T> T await(CompletableFuture<T> result) {
            return result.join();
        }
    }
}
