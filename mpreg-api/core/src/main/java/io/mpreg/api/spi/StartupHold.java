package io.mpreg.api.spi;

import java.util.function.BooleanSupplier;

/**
 * The wait of one receiver for its application's observers of {@code Startup}. A receiver has
 * addresses, which tell whether startup code has sent it anything.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public interface StartupHold {

    /** The hold of a receiver that never waits. */
    StartupHold NONE = wanted -> true;

    /** The one address of all topics, because only a node matches patterns. */
    String TOPICS = "topics";

    /** Returns the address of a queue. */
    static String queue(String name) {
        return "queue " + name;
    }

    /** Returns the address of a function. */
    static String function(String name) {
        return "function " + name;
    }

    /**
     * Waits until the observers have ended, or wait for this receiver, or the application stops.
     *
     * @return false if the call has ceased to be wanted first, or a stopping pool has interrupted
     *     the thread
     */
    boolean await(BooleanSupplier wanted);

    /** Waits for as long as it takes. */
    default void await() {
        await(() -> true);
    }
}
