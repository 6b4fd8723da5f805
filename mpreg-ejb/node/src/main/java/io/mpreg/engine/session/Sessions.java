package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.session.admin.BreakerOperations;
import io.mpreg.engine.session.admin.SessionDirectory;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.poll.Polls;
import io.mpreg.engine.session.spi.BreakerForms;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.spi.SessionClients;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.transport.CorrelationTracker;
import io.mpreg.engine.transport.LinkHealth;
import io.mpreg.engine.transport.TransportCounts;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.ws.CloseCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sessions of a node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Sessions implements AutoCloseable {

    private final SessionHost host;
    private final SessionClients clients;
    private final Polls polls;

    private final Set<SessionCore> open;
    private volatile boolean closed;
    private volatile boolean draining;

    public Sessions(
            SessionSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            NodeMonitor monitor,
            MemoryBudget memory,
            SessionClients clients) {
        this.host = new SessionHost(settings, node, platform, ulids, monitor, memory);
        this.clients = clients;
        this.open = host.sessions();
        this.polls = new Polls(host);
        polls.gauges(monitor);
        gauges(monitor);
        sweepLater();
    }

    private void sweepLater() {
        host.platform().timers().upkeep(host.settings().links().sweep(), this::sweep);
    }

    private void sweep() {
        if (!closed) {
            sweepLater();
            host.tracker().sweep();
        }
    }

    private void gauges(NodeMonitor monitor) {
        TransportCounts counts = host.counts();
        LinkHealth health = host.health();
        monitor.gauge("transport.sessions", open::size);
        monitor.gauge("transport.framesIn", counts::framesIn);
        monitor.gauge("transport.bytesIn", counts::bytesIn);
        monitor.gauge("transport.framesOut", counts::framesOut);
        monitor.gauge("transport.bytesOut", counts::bytesOut);
        monitor.gauge("transport.messagesOut", counts::messagesOut);
        monitor.gauge("transport.malformedFrames", counts::malformedFrames);
        monitor.gauge("transport.overflows", counts::overflows);
        monitor.gauge("transport.requestOverflows", counts::requestOverflows);
        monitor.gauge("transport.repliesReplaced", counts::replacedReplies);
        monitor.gauge("transport.breakers.refused", counts::breakerRefusals);
        monitor.gauge("transport.waitingMessages", () -> sum(s -> s.outbox().messages()));
        monitor.gauge("transport.waitingBytes", () -> sum(s -> s.outbox().bytes()));
        monitor.gauge("transport.health.score", () -> health.read().score());
        monitor.gauge("transport.health.worstSession", this::worst);
        monitor.gauge("transport.health.requestP95Ms", () -> health.read().p95Ms());
        monitor.gauge("transport.health.requestP99Ms", () -> health.read().p99Ms());
        CorrelationTracker<Long> tracker = host.tracker();
        monitor.gauge("transport.health.invocationMeanMs", tracker::meanLatencyMs);
        monitor.gauge("transport.invocations.open", tracker::open);
        for (CorrelationTracker.Outcome outcome : CorrelationTracker.Outcome.values()) {
            monitor.gauge(
                    "transport.invocations." + outcome.name().toLowerCase(Locale.ROOT),
                    () -> tracker.count(outcome));
        }
        monitor.gauge("transport.breakers.open", () -> sum(s -> s.health().isBroken() ? 1 : 0));
    }

    private long sum(ToLongFunction<SessionCore> number) {
        return open.stream().mapToLong(number).sum();
    }

    private double worst() {
        return open.stream().mapToDouble(s -> s.health().read().score()).min().orElse(1);
    }

    /**
     * Opens a session.
     *
     * @throws io.mpreg.api.MpregUnavailableException if the node is stopping
     */
    public Session open(Caller caller, Channel channel) {
        return open(caller, channel, Dialect.JSON);
    }

    /**
     * Opens a session that speaks a dialect of the protocol.
     *
     * @throws io.mpreg.api.MpregUnavailableException if the node is stopping
     */
    public Session open(Caller caller, Channel channel, Dialect dialect) {
        if (closed || (draining && caller.origin() == Caller.Origin.REMOTE)) {
            throw stopping();
        }
        SessionClient client = clients.client(caller);
        client.permissions().admit();
        if (caller.origin() == Caller.Origin.REMOTE) {
            client.permissions().admitWork();
        }
        client.permissions().limits().acquireSession();
        Session session = new Session(host, caller, client, channel, dialect);
        open.add(session.core());
        if (closed) {
            session.core().close(CloseCode.GOING_AWAY, "the node is stopping");
            throw stopping();
        }
        session.core().start();
        return session;
    }

    /** Creates a caller who has the client of a session, but no connection. */
    public DetachedCaller detached(Caller caller) {
        return new DetachedCaller(host, polls, clients.client(caller));
    }

    /**
     * Returns the names that remote clients have given themselves, by {@link Caller#application}.
     */
    public Map<String, String> clientNames() {
        return open.stream()
                .filter(session -> session.caller().origin() == Caller.Origin.REMOTE)
                .collect(
                        Collectors.toMap(
                                session -> session.caller().application(),
                                SessionCore::name,
                                (first, second) -> first));
    }

    /** Describes this node's sessions, as {@code session.list} does. */
    public Stream<Map<String, Object>> descriptions() {
        return open.stream().map(SessionDirectory::describe);
    }

    /** Describes the breakers of this node's sessions, as {@code transport.breakers} does. */
    public Stream<BreakerForms.SessionBreaker> breakers() {
        return open.stream().map(BreakerOperations::describe);
    }

    /** Reports the metrics of client connections. */
    public void report(MetricSink out) {
        out.value(Metric.CONNECTIONS, open.size(), "client");
        out.value(Metric.CONNECTION_BYTES, host.counts().bytesIn(), "client", "in");
        out.value(Metric.CONNECTION_BYTES, host.counts().bytesOut(), "client", "out");
    }

    /**
     * Returns the last requests of a session; empty if it is unknown or the reader may not see it.
     */
    public Optional<List<RecentRequest>> requests(String id, Permissions reader) {
        return open.stream()
                .filter(session -> session.id().equals(id))
                .filter(session -> reader.oversees() || reader.owns(session.caller().owner()))
                .findFirst()
                .map(session -> session.requests().recent());
    }

    /** Lets operators on other nodes list and end these sessions. */
    public void join(Cluster cluster) {
        SessionDirectory.serve(host, cluster);
    }

    /** Sets the action that runs when an operator ends all sessions of a user. */
    public void onUserEnded(Consumer<String> action) {
        host.onUserEnded(action);
    }

    private static MpregException stopping() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
    }

    /**
     * Wraps an executor so that a task's output to sessions is flushed when the task ends or a
     * frame is full. The tasks must not block.
     */
    public Executor gathering(Executor executor) {
        return task -> executor.execute(() -> host.cork().during(task));
    }

    /** Runs a flush now, or once when the calling thread stops gathering its output. */
    public void flushGathered(Runnable flusher) {
        host.cork().flush(flusher);
    }

    /**
     * Closes the sessions and polls of remote clients. In-process bridges stay open. Connections
     * that delay the shutdown close last, because the server then cuts the rest without a close
     * frame.
     */
    public void closeRemote(String reason) {
        polls.endAll();
        List<SessionCore> ordered = new ArrayList<>(open);
        ordered.sort(Comparator.comparing(SessionCore::delaysShutdown));
        for (SessionCore session : ordered) {
            if (session.caller().origin() == Caller.Origin.REMOTE) {
                session.close(CloseCode.GOING_AWAY, reason);
            }
        }
    }

    /** Asks remote clients to move to another node, and takes no new one until {@link #resume}. */
    public CompletableFuture<Void> drain() {
        draining = true;
        open.forEach(session -> session.expectEnd(true));
        return CompletableFuture.allOf(
                new SessionDrain(open, host.platform().timers()).start(),
                polls.drain(SessionDrain.LIMIT));
    }

    public void resume() {
        draining = false;
        polls.resume();
        open.forEach(session -> session.expectEnd(false));
    }

    /** Ends every session, on the calling thread. */
    @Override
    public void close() {
        closed = true;
        polls.close();
        for (SessionCore session : open) {
            session.stop(CloseCode.GOING_AWAY, "the node is stopping");
        }
    }
}
