package io.mpreg.api.rpc;

/**
 * The call statistics of one function, as seen by its callers. Times are in milliseconds.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param function the function's name
 * @param calls the number of finished calls
 * @param errors the number of finished calls that did not succeed
 * @param inFlight the number of calls in flight
 * @param totalMs the total running time
 * @param p50Ms the median running time
 * @param p95Ms the 95th percentile of the running time
 * @param p99Ms the 99th percentile of the running time
 * @param averageWaitMs the mean time spent waiting for dependencies
 * @since 0.1
 */
public record FunctionReport(
        String function,
        long calls,
        long errors,
        int inFlight,
        double totalMs,
        double p50Ms,
        double p95Ms,
        double p99Ms,
        double averageWaitMs) {}
