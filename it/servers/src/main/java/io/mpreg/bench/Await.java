package io.mpreg.bench;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a state of running servers. */
public final class Await {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;

    private Await() {}

    /** Waits for a condition; throws if that takes two minutes. */
    public static void until(Supplier<String> what, BooleanSupplier condition)
            throws InterruptedException {
        if (!within(LIMIT, condition)) {
            throw new IllegalStateException("waited in vain for " + what.get());
        }
    }

    /** Waits until a check names no more obstacle; throws with the last one after two minutes. */
    public static void cleared(Supplier<Optional<String>> obstacle) throws InterruptedException {
        until(
                () -> "the end of this: " + obstacle.get().orElse("it has just ended"),
                () -> obstacle.get().isEmpty());
    }

    /** Returns whether a condition comes true within a time. */
    public static boolean within(Duration limit, BooleanSupplier condition)
            throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        return true;
    }

    /** Waits until a {@link System#nanoTime}. */
    public static void time(long due) {
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
