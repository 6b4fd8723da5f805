package io.mpreg.engine.monitor;

/**
 * The figures of a meter. Latencies are in nanoseconds and cover the last minute.
 *
 * @param operations operations since the start
 * @param errors failures since the start
 * @param rate operations per second in the last full interval
 * @param recent operations in the last minute
 * @param errorRate the share of failures in the last minute, 0 to 1
 * @param p50 the median latency
 * @param p95 the 95th percentile
 * @param p99 the 99th percentile
 */
record MeterSnapshot(
        long operations,
        long errors,
        double rate,
        long recent,
        double errorRate,
        long p50,
        long p95,
        long p99) {}
