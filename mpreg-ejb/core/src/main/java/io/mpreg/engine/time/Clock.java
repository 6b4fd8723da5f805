package io.mpreg.engine.time;

import io.mpreg.api.rpc.CommandOutcome;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The engine's source of time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Clock {

    /** Returns the monotonic clock in nanoseconds, for measuring durations. */
    long nanos();

    /** Returns the wall clock in epoch milliseconds, for people and other machines. */
    long millis();

    /** Returns the current instant, to the millisecond. */
    default Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /**
     * Starts measuring the calling thread, which later asks the result for its usage. A simulated
     * clock measures nothing.
     */
    default Supplier<Optional<CommandOutcome.Usage>> threadUsage() {
        return Optional::empty;
    }

    /** Returns the system clock. */
    static Clock system() {
        return SystemClock.INSTANCE;
    }
}
