package io.mpreg.api.spi;

import io.mpreg.api.Registration;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * The consumer behind a {@link Taker}, in a node or over a connection. It passes its deliveries to
 * the listener with which it was created.
 *
 * <p><b>Threads.</b> Thread-safe, with one round at a time.
 */
public interface TakeSource extends Registration {

    /**
     * One question to the node.
     *
     * @param answered completes after the round's last delivery; with false if the round has broken
     *     off, so that its deliveries are void and their lack means nothing. It need not complete
     *     once the consumer has ended
     * @param withdrawal ends the wait early, and does nothing after the round
     */
    record Round(CompletionStage<Boolean> answered, Runnable withdrawal) {}

    /** Asks for deliveries. It neither blocks nor throws. */
    Round ask(int max, Duration wait);

    /** Returns the stage of {@link io.mpreg.api.queue.Consumer#ended}. */
    CompletionStage<Void> ended();

    /** Signals that the calling thread is about to wait for a condition. */
    default void beforeBlocking(BooleanSupplier arrived) {}

    /** Works like {@link io.mpreg.api.queue.Consumer#truncated}. */
    default boolean truncated() {
        return false;
    }
}
