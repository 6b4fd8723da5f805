package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the attempts of one registration in turn. Those who wait for an attempt share its outage, or
 * each would wait for the node once more. They wait for a future, so the test kit lets time pass.
 *
 * <p><b>Threads.</b> Thread-safe, but not reentrant.
 *
 * @param <N> the type of the nodes
 */
final class SharedAttempt<N> {
    private final AtomicReference<@Nullable Attempt<N>> inFlight = new AtomicReference<>();

    private record Attempt<N>(N node, CompletableFuture<Optional<MpregException>> outage) {}

    /**
     * Returns the result of an attempt.
     *
     * @param shares tests whether the outage of another attempt's node holds for this one
     */
    boolean run(N node, Predicate<N> shares, BooleanSupplier attempt) {
        Attempt<N> mine = new Attempt<>(node, new CompletableFuture<>());
        for (Attempt<N> other = inFlight.compareAndExchange(null, mine);
                other != null;
                other = inFlight.compareAndExchange(null, mine)) {
            Optional<MpregException> outage = other.outage.join();
            if (outage.isPresent() && shares.test(other.node)) {
                throw outage.get();
            }
        }
        Optional<MpregException> outage = Optional.empty();
        try {
            return attempt.getAsBoolean();
        } catch (MpregUnavailableException | MpregTimeoutException e) {
            outage = Optional.of(e);
            throw e;
        } finally {
            inFlight.set(null);
            mine.outage.complete(outage);
        }
    }
}
