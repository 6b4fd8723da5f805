package io.mpreg.engine.cache.member;

import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The wait until a peer has applied the messages sent to it. One round trip is in flight, and
 * callers that arrive meanwhile share the next. A silent peer is waited for once, and then not
 * until it answers.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete outside the lock.
 */
final class DeliveryBarrier {
    static final Duration PATIENCE = Duration.ofMillis(250);

    private final Supplier<CompletableFuture<?>> roundTrip;
    private final Timers timers;
    private @Nullable CompletableFuture<Void> current;
    private @Nullable CompletableFuture<Void> next;
    private boolean silent;

    DeliveryBarrier(Supplier<CompletableFuture<?>> roundTrip, Timers timers) {
        this.roundTrip = roundTrip;
        this.timers = timers;
    }

    CompletableFuture<Void> await() {
        CompletableFuture<Void> round = new CompletableFuture<>();
        synchronized (this) {
            if (silent) {
                return CompletableFuture.completedFuture(null);
            }
            if (current != null) {
                if (next == null) {
                    next = round;
                }
                return next;
            }
            current = round;
        }
        begin(round);
        return round;
    }

    private void begin(CompletableFuture<Void> round) {
        Timers.Timer timer = timers.schedule(PATIENCE, () -> overdue(round));
        var unused =
                roundTrip
                        .get()
                        .whenComplete(
                                (reply, failure) -> {
                                    timer.cancel();
                                    answered(round);
                                });
    }

    private void answered(CompletableFuture<Void> round) {
        CompletableFuture<Void> following;
        synchronized (this) {
            silent = false;
            following = next;
            current = next;
            next = null;
        }
        round.complete(null);
        if (following != null) {
            begin(following);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private void overdue(CompletableFuture<Void> round) {
        CompletableFuture<Void> following;
        synchronized (this) {
            if (round != current) {
                return;
            }
            silent = true;
            following = next;
            next = null;
        }
        round.complete(null);
        if (following != null) {
            following.complete(null);
        }
    }
}
