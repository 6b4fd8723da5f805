package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.UlidSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The monitor of one node: a ring of the latest events, and meters.
 *
 * <p>An event counts as an operation of its system unless its type ends in {@code .started} or
 * {@code .progress}. A failed operation also counts as an error. {@code message.*} events always
 * count for pub/sub. An event with a target also counts as an interaction of two systems.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #record} takes no lock.
 */
public final class NodeMonitor implements Monitor, AutoCloseable {

    private static final MpregSystem[] SYSTEMS = MpregSystem.values();
    private static final int MAX_GAUGES = 1_000;

    private final MonitorSettings settings;
    private final UlidSource ulids;
    private final Timers timers;
    private final EventRing ring;
    private final Sampling sampling;
    private final Meter[] meters = new Meter[SYSTEMS.length];
    private final Interactions interactions = new Interactions();
    private final Map<String, Supplier<? extends Number>> gauges = new ConcurrentHashMap<>();
    private final List<Supplier<Optional<String>>> shortages = new CopyOnWriteArrayList<>();
    private final List<Supplier<List<String>>> outages = new CopyOnWriteArrayList<>();
    private final List<Meter> watchedCounters = new CopyOnWriteArrayList<>();
    private final MonitorReader client;
    private final Activities activities = new Activities();
    private final PairFinder pairs;
    private final Alerts alerts;
    private final ApplicationReports applications;
    private final Clock wall;
    private final long startedAt;
    private @Nullable HybridClock order;
    private volatile @Nullable Spans spans;
    private Timers.Timer timer;
    private volatile boolean closed;

    public NodeMonitor(
            MonitorSettings settings, NodeInfo node, Platform platform, UlidSource ulids) {
        this.settings = settings;
        this.ulids = ulids;
        this.timers = platform.timers();
        this.ring = new EventRing(settings.capacity(), settings.maxBytes(), platform.clock());
        this.sampling = new Sampling(settings);
        Arrays.setAll(meters, system -> new Meter());
        this.wall = platform.clock();
        this.startedAt = wall.nanos();
        this.pairs = new PairFinder(ring, interactions, settings, node.node());
        this.alerts = new Alerts(settings.alerts(), node.node(), wall, ulids);
        this.client = new MonitorReader(this, node);
        alerts.watch(client::measure);
        this.applications = new ApplicationReports(wall, ulids);
        alerts.watch(readings -> applications.measure(node.node(), readings));
        this.timer = timers.upkeep(settings.interval(), this::rotate);
    }

    @Override
    public boolean watches(MpregSystem system) {
        return sampling.level(system) != MonitorLevel.OFF;
    }

    @Override
    public void record(Event event) {
        MonitorLevel level = sampling.level(event.system());
        if (level == MonitorLevel.OFF || closed) {
            return;
        }
        MpregSystem target = event.target();
        if (target != null && target != event.system()) {
            interactions.count(event.system(), target, event.success(), event.latencyNanos());
        }
        if (isOperation(event.type())) {
            meterOf(event.type(), event.system()).count(event.success(), event.latencyNanos());
        }
        if (level == MonitorLevel.ALL ? sampling.takes(event) : !event.success()) {
            ring.add(event);
        }
    }

    @Override
    public void remember(Event event, long millis) {
        MpregSystem system = event.system();
        if (sampling.level(system) == MonitorLevel.ALL && !closed && sampling.takes(event)) {
            ring.put(ring.reserve(1), event, millis);
        }
    }

    @Override
    public void counts(MpregSystem system, LongSupplier operations) {
        if (watches(system)) {
            meter(system).alsoCounts(operations);
        }
    }

    @Override
    public long reserve(MpregSystem system, int count) {
        boolean all = sampling.level(system) == MonitorLevel.ALL && !sampling.isPartial(system);
        boolean fitting = count == 1 || ring.takesChunksOf(count);
        return all && fitting && !closed ? ring.reserve(count) : -1;
    }

    @Override
    public long since(long place) {
        return ring.since(place);
    }

    @Override
    public void place(long place, EventChunk chunk, long millis) {
        ring.put(place, chunk, millis);
    }

    @Override
    public void countAll(EventChunk chunk) {
        if (chunk.size() > 0 && isOperation(chunk.type())) {
            meterOf(chunk.type(), chunk.system()).countAll(chunk);
        }
    }

    @Override
    public void place(long place, Event event, long millis) {
        ring.put(place, event, millis);
    }

    @Override
    public void countAll(Event[] events, int count) {
        if (count > 0 && isOperation(events[0].type())) {
            meterOf(events[0].type(), events[0].system()).countAll(events, count);
        }
    }

