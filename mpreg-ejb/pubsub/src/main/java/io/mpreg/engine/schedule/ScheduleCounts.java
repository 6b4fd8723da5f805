package io.mpreg.engine.schedule;

import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.DurationHistogram;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;

/**
 * The figures of the schedules that this node has fired as the leader, and their log.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScheduleCounts {

    private static final Logger LOG = System.getLogger(ScheduleCounts.class.getName());

    final LongAdder fired = new LongAdder();
    final LongAdder missed = new LongAdder();
    final LongAdder skipped = new LongAdder();
    final DurationHistogram late = new DurationHistogram();

    /** The names of the schedules that cannot send. */
    final Set<String> failing = new ConcurrentSkipListSet<>();

    private final RateLimit warnings;

    ScheduleCounts(Clock clock) {
        warnings = new RateLimit(Duration.ofMillis(100), clock::nanos);
    }

    /** Logs a warning, unless there were many just before: one fault may hit all schedules. */
    void warn(String schedule, String text) {
        LOG.log(
                warnings.allows() ? Logger.Level.WARNING : Logger.Level.DEBUG,
                "schedule ''{0}'' {1}",
                LogText.of(schedule),
                LogText.of(text));
    }

    void report(MetricSink out) {
        out.value(Metric.SCHEDULE_FIRED, fired.sum());
        out.value(Metric.SCHEDULE_MISSED, missed.sum());
        out.value(Metric.SCHEDULE_SKIPPED, skipped.sum());
        out.value(Metric.SCHEDULES_FAILING, failing.size());
        out.histogram(Metric.SCHEDULE_LATE_SECONDS, late);
    }
}
