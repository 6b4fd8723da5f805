package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.state.MergeReceipts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The ends of a receipt. */
class MergeReceiptsTest {
    private final MergeReceipts receipts = new MergeReceipts();

    private StoredMark take(int number) {
        StoredMark mark = receipts.issue(1, new Ulid(1, number), 7, 1, 0);
        receipts.add(mark);
        return mark;
    }

    private long groups(int number, long sentAt, long now) {
        return receipts.groups(
                new StoredHead(1, new Ulid(1, number), sentAt, DeliveryTerms.PLAIN, 1), 7, now);
    }

    @Test
    void theOldestGoesAtTheLimit() {
        for (int i = 0; i <= StoredMark.MAX_RECEIPTS; i++) {
            take(i);
        }
        assertThat(groups(0, 0, 0)).isZero();
        assertThat(groups(1, 0, 0)).isOne();
    }

    @Test
    void aLongMergeDisplacesNoneOfASend() {
        receipts.addOfSend(receipts.issue(1, new Ulid(1, 0), 7, 1, 0));
        for (int i = 1; i <= StoredMark.MAX_RECEIPTS; i++) {
            take(i);
        }
        assertThat(groups(0, 0, 0)).isOne();
    }

    @Test
    void itLastsThirtyDaysAndCoversNoLaterSend() {
        take(0);
        assertThat(groups(0, 0, Duration.ofDays(29).toMillis())).isOne();
        assertThat(groups(0, 0, Duration.ofDays(30).toMillis())).isZero();
        assertThat(groups(0, 60_000, 60_000)).isZero();
    }

    @Test
    void aCancellationOutlastsItAndCountsInAnyOrder() {
        StoredMark receipt = take(0);
        StoredMark cancellation = receipts.cancellation(1).orElseThrow();
        receipts.add(cancellation);
        receipts.add(receipt);
        assertThat(groups(0, 0, 0)).isZero();
        assertThat(cancellation.until()).isGreaterThan(receipt.until());
    }
}
