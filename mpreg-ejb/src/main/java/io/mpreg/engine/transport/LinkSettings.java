package io.mpreg.engine.transport;

import static io.mpreg.engine.SettingRanges.atLeast;

import java.time.Duration;

/**
 * Settings for tracking the health of connections.
 *
 * @param breaker thresholds of each connection's breaker
 * @param remembered number of finished requests to peers that are kept
 * @param expiry time after which an unanswered request counts as failed
 * @param sweep interval between checks for expired requests
 * @param history number of requests that each session keeps
 * @param health whether outcomes count for the health score and the breaker
 */
public record LinkSettings(
        BreakerSettings breaker,
        int remembered,
        Duration expiry,
        Duration sweep,
        int history,
        boolean health) {

    public LinkSettings {
        atLeast("remembered", remembered, 1);
    }

    public static LinkSettings defaults() {
        return new LinkSettings(
                BreakerSettings.defaults(),
                10_000,
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                100,
                true);
    }
}
