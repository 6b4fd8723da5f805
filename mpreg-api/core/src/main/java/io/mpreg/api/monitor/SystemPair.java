package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;

/**
 * The work that one system causes in another. All figures but the count cover the last minute; the
 * latency is the time from cause to effect.
 *
 * @param from the system of the causes
 * @param to the system of the effects
 * @param count the effects since the start of the nodes
 * @param perSecond their rate
 * @param errorRate the share that failed, 0 to 1
 * @param p50Ms the median latency
 * @param p95Ms the 95th percentile
 * @param p99Ms the 99th percentile
 * @since 0.2
 */
public record SystemPair(
        MpregSystem from,
        MpregSystem to,
        long count,
        double perSecond,
        double errorRate,
        double p50Ms,
        double p95Ms,
        double p99Ms) {}
