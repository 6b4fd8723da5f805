package io.mpreg.api.cdi.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.startup.StartupCode;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.MonitorLoop;
import io.mpreg.client.Receivers;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.wire.Millis;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the node of one application: finds it on first use, and again after it is replaced.
 *
 * <p><b>Threads.</b> Thread-safe. The thread that publishes a node never runs node or application
 * code from here.
 */
public final class NodeTracker implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(NodeTracker.class.getName());
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(100);

    private final Supplier<Application> capture;
    private final ApplicationHost host;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<AutoCloseable> observers = new ArrayList<>();
    private final AtomicReference<@Nullable AttachedNode> attached = new AtomicReference<>();
    private final TrackedRegistrations registrations = new TrackedRegistrations(this);
    private final TrackedRegions regions = new TrackedRegions(this);
    private final Prerequisites prerequisites = new Prerequisites(this);
    private final Receivers receivers = new Receivers(prerequisites);
    private final UnstartedFlows flows =
            new UnstartedFlows((delay, report) -> application().threads().after(delay, report));
    private final EarlyStart early = new EarlyStart(this);
    private final StartupCode startup = new StartupCode(Clock.systemUTC());
    private final Carriers carriers = new Carriers();
    private volatile boolean closed;
    private volatile @Nullable Application application;
    private @Nullable NodeLocator locator;
    private volatile @Nullable CallerClients callerClients;

    /**
     * Creates a tracker.
     *
     * @param capture captures the application of the calling thread
     */
    public NodeTracker(Supplier<Application> capture) {
        this(capture, ApplicationHost.SERVER);
    }

    /** Creates a tracker of the node of a given host. */
    public NodeTracker(Supplier<Application> capture, ApplicationHost host) {
        this.capture = capture;
        this.host = host;
    }

    public ApplicationHost host() {
        return host;
    }

    /** Returns the client of the node, waiting a bounded time for a node. */
    public MpregClient client() {
        return attach().client();
    }

    /** Returns the node, waiting a bounded time for one. */
    public AttachedNode attach() {
        AttachedNode own = attachOwn();
        return Objects.requireNonNull(callerClients).acting(own);
    }

    /** Returns the user as whom this thread acts; none for the application itself. */
    public Identity actor() {
        return callers().actsAsCaller() ? callers().current() : Identity.NONE;
    }

    /** Returns the client of an earlier {@link #actor}, waiting a bounded time for a node. */
    public MpregClient clientOf(Identity actor) {
        AttachedNode own = attachOwn();
        return (actor.isNone() ? own : Objects.requireNonNull(callerClients).of(actor, own))
                .client();
    }

    /** Returns the declared regions. */
    public TrackedRegions regions() {
        return regions;
    }

    /** Returns the callers of the application's threads. */
    public Callers callers() {
        application();
        return Objects.requireNonNull(callerClients).callers();
    }

    /* Registrations outlive a call, so they never belong to its caller. */
    AttachedNode attachOwn() {
        AttachedNode now = attached.get();
        return now != null ? now : awaitNode();
    }

    /**
     * Returns whether registrations are direct method calls. Otherwise they end with their
     * connection.
     */
    public boolean isDirect() {
        AttachedNode now = attached.get();
        return now == null || now.attachment() == Attachment.SHARED;
    }

    boolean isCurrent(AttachedNode node) {
        return node.isSame(attached.get());
    }

    /** Returns the node if there is one, without waiting. */
    public Optional<AttachedNode> tryAttach() {
        AttachedNode known = attached.get();
        if (known != null) {
            return Optional.of(known);
        }
        application();
        lock.lock();
        try {
            return Optional.ofNullable(findLocked());
        } finally {
            lock.unlock();
        }
    }

    /** Returns the client of the node if it is reachable now, without waiting. */
    public Optional<MpregClient> connectedClient() {
        return tryAttach()
                .map(AttachedNode::client)
                .filter(
                        client ->
                                !(client instanceof RemoteMpregClient remote)
                                        || remote.state() == ConnectionState.CONNECTED);
    }

    /** Creates the loop of a monitor. It reports to whichever node the application has. */
    public MonitorLoop monitor(String name, MonitorLoop.Source source) {
        Application own = application();
        return new MonitorLoop(
                own.name(),
                name,
                source,
                own.threads(),
                own.context(),
                MonitorLoop.to(this::connectedClient));
    }

    /** Returns the methods and channels of the application, with their states. */
    public Receivers receivers() {
        return receivers;
    }

    /** Returns the operations that wait until the node has joined its cluster. */
    public EarlyStart early() {
        return early;
    }

    public UnstartedFlows flows() {
        return flows;
    }

    public Carriers carriers() {
        return carriers;
    }

    public StartupCode startup() {
        return startup;
    }

    /** Registers with the current node now, and with every node that replaces it. */
    public <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked) {
        try {
            keep(tracked);
        } catch (RuntimeException e) {
            tracked.close();
            throw e;
        }
        return tracked;
    }

    /**
     * Works like {@link #register}, but leaves a registration that fails open for another attempt.
     */
    void keep(TrackedRegistration<?> tracked) {
        attachOwn();
        registrations.add(tracked);
        try {
            place(tracked);
        } catch (RuntimeException e) {
            forget(tracked);
            throw e;
        }
    }

    /** Makes sure that the current node has a registration, waiting a bounded time for a node. */
    public void place(TrackedRegistration<?> tracked) {
        boolean placed = false;
        while (!placed) {
            placed = tracked.registerWith(attachOwn(), this::isCurrent);
        }
    }

    /**
     * Registers in the background as soon as there is a node, and with every node that replaces it.
     * Nobody holds a handle of these registrations, so one that a rule ends is retried too.
     */
    public void registerLater(List<? extends TrackedRegistration<?>> more) {
        more.forEach(tracked -> tracked.whenDenied(registrations::retryLater));
        more.forEach(registrations::add);
        executeSoon(this::refresh);
    }

    /** Returns the declarations that must be in force before the application sends a message. */
    public Prerequisites prerequisites() {
        return prerequisites;
    }

    public void forget(TrackedRegistration<?> tracked) {
        registrations.remove(tracked);
    }

    /**
     * Returns the application, which the first call captures from its thread.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} if its settings are invalid
     */
    public Application application() {
        Application known = application;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            Application again = application;
            if (again != null) {
                return again;
            }
            if (closed) {
                throw stopping();
            }
            Application here = capture.get();
            locator = new NodeLocator(here, host);
            callerClients = new CallerClients(here);
            receivers.useClock(here.threads());
            observers.add(NodeRegistry.onChange(this::nodeChanged));
            observers.add(Bridge.onPublished(this::nodeChanged));
            application = here;
            return here;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs a task on an application thread.
     *
     * @return false if the executor refuses it, because it is full or the application stops
     */
    public boolean execute(Runnable task) {
        try {
            application().threads().callbacks().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application's executor refused a task", e);
            return false;
        }
    }

    /**
     * Runs a task on an application thread, as soon as the executor takes it. The attempts end when
     * the application stops.
     */
    public void executeSoon(Runnable task) {
        if (!execute(task) && !closed) {
            executeLater(AFTER_REFUSAL, task);
        }
    }

    /** Runs a task like {@link #executeSoon}, after a delay. */
    public void executeLater(Duration delay, Runnable task) {
        try {
            application().threads().after(delay, () -> executeSoon(task));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application is stopping", e);
        }
    }

    /** Runs on the thread that publishes or withdraws a node. */
    private void nodeChanged() {
        AttachedNode now = attached.get();
        if (isReplaced(now)) {
            attached.compareAndSet(now, null);
            Objects.requireNonNull(callerClients).forget();
        }
        if (closed) {
            return;
        }
        try {
            executeSoon(this::refresh);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the application cannot look for its node", e);
        }
    }

    /** Looks for a node, and makes the registrations that it lacks. */
    void refresh() {
        AttachedNode found;
        lock.lock();
        try {
            found = findLocked();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (found != null) {
            registrations.registerWith(found);
        }
    }

    private AttachedNode awaitNode() {
        Duration patience = application().settings().patience();
        long left = Millis.bounded(patience).toNanos();
        lock.lock();
        try {
            while (true) {
                AttachedNode found = findLocked();
                if (found != null) {
                    return found;
                }
                if (closed) {
                    throw stopping();
                }
                if (ServerRuntime.isStopping()) {
                    throw ServerRuntime.stopping();
                }
                if (left <= 0) {
                    throw noNodeFound(patience);
                }
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED, "interrupted while waiting for a node", Map.of(), e);
        } finally {
            lock.unlock();
        }
    }

    private @Nullable AttachedNode findLocked() {
        AttachedNode now = attached.get();
        NodeLocator open = locator;
        if (now != null || closed || open == null) {
            return now;
        }
        AttachedNode found;
        // nodeChanged misses a replacement that happens before the node is stored here.
        do {
            found = open.find().orElse(null);
            attached.set(found);
        } while (isReplaced(found));
        return found;
    }

    private boolean isReplaced(@Nullable AttachedNode node) {
        return node != null && node.attachment() == Attachment.SHARED && !node.leadsTo(host.node());
    }

    private MpregException noNodeFound(Duration patience) {
        String name = application().name();
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "application '"
                        + name
                        + "' has found no node within "
                        + patience
                        + ": "
                        + NodeLocator.describeSearch()
                        + ". Deploy mpreg.ear in this server, or check the log for why it has not"
                        + " started; raise "
                        + ApplicationSettings.PATIENCE
                        + " if it is only slow to start; or set "
                        + ApplicationSettings.URL
                        + " to the ws:// or wss:// address of a node elsewhere",
                Map.of("application", name, "waitedMs", patience.toMillis()));
    }

    static MpregException stopping() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "the application is stopping, its client is closed");
    }

    @Override
    public void close() {
        Application used;
        NodeLocator open;
        lock.lock();
        try {
            closed = true;
            used = application;
            open = locator;
            locator = null;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        observers.forEach(NodeTracker::end);
        observers.clear();
        flows.reportAll();
        registrations.close(!isDirect());
        AttachedNode last = attached.getAndSet(null);
        if (open != null) {
            Objects.requireNonNull(callerClients).close();
            open.close();
        }
        if (last != null && used != null) {
            last.node().ifPresent(node -> node.left(used.name()));
        }
        if (used != null) {
            used.close();
        }
    }

    private static void end(AutoCloseable observer) {
        try {
            observer.close();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "an observer could not be removed", e);
        }
    }
}
