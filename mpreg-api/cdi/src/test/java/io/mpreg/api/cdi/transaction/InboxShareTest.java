package io.mpreg.api.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The connections that consumers with an inbox get of a pool of eight. */
@Timeout(60)
class InboxShareTest {

    private static final int POOL = 8;

    private final InboxShare share = new InboxShare();

    /** Takes places for a method until it would have to wait. */
    private List<InboxShare.Place> takeAll(InboxShare.Calls method) {
        List<InboxShare.Place> places = new ArrayList<>();
        while (places.size() <= POOL) {
            InboxShare.Place place = share.await(method, POOL, () -> true);
            if (place.equals(InboxShare.Place.NONE)) {
                break;
            }
            places.add(place);
        }
        return places;
    }

    @Test
    void aBusyMethodGetsHalfAndOthersOneCallEachUpToThreeQuarters() {
        assertThat(
                        Stream.generate(InboxShare.Calls::new)
                                .limit(4)
                                .map(method -> takeAll(method).size()))
                .containsExactly(4, 1, 1, 0);
    }

    @Test
    void aWaitingCallGetsThePlaceOfOneThatEnds() throws InterruptedException {
        InboxShare.Calls method = new InboxShare.Calls();
        List<InboxShare.Place> places = takeAll(method);
        CountDownLatch waits = new CountDownLatch(1);
        CompletableFuture<InboxShare.Place> next =
                CompletableFuture.supplyAsync(
                        () ->
                                share.await(
                                        method,
                                        POOL,
                                        () -> {
                                            waits.countDown();
                                            return false;
                                        }));
        waits.await();
        assertThat(next).isNotDone();

        places.get(0).close();

        assertThat(next.join()).isNotEqualTo(InboxShare.Place.NONE);
        assertThat(takeAll(method)).isEmpty();
    }

    @Test
    void slowStepsLeaveAQuarterToConsumers() {
        assertThat(
                        Stream.generate(() -> new InboxShare.Calls(true))
                                .limit(4)
                                .map(method -> takeAll(method).size()))
                .containsExactly(2, 1, 1, 0);
        assertThat(takeAll(new InboxShare.Calls())).hasSize(2);
    }

    @Test
    void aBusyConsumerLeavesAQuarterToSteps() {
        takeAll(new InboxShare.Calls());
        InboxShare.Calls step = new InboxShare.Calls(true);
        takeAll(step).forEach(InboxShare.Place::close);

        assertThat(takeAll(step)).hasSize(2);
    }

    @Test
    void aPoolOfOneStillServesACall() {
        assertThat(share.await(new InboxShare.Calls(), 1, () -> true))
                .isNotEqualTo(InboxShare.Place.NONE);
    }
}
