package io.mpreg.engine.rpc.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import io.mpreg.api.rpc.RpcRequest;
import java.time.Duration;

/**
 * The limits and timeouts of RPC.
 *
 * @param maxParallel {@code mpreg.rpc.max-parallel}: the limit of running commands per request
 * @param maxCommands {@code mpreg.rpc.max-commands}: the limit of commands per request
 * @param maxRequests {@code mpreg.rpc.max-requests}: the limit of open requests
 * @param requestTimeout {@code mpreg.rpc.request-timeout}: the default timeout of a request
 * @param commandTimeout {@code mpreg.rpc.command-timeout}: the default timeout of a command
 * @param maxAttempts {@code mpreg.rpc.max-attempts}: the limit of providers tried per command
 * @param concurrency {@code mpreg.rpc.concurrency}: the default limit of running invocations per
 *     provider
 * @param maxWaiting {@code mpreg.rpc.max-waiting}: the limit of waiting invocations per provider
 * @param keyWindow {@code mpreg.rpc.key-window}: the idempotency keys that a provider remembers
 * @param keyTime {@code mpreg.rpc.key-time}: how long an idempotency key is remembered
 * @param progressInterval {@code mpreg.rpc.progress-interval}: the interval at which a silent
 *     command's progress is repeated
 * @param maxEventWaits {@code mpreg.rpc.max-event-waits}: the limit of events that commands wait
 *     for
 * @param eventTimeout {@code mpreg.rpc.event-timeout}: the default timeout of an awaited event
 * @param durable the limits of durable requests
 * @param triggerBuffer {@code mpreg.rpc.trigger-buffer}: the limit of messages without a guarantee
 *     that wait to call one provider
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
