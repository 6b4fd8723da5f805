package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The figures of a node's submitted requests, over all its stores.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WorkflowCounts {

    private static final Logger LOG = System.getLogger(WorkflowCounts.class.getName());

    /** The number of stuck requests that get an alert each. */
    private static final int MAX_ALERTS = 20;

    final WorkflowLog log;
    final LongAdder droppedResults = new LongAdder();
    private final LongAdder droppedIds = new LongAdder();
    private final RateLimit dropWarnings;
    final LongAdder failedCompensations = new LongAdder();
    final LongAdder displacedCancellations = new LongAdder();
    final Set<Store> stores = ConcurrentHashMap.newKeySet();

    private final AtomicLongArray ended = new AtomicLongArray(WorkflowState.values().length);
    private final Set<String> stuck = new ConcurrentSkipListSet<>();
    private final RateLimit warnings;

    /** A store that this node serves, with a view of its open workflows. */
    static final class Store {
        private final Collection<WorkflowHandle> residents;
        private final Runnable announceStop;

        Store(Collection<WorkflowHandle> residents, Runnable announceStop) {
            this.residents = residents;
            this.announceStop = announceStop;
        }
    }

    public WorkflowCounts(Clock clock) {
        log = new WorkflowLog(clock);
        warnings = new RateLimit(Duration.ofMillis(100), clock::nanos);
        dropWarnings = new RateLimit(Duration.ofHours(1), clock::nanos);
    }

    @SuppressWarnings("EnumOrdinal") // an index that is not stored
    void ended(WorkflowState state) {
        ended.incrementAndGet(state.ordinal());
    }

    /** Records whether a request needs an operator, and logs the reason when it begins to. */
    void mark(WorkflowHandle resident, Optional<String> trouble) {
        if (resident.stuck == trouble.isPresent()) {
            return;
        }
        resident.stuck = trouble.isPresent();
        if (trouble.isPresent()) {
            stuck.add(resident.id);
            warn(resident.id, "is stuck: " + trouble.get());
        } else {
            stuck.remove(resident.id);
        }
    }

    void warn(String requestId, String text) {
        LOG.log(
                warnings.allows() ? Logger.Level.WARNING : Logger.Level.DEBUG,
                "workflow ''{0}'' {1}",
                LogText.of(requestId),
                LogText.message(text));
    }

    /** Tells all stores of an orderly stop. */
    public void announceStop() {
        stores.forEach(store -> store.announceStop.run());
    }

    void idsDropped(String share, int count) {
        droppedIds.add(count);
        if (dropWarnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the ended workflows ''{0}'' fill their room, so their oldest ids can run again; raise mpreg.node.memory or the room on the disk, or shorten mpreg.rpc.durable-result-time",
                    LogText.of(share));
        }
    }

    /** Returns the number of results that have made room for newer ones. */
    public long droppedResults() {
        return droppedResults.sum();
    }

    /** Returns the number of kept cancellations that have made room for newer ones. */
    public long displacedCancellations() {
        return displacedCancellations.sum();
    }

    /** Returns the ids of the first requests that need an operator. */
    public List<String> stuck() {
        return stuck.stream().limit(MAX_ALERTS).toList();
    }

    @SuppressWarnings("EnumOrdinal") // an index that is not stored
    public void report(MetricSink out) {
        long[] open = new long[ended.length()];
        stores.forEach(store -> store.residents.forEach(one -> open[one.state.ordinal()]++));
        for (WorkflowState state : WorkflowState.values()) {
            String label = state.name().toLowerCase(Locale.ROOT);
            if (state.isFinal()) {
                out.value(Metric.RPC_WORKFLOWS_ENDED, ended.get(state.ordinal()), label);
            } else {
                out.value(Metric.RPC_WORKFLOWS, open[state.ordinal()], label);
            }
        }
        out.value(Metric.RPC_WORKFLOWS_STUCK, stuck.size());
        out.value(Metric.RPC_COMPENSATION_FAILURES, failedCompensations.sum());
        out.value(Metric.RPC_RESULTS_DROPPED, droppedResults.sum());
        out.value(Metric.RPC_IDS_DROPPED, droppedIds.sum());
    }
}
