package io.mpreg.engine.session.core;

import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.transport.Cork;
import io.mpreg.engine.transport.CorrelationTracker;
import io.mpreg.engine.transport.LinkHealth;
import io.mpreg.engine.transport.TimestampFormat;
import io.mpreg.engine.transport.TransportCounts;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The services and state that all sessions of a node share.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class SessionHost {

    private final SessionSettings settings;
    private final NodeInfo node;
    private final Platform platform;
    private final UlidSource ulids;
    private final Monitor monitor;
    private final MemoryBudget memory;
    private final MemoryAccount connectionMemory;
    private final ClientErrors failures;
    private final Set<SessionCore> sessions = ConcurrentHashMap.newKeySet();
    private final TransportCounts counts = new TransportCounts();
    private final Cork cork = new Cork();
    private final TimestampFormat timestamps = new TimestampFormat();
    private final LinkHealth health;
    private final CorrelationTracker<Long> tracker;
    private final AtomicLong invocations = new AtomicLong();
    private volatile Consumer<String> onUserEnded = user -> {};

    public SessionHost(
            SessionSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Monitor monitor,
            MemoryBudget memory) {
        this.settings = settings;
        this.node = node;
        this.platform = platform;
        this.ulids = ulids;
        this.monitor = monitor;
        this.memory = memory;
        this.connectionMemory = memory.account("connections");
        this.failures = new ClientErrors(ulids);
        this.health = new LinkHealth(platform.clock(), settings.links().breaker());
        this.tracker =
                new CorrelationTracker<>(
                        platform.clock(), settings.links().remembered(), settings.links().expiry());
    }

    public SessionSettings settings() {
        return settings;
    }

    public NodeInfo node() {
        return node;
    }

    public Platform platform() {
        return platform;
    }

    public UlidSource ulids() {
        return ulids;
    }

    Monitor monitor() {
        return monitor;
    }

    public MemoryBudget memory() {
        return memory;
    }

    /** Returns the memory account for outboxes and incomplete input. */
    public MemoryAccount connectionMemory() {
        return connectionMemory;
    }

    /** Returns the error that a client gets for the failure of an operation. */
    public MpregException clientError(Throwable failure, String op) {
        return failures.toClientError(failure, op);
    }

    /** Returns the live set of open sessions. */
    public Set<SessionCore> sessions() {
        return sessions;
    }

    public TransportCounts counts() {
        return counts;
    }

    public Cork cork() {
        return cork;
    }

    public TimestampFormat timestamps() {
        return timestamps;
    }

    /** Returns the tracker of invocations sent to clients. */
    public CorrelationTracker<Long> tracker() {
        return tracker;
    }

    /** Returns a new invocation id. */
    public long nextInvocation() {
        return invocations.incrementAndGet();
    }

    /** Returns the combined health of all sessions. */
    public LinkHealth health() {
        return health;
    }

    public void onUserEnded(Consumer<String> action) {
        onUserEnded = action;
    }

    /** Announces that an operator ends all sessions of a user. */
    public void userEnded(String user) {
        onUserEnded.accept(user);
    }
}
