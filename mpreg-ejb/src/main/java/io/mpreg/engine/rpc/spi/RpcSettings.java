package io.mpreg.engine.rpc.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import io.mpreg.api.rpc.RpcRequest;
import java.time.Duration;

/**
 * The limits and timeouts of RPC.
 *
 * @param maxParallel the maximum number of running commands per request
 * @param maxCommands the maximum number of commands per request
 * @param maxRequests the maximum number of open requests
 * @param requestTimeout the default timeout of a request
 * @param commandTimeout the default timeout of a command
 * @param maxAttempts the maximum number of providers tried per command
 * @param concurrency the default limit of running invocations per provider
 * @param maxWaiting the maximum number of waiting invocations per provider
 * @param keyWindow the maximum number of idempotency keys per provider
 * @param keyTime the retention time of an idempotency key
 * @param progressInterval the interval at which a silent command's progress is repeated
 * @param maxEventWaits the maximum number of awaited events
 * @param eventTimeout the default timeout of an awaited event
 * @param durable the limits of durable requests
 * @param triggerBuffer the maximum number of messages that wait to call one provider
 */
public record RpcSettings(
        int maxParallel,
        int maxCommands,
        int maxRequests,
        Duration requestTimeout,
        Duration commandTimeout,
        int maxAttempts,
        int concurrency,
        int maxWaiting,
        int keyWindow,
        Duration keyTime,
        Duration progressInterval,
        int maxEventWaits,
        Duration eventTimeout,
        DurableSettings durable,
        int triggerBuffer) {

    private static final Duration MAX_DURATION = Duration.ofDays(365);

    public RpcSettings {
        atLeast("maxParallel", maxParallel, 1);
        atLeast("maxCommands", maxCommands, 1);
        atLeast("maxRequests", maxRequests, 1);
        positive("requestTimeout", requestTimeout, MAX_DURATION);
        positive("commandTimeout", commandTimeout, MAX_DURATION);
        atLeast("maxAttempts", maxAttempts, 1);
        atLeast("concurrency", concurrency, 1);
        atLeast("maxWaiting", maxWaiting, 0);
        atLeast("keyWindow", keyWindow, 0);
        positive("keyTime", keyTime, MAX_DURATION);
        positive("progressInterval", progressInterval, MAX_DURATION);
        atLeast("maxEventWaits", maxEventWaits, 0);
        positive("eventTimeout", eventTimeout, MAX_DURATION);
    }

    public static RpcSettings defaults() {
        return new RpcSettings(
                256,
                1000,
                10_000,
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                3,
                64,
                1000,
                1000,
                Duration.ofMinutes(5),
                Duration.ofSeconds(1),
                1000,
                Duration.ofSeconds(30),
                DurableSettings.defaults(),
                100_000);
    }

    /** Returns the effective timeout of a request. */
    public Duration timeoutOf(RpcRequest request) {
        return bounded(request.timeout().orElse(requestTimeout));
    }

    /** Caps a caller's duration at one year. */
    public static Duration bounded(Duration chosen) {
        return chosen.compareTo(MAX_DURATION) > 0 ? MAX_DURATION : chosen;
    }
}
