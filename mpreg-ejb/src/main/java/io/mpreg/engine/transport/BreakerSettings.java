package io.mpreg.engine.transport;

import static io.mpreg.engine.SettingRanges.check;

import java.time.Duration;

/**
 * The thresholds of a circuit breaker.
 *
 * @param failures number of consecutive failures that open the breaker
 * @param ratio failure ratio within a window that opens the breaker, 0 to 1
 * @param volume minimum operations per window for the ratio to apply
 * @param window length of a window
 * @param delay time from opening until the first probes
 * @param probes maximum probes in flight
 * @param successes number of consecutive successful probes that close the breaker
 */
public record BreakerSettings(
        int failures,
        double ratio,
        int volume,
        Duration window,
        Duration delay,
        int probes,
        int successes) {

    public BreakerSettings {
        if (failures < 1 || volume < 1 || probes < 1 || successes < 1) {
            throw new IllegalArgumentException("the counts of a breaker must be at least 1");
        }
        check(ratio > 0 && ratio <= 1, "ratio", "be above 0 and at most 1", ratio);
    }

    public static BreakerSettings defaults() {
        return new BreakerSettings(
                5, 0.5, 20, Duration.ofSeconds(10), Duration.ofSeconds(60), 3, 3);
    }

    /** Returns thresholds that are never reached, so that only an operator opens the breaker. */
    public BreakerSettings manual() {
        return new BreakerSettings(
                Integer.MAX_VALUE, ratio, Integer.MAX_VALUE, window, delay, probes, successes);
    }
}
