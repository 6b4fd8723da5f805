package io.mpreg.api.spi;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The races of a take, each in a fixed order, against a scripted source. */
class TakerTest {

    private final List<String> log = new ArrayList<>();
    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private CompletableFuture<Boolean> round;
    private DeliveryListener<String> listener;
    private Runnable beforeBlocking = () -> {};
    private long nanos;
    private PullConsumer<String> consumer = open(ConsumerSpec.of("q"));

    private final class Source implements TakeSource {
        @Override
        public Round ask(int max, Duration wait) {
            log.add("ask " + max + " " + wait.toSeconds());
            CompletableFuture<Boolean> mine = new CompletableFuture<>();
            round = mine;
            return new Round(
                    mine,
                    () -> {
                        if (!mine.isDone()) {
                            log.add("withdraw");
                        }
                    });
        }

        @Override
        public void beforeBlocking(BooleanSupplier arrived) {
            beforeBlocking.run();
        }

        @Override
        public CompletionStage<Void> ended() {
            return ended;
        }

        @Override
        public String id() {
            return "c";
        }

        @Override
        public void close() {
            log.add("close");
            ended.complete(null);
        }
    }

    private PullConsumer<String> open(ConsumerSpec spec) {
        return Taker.<String>open(
                spec,
                callbacks::add,
                () -> nanos,
                given -> {
                    listener = given;
                    return new Source();
                });
    }

    @SuppressWarnings("unchecked")
    private void arrives(String body) {
        Object delivery =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Delivery.class},
                        (self, method, args) -> {
                            if (method.getReturnType() != CompletionStage.class) {
                                return body;
                            }
                            log.add(
                                    (args == null ? "ACK" : ((Refusal) args[0]).action())
                                            + " "
                                            + body);
                            return CompletableFuture.completedFuture(true);
                        });
        try {
            listener.onDelivery((Delivery<String>) delivery);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private CompletableFuture<List<Delivery<String>>> take(int max, Duration wait) {
        return consumer.takeAsync(max, wait).toCompletableFuture();
    }

    private void callBack() {
        while (!callbacks.isEmpty()) {
            callbacks.poll().run();
        }
    }

    private static ErrorCode failure(CompletableFuture<?> take) {
        return ((MpregException) take.handle((none, failure) -> failure).getNow(null)).code();
    }

    @Test
    void aCancelledTakeReleasesItsDeliveryBeforeTheNextOneAsks() {
        take(1, ofSeconds(9)).cancel(false);
        var next = take(2, ofSeconds(5));
        nanos += ofSeconds(1).toNanos();
        arrives("a");
        round.complete(true);
        assertThat(log).containsExactly("ask 1 9", "withdraw", "RELEASE a", "ask 2 4");
        assertThat(next).isNotDone();
    }

    @Test
    void aTakeThatIsCancelledWhileItsResultWaitsForAThreadAcknowledgesNothing() {
        consumer = open(ConsumerSpec.of("q").autoAck(true));
        var first = take(1, ZERO);
        arrives("a");
        round.complete(true);
        first.cancel(false);
        var second = take(1, ZERO);
        callBack();
        arrives("a");
        round.complete(true);
        callBack();
        assertThat(log).containsExactly("ask 1 0", "RELEASE a", "ask 1 0", "ACK a");
        assertThat(second.getNow(null)).hasSize(1);
    }

    @Test
    void aDependentActionTakesAgainAtOnce() {
        var second = take(1, ZERO).thenApply(first -> take(3, ZERO).isDone() + " " + log);
        arrives("a");
        round.complete(true);
        callBack();
        assertThat(second).isCompletedWithValue("false [ask 1 0, ask 3 0]");
        assertThat(log).hasSize(2);
    }

    @Test
    void aRoundThatBreaksOffIsRepeatedForTheRestOfTheWait() {
        var take = take(1, ofSeconds(9));
        arrives("stale");
        arrives("surplus");
        nanos += ofSeconds(10).toNanos();
        round.complete(false);
        callBack();
        assertThat(take).isNotDone();
        round.complete(true);
        callBack();
        assertThat(take).isCompletedWithValue(List.of());
        assertThat(log).containsExactly("ask 1 9", "RELEASE surplus", "RELEASE stale", "ask 1 0");
    }

    @Test
    void aFailedTakeLeavesTheConsumerUsable() {
        var take = take(1, ChronoUnit.FOREVER.getDuration());
        assertThat(failure(take(1, ZERO))).isEqualTo(ErrorCode.CONFLICT);
        log.clear();
        round.completeExceptionally(MpregException.of(ErrorCode.UNAVAILABLE, "away"));
        callBack();
        assertThat(failure(take)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(failure(take(0, ZERO))).isEqualTo(ErrorCode.BAD_REQUEST);
        assertThat(failure(take(1, ofSeconds(-1)))).isEqualTo(ErrorCode.BAD_REQUEST);
        take(5_000, ZERO);
        assertThat(log).containsExactly("ask 1024 0");
    }

    @Test
    void closingReleasesTheDeliveriesOfAnOpenTakeAndLaterOnes() {
        var take = take(2, ZERO);
        arrives("a");
        consumer.close();
        arrives("b");
        round.complete(true);
        assertThat(log).containsExactly("ask 2 0", "withdraw", "RELEASE a", "close", "RELEASE b");
        assertThat(failure(take)).isEqualTo(ErrorCode.CANCELLED);
        assertThat(failure(take(1, ZERO))).isEqualTo(ErrorCode.CANCELLED);
    }

    @Test
    void anInterruptedTakeReleasesALateDeliveryAndKeepsAnEarlyOne() {
        beforeBlocking = Thread.currentThread()::interrupt;
        assertThatThrownBy(() -> consumer.take(ofSeconds(9))).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        arrives("a");
        round.complete(true);
        assertThat(log).containsExactly("ask 1 9", "withdraw", "RELEASE a");
        beforeBlocking =
                () -> {
                    arrives("a");
                    round.complete(true);
                    Thread.currentThread().interrupt();
                };
        assertThat(consumer.take(ZERO).map(Delivery::body)).hasValue("a");
        assertThat(Thread.interrupted()).isTrue();
    }
}
