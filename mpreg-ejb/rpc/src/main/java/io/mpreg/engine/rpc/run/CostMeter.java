package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.provider.Measurement;
import java.util.concurrent.atomic.LongAdder;

/**
 * The cost and the phases of one function's calls. Reading a thread's processor time is a system
 * call, so frequent calls are sampled, and each sample counts for the calls that it stands for.
 *
 * <p><b>Threads.</b> Thread-safe. A race in the sampling only moves a sample.
 */
final class CostMeter {

    private static final int FIRST_CALLS = 100;
    private static final int ONE_IN = 128;
    private static final long PAUSE_NANOS = 5_000_000;

    private final LongAdder commands = new LongAdder();
    private final LongAdder events = new LongAdder();
    private final LongAdder published = new LongAdder();
    private long taken;
    private long takenAt;
    private int skipped;

    // Guarded by this.
    private double cpuMs;
    private long bytes;
    private double waiting;
    private double travelling;
    private double running;

    /**
     * Returns the number of calls that a starting call is measured for; 0 if it is not measured.
     */
    int sample(long now) {
        if (taken < FIRST_CALLS || now - takenAt >= PAUSE_NANOS) {
            taken++;
            takenAt = now;
            return 1;
        }
        return ++skipped % ONE_IN == 0 ? ONE_IN : 0;
    }

    /**
     * Adds a measured call, with the nanoseconds that its caller saw before and after its start.
     */
    synchronized void add(Measurement call, int weight, long waited, long elapsed) {
        waiting += (double) weight * (waited + call.queuedNanos());
        running += (double) weight * call.ranNanos();
        travelling += (double) weight * Math.max(0, elapsed - call.queuedNanos() - call.ranNanos());
        if (call.usage().isPresent()) {
            cpuMs += weight * call.usage().get().cpuMs();
            bytes += weight * call.usage().get().allocatedBytes().orElse(0);
        }
    }

    void resolved(CommandPlan plan) {
        commands.add(plan.dependencies().size());
        events.add(plan.events().size());
    }

    void published() {
        published.increment();
    }

    synchronized FunctionReport.Breakdown report() {
        double all = Math.max(1, waiting + travelling + running);
        return new FunctionReport.Breakdown(
                cpuMs,
                bytes,
                waiting / all,
                travelling / all,
                running / all,
                commands.sum(),
                events.sum(),
                published.sum());
    }
}
