package io.mpreg.engine.schedule;

import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.UlidSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The schedules of a node: it knows all of its cluster, and fires them while it leads the registry.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ScheduleEngine implements AutoCloseable {

    /** The number of failing schedules that get an alert each. */
    private static final int MAX_ALERTS = 20;

    private final NodeSchedules.Shared shared;
    private final ScheduleCounts counts;
    private final Set<Runnable> ends = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * The systems that get the messages.
     *
     * @param node the context of the node itself, whose codec passes payloads on as they are
     */
    public record Receivers(QueueEngine queues, Exchange exchange, ClientContext node) {}

    /**
     * Reads the stored schedules, before the cluster starts. A node that is alone fires at once.
     */
    public ScheduleEngine(
            ScheduleSettings settings,
            Registry registry,
            Declarations declarations,
            Receivers receivers,
            Platform platform,
            UlidSource ulids,
            MemoryBudget memory) {
        ScheduleBook book = new ScheduleBook(registry, memory);
        receivers
                .node
                .gate()
                .findScheduleOwnersBy(
                        name -> book.find(name).map(schedule -> schedule.author().owner()));
        ScheduleSender sender =
                new ScheduleSender(receivers.queues, receivers.exchange, receivers.node);
        shared =
                new NodeSchedules.Shared(
                        registry,
                        book,
                        declarations,
                        sender,
                        platform.clock(),
                        ulids,
                        settings.maxSchedules());
        counts = new ScheduleCounts(platform.clock());
        Scheduler workers = new Scheduler(platform.workers(), platform, () -> closed);
        registry.whileLeading(
                tenure ->
                        lead(
                                new ScheduleRunner(
                                        tenure, book, sender, counts, platform, workers,
                                        settings)));
    }

    /* The registry outlives the queues, so the node's stop has to end a tenure's work earlier. */
    private synchronized Runnable lead(ScheduleRunner runner) {
        Runnable end = closed ? () -> {} : runner.start();
        ends.add(end);
        return () -> end(end);
    }

    private void end(Runnable end) {
        if (ends.remove(end)) {
            end.run();
        }
    }

    /** Creates the client of a caller. */
    public NodeSchedules client(ClientContext context) {
        return new NodeSchedules(shared, context);
    }

    /** Returns the first names of the schedules that this node fires, and that cannot send. */
    public List<String> failing() {
        return counts.failing.stream().limit(MAX_ALERTS).toList();
    }

    public void report(MetricSink out) {
        out.value(Metric.SCHEDULES, shared.book().size());
        counts.report(out);
    }

    /** Stops firing. The next leader repeats the due times that are under way. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        ends.forEach(this::end);
    }
}
