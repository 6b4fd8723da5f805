package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.lock.LockForms;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BridgedWaiterTest {
    @Test
    void aStoppingNodePassesNoLockToAnApplicationBehindItsBridge() {
        try (LockSteps lab = new LockSteps(1)) {
            lab.form("a");
            LockSpec lock = LockSpec.of("l").ttl(Duration.ofMinutes(10));
            lab.locks("a")
                    .lead(
                            lock,
                            new LeadershipListener() {
                                @Override
                                public void elected(FencedLock held) {}

                                @Override
                                public void deposed() {}
                            });
            lab.pass(100);
            var waiting =
                    ((SessionClient) lab.client("a"))
                            .leases("bundled")
                            .acquire(
                                    LockForms.Acquisition.detached(
                                            lock.waitFor(Duration.ofHours(1))));
            lab.pass(100);

            lab.stop("a");

            assertThat(waiting).isCompletedExceptionally();
        }
    }
}
