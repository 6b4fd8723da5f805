package io.mpreg.api.rpc;

/**
 * The call statistics of one function, as seen by its callers. Times are in milliseconds.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param function the function's name
 * @param calls the number of finished calls
 * @param errors the number of finished calls that did not succeed, without the refusals
 * @param inFlight the number of calls in flight
 * @param totalMs the total running time
 * @param p50Ms the median running time
 * @param p95Ms the 95th percentile of the running time
 * @param p99Ms the 99th percentile of the running time
 * @param averageWaitMs the mean time spent waiting for dependencies
 * @param breakdown the cost of the calls, and the phases of their time
 * @param refusals the number of calls that the function has refused for a business reason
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
        double averageWaitMs,
        Breakdown breakdown,
        long refusals) {

    /** Creates a report without refusals. */
    public FunctionReport(
            String function,
            long calls,
            long errors,
            int inFlight,
            double totalMs,
            double p50Ms,
            double p95Ms,
            double p99Ms,
            double averageWaitMs,
            Breakdown breakdown) {
        this(
                function,
                calls,
                errors,
                inFlight,
                totalMs,
                p50Ms,
                p95Ms,
                p99Ms,
                averageWaitMs,
                breakdown,
                0);
    }

    /** Creates a report whose breakdown is all zero. */
    public FunctionReport(
            String function,
            long calls,
            long errors,
            int inFlight,
            double totalMs,
            double p50Ms,
            double p95Ms,
            double p99Ms,
            double averageWaitMs) {
        this(
                function,
                calls,
                errors,
                inFlight,
                totalMs,
                p50Ms,
                p95Ms,
                p99Ms,
                averageWaitMs,
                new Breakdown(0, 0, 0, 0, 0, 0, 0, 0));
    }

    /**
     * The cost and the phases of a function's calls. Above 200 calls a second, usage and shares are
     * projected from samples.
     *
     * @param cpuMs the processor time of the calls that ran in a server
     * @param allocatedBytes the heap that those calls allocated
     * @param waitingShare the share of time, 0 to 1, spent waiting for dependencies and for a busy
     *     provider
     * @param travellingShare the share spent on the way to the provider's node and back
     * @param runningShare the share spent in the function, and on the connection of a client that
     *     provides it
     * @param awaitedCommands the number of commands that the calls depended on
     * @param awaitedEvents the number of events that the calls depended on
     * @param publishedEvents the number of events published about the calls
     */
    public record Breakdown(
            double cpuMs,
            long allocatedBytes,
            double waitingShare,
            double travellingShare,
            double runningShare,
            long awaitedCommands,
            long awaitedEvents,
            long publishedEvents) {}
}
