package io.mpreg.engine.rpc.run;

import java.util.OptionalDouble;

/**
 * A function's latest report on its progress.
 *
 * @param nanos the time of the report, on the monotonic clock
 */
record ReportedProgress(double percent, String step, long nanos) {

    private static final double NANOS_PER_MILLI = 1e6;

    /** The progress of a function that has reported none. */
    static final ReportedProgress NONE = new ReportedProgress(0, "", Long.MIN_VALUE);

    boolean isOlderThan(long time) {
        return nanos <= time;
    }

    /**
     * Returns the expected remaining time. The percentage counts once it is above 0.
     *
     * @param usualMs the running time of the function's earlier calls
     */
    OptionalDouble leftMs(long startedAt, long now, OptionalDouble usualMs) {
        OptionalDouble total =
                percent == 0
                        ? usualMs
                        : OptionalDouble.of((nanos - startedAt) / NANOS_PER_MILLI * 100 / percent);
        return total.isPresent()
                ? OptionalDouble.of(
                        Math.max(0, total.getAsDouble() - (now - startedAt) / NANOS_PER_MILLI))
                : total;
    }
}
