package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Each transition of a barrier. */
class DeliveryBarrierTest {

    private static final Duration PATIENCE = Duration.ofMillis(250);

    private final VirtualTime time = new VirtualTime();
    private final List<CompletableFuture<Void>> roundTrips = new ArrayList<>();
    private final DeliveryBarrier barrier = new DeliveryBarrier(this::roundTrip, time);

    private CompletableFuture<Void> roundTrip() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        roundTrips.add(answer);
        return answer;
    }

    private void answer(int roundTrip) {
        roundTrips.get(roundTrip).complete(null);
    }

    @Test
    void callersThatArriveDuringARoundTripShareTheNext() {
        CompletableFuture<Void> first = barrier.await();
        List<CompletableFuture<Void>> later = List.of(barrier.await(), barrier.await());
        assertThat(roundTrips).hasSize(1);
        assertThat(first).isNotDone();

        answer(0);
        assertThat(first).isDone();
        assertThat(later).noneMatch(CompletableFuture::isDone);

        answer(1);
        assertThat(later).allMatch(CompletableFuture::isDone);
        assertThat(roundTrips).hasSize(2);
        assertThat(time.pending()).isZero();
    }

    @Test
    void aSilentPeerIsWaitedForOnceAndThenNotUntilItAnswers() {
        CompletableFuture<Void> first = barrier.await();
        time.advance(PATIENCE);
        assertThat(first).isDone();
        assertThat(barrier.await()).isDone();
        assertThat(roundTrips).hasSize(1);

        answer(0);
        assertThat(barrier.await()).isNotDone();
        assertThat(roundTrips).hasSize(2);
    }

    @Test
    void silenceAlsoEndsTheWaitForTheNextRoundTrip() {
        barrier.await();
        CompletableFuture<Void> queued = barrier.await();
        time.advance(PATIENCE);
        assertThat(queued).isDone();

        answer(0);
        assertThat(roundTrips).hasSize(1);
    }

    @Test
    void aTimerThatHasRacedWithItsAnswerChangesNothing() {
        DeliveryBarrier racing =
                new DeliveryBarrier(
                        this::roundTrip,
                        (delay, task) -> {
                            time.schedule(delay, task);
                            return () -> false;
                        });
        racing.await();
        answer(0);
        time.advance(PATIENCE);
        racing.await();
        answer(1);
        time.advance(PATIENCE.dividedBy(2));
        CompletableFuture<Void> later = racing.await();
        time.advance(PATIENCE.dividedBy(2));

        assertThat(later).isNotDone();
    }
}
