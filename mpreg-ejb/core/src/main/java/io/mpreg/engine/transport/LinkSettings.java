package io.mpreg.engine.transport;

import static io.mpreg.engine.SettingRanges.atLeast;

import java.time.Duration;

/**
 * Settings for tracking the health of connections.
 *
 * @param breaker {@code mpreg.transport.breaker}: whether failures open a connection's circuit
 *     breaker. Otherwise only an operator does. See {@code docs/reference/wire.md#breaker}.
 * @param remembered {@code mpreg.transport.remembered}: the number of recent calls to clients'
 *     functions that {@code transport.health.invocationMeanMs} averages
 * @param expiry {@code mpreg.transport.expiry}: the time after which an unanswered call to a
 *     client's function counts as failed
 * @param sweep {@code mpreg.transport.sweep}: the interval of checks for calls beyond {@code
 *     expiry}
 * @param history {@code mpreg.transport.request-history}: the requests that each connection keeps
 *     for {@code transport.requests}
 * @param health {@code mpreg.transport.health}: whether outcomes count for the health score and the
 *     breaker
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
