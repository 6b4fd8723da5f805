package io.mpreg.faults.transactions;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A bounded wait for a condition in another process. */
public final class Polling {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final long PAUSE_MS = 100;

    private Polling() {}

    /** Waits for a condition, and returns whether it came true. */
    public static boolean reaches(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        return true;
    }

    /** Waits for a condition that must come true. */
    public static void until(String expected, Callable<Boolean> condition) throws Exception {
        if (!reaches(condition)) {
            throw new TimeoutException("waited " + LIMIT.toSeconds() + " s for " + expected);
        }
    }
}
