package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.time.DurationHistogram;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.jspecify.annotations.Nullable;

/**
 * The call counts and latencies of one function.
 *
 * <p><b>Threads.</b> Thread-safe; counting never blocks.
 */
final class FunctionMeter {

    private static final long HIGHEST_MICROS = 3_600_000_000L;
    private static final int DIGITS = 2;

    private final AtomicInteger inFlight = new AtomicInteger();
    private final DurationHistogram succeeded = new DurationHistogram();
    private final DurationHistogram failed = new DurationHistogram();
    private final DurationHistogram refused = new DurationHistogram();
    private final LongAdder nanos = new LongAdder();
    private final LongAdder waitNanos = new LongAdder();
    private final ConcurrentHistogram micros = new ConcurrentHistogram(1, HIGHEST_MICROS, DIGITS);

    private final CostMeter costs = new CostMeter();
    private final @Nullable FunctionTopics topics;

    /**
     * The weighted mean of recent successful runs; negative before the first. A race loses one run.
     */
    private float typicalMs = -1;

    /** Creates a meter; one that several functions share has no topics, and makes no estimates. */
    FunctionMeter(@Nullable FunctionTopics topics) {
        this.topics = topics;
    }

    CostMeter costs() {
        return costs;
    }

    @Nullable FunctionTopics topics() {
        return topics;
    }

    /** Records the time of a successful call that was not answered from the cache. */
    void succeeded(long ran) {
        float before = typicalMs;
        float millis = ran / 1e6f;
        typicalMs = before < 0 ? millis : before + (millis - before) / 4;
    }

    OptionalDouble estimatedMs() {
        return topics == null || typicalMs < 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(typicalMs);
    }

    /** Returns the number of calls that have ended. */
    long calls() {
        return succeeded.count() + failed.count() + refused.count();
    }

    boolean isIdle() {
        return inFlight.get() == 0;
    }

    void started() {
        inFlight.incrementAndGet();
    }

    /** Reverts {@link #started} for a call that was cancelled before its first attempt. */
    void undoStart() {
        inFlight.decrementAndGet();
    }

    void ended(CommandEnd end, long ran, long waited) {
        if (end.succeeded()) {
            ended(succeeded, ran, waited);
        } else {
            ended(
                    end.error().filter(CommandOutcome.Error::refusal).isPresent()
                            ? refused
                            : failed,
                    ran,
                    waited);
        }
    }

    /** Counts a call that an internal error has ended. */
    void aborted() {
        ended(failed, 0, 0);
    }

    private void ended(DurationHistogram outcome, long ran, long waited) {
        inFlight.decrementAndGet();
        outcome.record(ran);
        nanos.add(ran);
        waitNanos.add(waited);
        micros.recordValue(Math.max(1, Math.min(HIGHEST_MICROS, ran / 1000)));
    }

    FunctionReport report(String function) {
        long errors = failed.count();
        long refusals = refused.count();
        long count = succeeded.count() + errors + refusals;
        return new FunctionReport(
                function,
                count,
                errors,
                inFlight.get(),
                nanos.sum() / 1e6,
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(95) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                count == 0 ? 0 : waitNanos.sum() / 1e6 / count,
                costs.report(),
                refusals);
    }

    void export(MetricSink out, String function) {
        out.value(Metric.RPC_CALLS, succeeded.count(), function, "succeeded");
        out.value(Metric.RPC_CALLS, failed.count(), function, "failed");
        out.histogram(Metric.RPC_SECONDS, succeeded, function, "succeeded");
        out.histogram(Metric.RPC_SECONDS, failed, function, "failed");
        // Most functions never refuse, and a histogram has many series.
        if (refused.count() > 0) {
            out.value(Metric.RPC_CALLS, refused.count(), function, "refused");
            out.histogram(Metric.RPC_SECONDS, refused, function, "refused");
        }
    }
}