    /** Reports the operations of each system. */
    public void reportOperations(MetricSink out) {
        for (MpregSystem system : SYSTEMS) {
            MeterSnapshot counts = meter(system).read();
            out.value(
                    Metric.OPERATIONS,
                    counts.operations() - counts.errors(),
                    system.label(),
                    "succeeded");
            out.value(Metric.OPERATIONS, counts.errors(), system.label(), "failed");
        }
    }

    @Override
    public @Nullable Spans spans() {
        return spans;
    }

    /** Sends spans to a tracer from now on. */
    public void traceWith(Spans tracer) {
        spans = tracer;
    }

    /** Orders events by the clock of the cluster. Call it before {@link #clock}. */
    public synchronized void orderBy(HybridClock clock) {
        order = clock;
        ring.orderBy(clock);
    }

    /** Returns the clock that orders this node's events among those of other nodes and clusters. */
    public synchronized HybridClock clock() {
        if (order == null) {
            orderBy(new HybridClock(wall));
        }
        return Objects.requireNonNull(order);
    }

    public Alerts alerts() {
        return alerts;
    }

    public ApplicationReports applications() {
        return applications;
    }

    public Activities activities() {
        return activities;
    }

    /** Returns the figures of each pair of systems, after counting their latest interactions. */
    public List<PairReading> pairs() {
        pairs.update();
        double interval = settings.interval().toNanos() / 1e9;
        double uptime = (wall.nanos() - startedAt) / 1e9;
        return interactions.read(
                Math.min(Math.max(1, uptime), (Meter.WINDOW - 1) * interval + uptime % interval));
    }

    /**
     * Counts the latest interactions and evaluates the alerts. A worker calls this once in each
     * interval.
     */
    public void review() {
        pairs.update();
        alerts.evaluate();
    }

    /** Returns the view of this node alone. */
    public MonitorReader client() {
        return client;
    }

    /** Creates a tracking id for an operation without an id of its own. */
    public String trackingId(MpregSystem system) {
        return system.trackingPrefix() + ulids.next();
    }

    /**
     * Registers a gauge, replacing any with the same name.
     *
     * @param value called on the thread that reads the metrics; must not block
     */
    public void gauge(String name, Supplier<? extends Number> value) {
        if (gauges.size() >= MAX_GAUGES && !gauges.containsKey(name)) {
            throw new IllegalStateException("more than " + MAX_GAUGES + " gauges, '" + name + "'");
        }
        gauges.put(name, value);
    }

    /**
     * Registers a resource whose shortage degrades the node's health.
     *
     * @param shortage describes the shortage, or returns empty. Called on the thread that reads the
     *     health; must not block
     */
    public void shortage(Supplier<Optional<String>> shortage) {
        shortages.add(shortage);
    }

    /** Returns a check of whether a counter rose within the window that health covers. */
    public BooleanSupplier roseRecently(LongSupplier counter) {
        Meter meter = new Meter();
        meter.alsoCounts(counter);
        watchedCounters.add(meter);
        return () -> meter.read().recent() > 0;
    }

    /**
     * Registers a source of sentences that degrade the node's health at once, without an alert. It
     * must not block.
     */
    public void outage(Supplier<List<String>> source) {
        outages.add(source);
    }

    List<String> outages() {
        return Stream.concat(
                        outages.stream().flatMap(source -> source.get().stream()),
                        alerts().outages().stream())
                .toList();
    }

    List<String> shortages() {
        return shortages.stream().flatMap(shortage -> shortage.get().stream()).toList();
    }

    /** Stops recording. Stored events stay readable. */
    @Override
    public void close() {
        synchronized (ring) {
            closed = true;
            timer.cancel();
        }
    }

    EventRing ring() {
        return ring;
    }

    Meter meter(MpregSystem system) {
        return meters[system.ordinal()];
    }

    Interactions interactions() {
        return interactions;
    }

    Map<String, Supplier<? extends Number>> gauges() {
        return gauges;
    }

    private void rotate() {
        for (Meter meter : meters) {
            meter.rotate(settings.interval());
        }
        interactions.rotate(settings.interval());
        watchedCounters.forEach(meter -> meter.rotate(settings.interval()));
        synchronized (ring) {
            if (!closed) {
                timer = timers.upkeep(settings.interval(), this::rotate);
            }
        }
    }

    private Meter meterOf(String type, MpregSystem system) {
        return meter(type.startsWith("message.") ? MpregSystem.PUBSUB : system);
    }

    private static boolean isOperation(String type) {
        return !type.endsWith(".started") && !type.endsWith(".progress");
    }
}
