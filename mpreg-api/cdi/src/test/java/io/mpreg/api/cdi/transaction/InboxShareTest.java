package io.mpreg.api.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The connections that consumers with an inbox get of a pool of eight. */
@Timeout(60)
class InboxShareTest {

    private static final int POOL = 8;

    private final AtomicLong nanos = new AtomicLong();
    private final InboxShare share = new InboxShare(nanos::get);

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
    void callsWithoutAThreadGetTheFreedPlacesInTheirOrder() {
        InboxShare.Calls step = new InboxShare.Calls(true);
        assertThat(share.lineUp(step, POOL)).isEmpty();
        List<InboxShare.Place> places = takeAll(step);
        List<InboxShare.Turn> turns =
                Stream.generate(() -> share.lineUp(step, POOL).orElseThrow()).limit(4).toList();

        turns.get(0).giveUp();
        places.get(0).close();

        assertThat(turns).map(InboxShare.Turn::isAwaited).containsExactly(false, false, true, true);
        assertThat(share.lineUp(step, POOL)).as("a later call").isPresent();
        assertThat(takeAll(step)).hasSize(1);
    }

    @Test
    void aPlaceThatItsCallDoesNotTakeGoesToTheNext() {
        InboxShare.Calls step = new InboxShare.Calls(true);
        List<InboxShare.Place> places = takeAll(step);
        InboxShare.Turn waitsForItsLock = share.lineUp(step, POOL).orElseThrow();
        InboxShare.Turn next = share.lineUp(step, POOL).orElseThrow();
        places.get(0).close();
        assertThat(waitsForItsLock.isAwaited()).isFalse();
        assertThat(next.isAwaited()).isTrue();

        nanos.addAndGet(1_000_000_000);

        assertThat(next.isAwaited()).isFalse();
        assertThat(takeAll(step)).hasSize(1);
    }

    @Test
    void aPoolOfOneStillServesACall() {
        assertThat(share.await(new InboxShare.Calls(), 1, () -> true))
                .isNotEqualTo(InboxShare.Place.NONE);
    }
}
