package io.mpreg.engine.transport;

import static io.mpreg.engine.SettingRanges.check;

import java.time.Duration;

/**
 * The thresholds of a circuit breaker.
 *
 * @param failures {@code mpreg.transport.breaker-failures}: the number of consecutive failures of
 *     the node that opens a breaker
 * @param ratio {@code mpreg.transport.breaker-ratio}: the share of failures within a window that
 *     opens a breaker
 * @param volume {@code mpreg.transport.breaker-volume}: the requests that a window needs for the
 *     ratio to apply
 * @param window {@code mpreg.transport.breaker-window}: the length of the window for the ratio
 * @param delay {@code mpreg.transport.breaker-delay}: how long a breaker stays open before it lets
 *     probes through
 * @param probes {@code mpreg.transport.breaker-probes}: the limit of probes in flight
 * @param successes {@code mpreg.transport.breaker-successes}: the number of consecutive successes
 *     that closes a breaker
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
