package io.mpreg.engine.rpc.spi;

import java.time.Duration;
import java.util.Objects;

/**
 * The limits of durable requests.
 *
 * @param maxCalls the maximum number of waiting and running requests
 * @param maxResults the maximum number of stored results
 * @param parallel the maximum number of running requests
 * @param lifetime the period during which a request is retried; at most 14 days
 * @param resultTime the retention time of a result
 */
public record DurableSettings(
        int maxCalls, int maxResults, int parallel, Duration lifetime, Duration resultTime) {

    /** The upper limit of {@code lifetime}. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(14);

    public DurableSettings {
        atLeastOne("maxCalls", maxCalls);
        atLeastOne("maxResults", maxResults);
        atLeastOne("parallel", parallel);
        positive("lifetime", lifetime);
        if (lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException(
                    "lifetime must be at most " + MAX_LIFETIME + ", was " + lifetime);
        }
        positive("resultTime", resultTime);
    }

    public static DurableSettings defaults() {
        return new DurableSettings(10_000, 10_000, 64, Duration.ofDays(1), Duration.ofDays(1));
    }

    private static void atLeastOne(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1, was " + value);
        }
    }

    private static void positive(String name, Duration value) {
        Objects.requireNonNull(value, name);
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + " must be positive, was " + value);
        }
    }
}
