package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.lock.FencedLock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A lock that is taken in a JTA transaction, as in any method of an EJB. */
class LockInTransactionTest extends TransactionFixture {

    private List<String> warnings() {
        return log.stream()
                .filter(line -> line.contains("before its JTA transaction has committed"))
                .toList();
    }

    @Test
    void aReleaseBeforeTheCommitWarnsOnce() throws Exception {
        start(Map.of());

        committed(() -> mpreg.locks().acquire("stock", Duration.ofSeconds(1)).close());
        committed(() -> mpreg.locks().tryAcquire("stock").orElseThrow().close());

        assertThat(warnings()).singleElement().asString().contains("lock 'stock'", "@MpregLocked");
        assertThat(node.registered()).isEmpty();
    }

    @Test
    void aLockThatOutlastsTheTransactionIsRight() throws Exception {
        start(Map.of());

        try (FencedLock unused = mpreg.locks().acquire("around", Duration.ofSeconds(1))) {
            committed(() -> {});
        }
        server.transaction.begin();
        try (FencedLock unused = mpreg.locks().acquire("inside", Duration.ofSeconds(1))) {
            server.transaction.commit();
        }

        assertThat(warnings()).isEmpty();
    }
}
