package io.mpreg.engine.rpc.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import java.time.Duration;

/**
 * The limits of durable requests.
 *
 * @param maxCalls the maximum number of waiting and running requests
 * @param maxResults the maximum number of stored results
 * @param parallel the maximum number of requests that make calls
 * @param lifetime the period during which a call without a provider is repeated; at most 14 days
 * @param resultTime the retention time of a result
 */
public record DurableSettings(
        int maxCalls, int maxResults, int parallel, Duration lifetime, Duration resultTime) {

    /** The upper limit of {@code lifetime}. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(14);

    public DurableSettings {
        atLeast("maxCalls", maxCalls, 1);
        atLeast("maxResults", maxResults, 1);
        atLeast("parallel", parallel, 1);
        positive("lifetime", lifetime, MAX_LIFETIME);
        positive("resultTime", resultTime);
    }

    public static DurableSettings defaults() {
        return new DurableSettings(100_000, 10_000, 64, Duration.ofDays(1), Duration.ofDays(1));
    }
}
