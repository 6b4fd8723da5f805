package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestLocksTest extends RestFixture {

    @Test
    void aLeaseEndsWithItsTimeAndPassesToAWaiter() {
        start("a");
        RestObject first = send(200, "POST /locks/l/acquire {'ttlMs':5000}");
        RestObject second = send(200, "POST /locks/l/acquire {'ttlMs':5000,'waitMs':20000}");
        assertThat((Long) second.get("fence")).isGreaterThan((Long) first.get("fence"));
        send(409, "POST /leases/renew {'lease':'" + first.text("lease") + "'}");
    }

    @Test
    void waitersLeaveRoomForOtherRequests() {
        start("a");
        String lease = send(200, "POST /locks/l/acquire {'ttlMs':60000}").text("lease");
        whileWaiting(
                32,
                () -> {
                    send(429, "POST /locks/l/acquire {'ttlMs':1000,'waitMs':1}");
                    send(200, "POST /locks/other/acquire {'ttlMs':60000}");
                    send(200, "POST /leases/renew {'lease':'" + lease + "'}");
                });
        assertThat(only("/locks?filter=other")).containsEntry("waiting", 0L);
        send(409, "POST /locks/l/acquire {'ttlMs':1000,'waitMs':1}");
    }

    /* A simulated request lets time pass while it waits, so the next one can begin within it. */
    private void whileWaiting(int waiters, Runnable action) {
        if (waiters == 0) {
            action.run();
            return;
        }
        nodes.network()
                .time()
                .schedule(Duration.ofMillis(1), () -> whileWaiting(waiters - 1, action));
        send(409, "POST /locks/l/acquire {'ttlMs':1000,'waitMs':2000}");
    }
}
