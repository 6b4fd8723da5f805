package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.catalog.ReplicatedCatalog;
import io.mpreg.engine.cluster.link.LinkCounter;
import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.FrameHandler;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberInfo;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.cluster.spi.RequestHandler;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of a cluster. The systems register their handlers, and then the node calls
 * {@link #start}.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Handlers and listeners must not block.
 */
public final class Cluster implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Cluster.class.getName());
    private static final String NODE = "node";

    private final ClusterSettings settings;
    private final Group group;
    private final Member self;
    private final Timers timers;
    private final Scheduler workers;
    private final HybridClock clock;
    private final MemberLinks links;
    private final MemberRequests requests;
    private final Questions questions;
    private final ReplicatedCatalog catalog;
    private final ClockOffsets offsets;
    private final ReleaseGate releaseGate = new ReleaseGate(this);
    private final ReleaseAdmission admission;
    private final List<Consumer<Member>> joinListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Member>> lossListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> firstPeerListeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile List<Member> members;
    private volatile Standing standing = new ViewStanding(this);
    private volatile Witness witness = Witness.NONE;

    /**
     * Creates a member that is alone.
     *
     * @param version the product version, which the other members show
     */
    public Cluster(
            ClusterSettings settings,
            String version,
            Group group,
            Platform platform,
            MemoryBudget memory) {
        this.settings = settings;
        this.group = group;
        self = group.self();
        members = List.of(self);
        timers = platform.timers();
        workers = new Scheduler(group.workers(), platform, () -> closed.get() || group.isClosed());
        clock = new HybridClock(platform.clock());
        links =
                new MemberLinks(
                        group, workers, clock, memory, settings.laneBytes(), this::interrupted);
        requests = new MemberRequests(links, timers, memory);
        questions = new Questions(self, this);
        catalog = new ReplicatedCatalog(self, settings, platform, links, memory);
        offsets = new ClockOffsets(questions, platform.clock());
        admission = new ReleaseAdmission(this, platform.clock());
        catalog.put(NODE, "version", version.getBytes(StandardCharsets.UTF_8));
    }

    /** Begins to look for other members. */
    public void start() {
        announceUrl();
        timers.schedule(settings.gossipInterval(), this::round);
        witness.start();
        group.admitBy(admission);
        group.start(
                new Group.Listener() {
                    @Override
                    public void view(List<Member> view, boolean merged) {
                        synchronized (Cluster.this) {
                            if (!closed.get()) {
                                install(List.copyOf(view), merged);
                            }
                        }
                    }

                    @Override
                    public void receive(Member from, byte[] bytes, int offset, int length) {
                        links.receive(from, bytes, offset, length);
                    }
                });
    }

    public ClusterSettings settings() {
        return settings;
    }

    public Member self() {
        return self;
    }

    /** Returns all members in their agreed order, this one included. */
    public List<Member> members() {
        return members;
    }

    /** Returns the member with a node id: the later one while the view holds two incarnations. */
    public Optional<Member> member(String node) {
        return members.stream()
                .filter(member -> member.node().equals(node))
                .reduce((first, second) -> second);
    }

    public MemberInfo describe(Member member) {
        Map<String, byte[]> entries = catalog.entries(member, NODE);
        return new MemberInfo(
                member,
                text(entries.get("version")),
                text(entries.get("url")),
                catalog.version(member),
                offsets.millis(member));
    }

    private static String text(byte @Nullable [] value) {
        return value == null ? "" : new String(value, StandardCharsets.UTF_8);
    }

    /**
     * Returns the version of a member's catalog entries that this node has. It takes no lock for
     * another member.
     */
    public long catalogVersion(Member member) {
        return catalog.version(member);
    }

    /** Sets the greetings, before the cluster starts. */
    public void greetWith(Greetings greetings) {
        group.greetWith(greetings);
    }

    /** Returns the member table as a place for signs of life, if the cluster has one. */
    public Optional<VoteTable> memberTable() {
        return group.memberTable();
    }

    public Discovery discovery() {
        return group.discovery();
    }

    /** Returns the gate for the features that an older release would misread. */
    public ReleaseGate releaseGate() {
        return releaseGate;
    }

    /**
     * Returns the release of a member, for the registry. A feature asks the {@link #releaseGate}.
     */
    public ReleaseLevel release(Member member) {
        return group.release(member);
    }

    /**
     * Returns the running nodes that a release or the casting vote keeps apart from this one, each
     * with the remedy.
     */
    public Map<String, String> refusedNodes() {
        return admission.refused();
    }

    /** Returns the threads for the work between members; they must run no application code. */
    public Scheduler workers() {
        return workers;
    }

    /** Returns what this node may conclude. Ask again at each use: it is set during the start. */
    public Standing standing() {
        return standing;
    }

    /** Sets the source of {@link #standing()}, before the cluster starts. */
    public void standing(Standing source) {
        standing = source;
    }

    /** Returns the casting vote of a pair. */
    public Witness witness() {
        return witness;
    }

    /** Sets the casting vote, before the registry and the systems open. */
    public void witness(Witness vote) {
        witness = vote;
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Returns the hybrid logical clock, which every batch of frames carries. */
    public HybridClock clock() {
        return clock;
    }

    /**
     * Sends a copy of a frame of any size, without blocking. Frames keep their order per member and
     * lane.
     */
    @CheckReturnValue
    public SendResult send(Member to, Lane lane, FrameType type, byte[] body) {
        return links.send(to, lane, type, body);
    }

    /** Sends a copy of a range of an array as a frame. */
    @CheckReturnValue
    public SendResult send(
            Member to, Lane lane, FrameType type, byte[] body, int offset, int length) {
        return links.send(to, lane, type, body, offset, length);
    }

    /**
     * Lets the calls and results that arrive together leave together.
     *
     * @param receiving runs the handling of a batch of the lane {@code CALLS} on the calling thread
     * @param flushing runs the flush after {@link #sendGathered}, at once or when the calling
     *     thread has handled its input
     */
    public void gatherCalls(Executor receiving, Executor flushing) {
        links.gatherCalls(receiving, flushing);
    }

    /**
     * Sends a frame in the lane {@code CALLS}, at the latest when the calling thread has handled
     * its input.
     */
    @CheckReturnValue
    public SendResult sendGathered(Member to, FrameType type, BinaryWriter body) {
        return links.sendGathered(to, type, body.array(), body.size());
    }

    /** Sends a frame whose loss something else makes up for. A full lane drops and counts it. */
    public void sendBestEffort(Member to, Lane lane, FrameType type, byte[] body) {
        links.sendBestEffort(to, lane, type, body);
    }

    /** Creates an outbox, in which frames wait for room in a lane. */
    public MemberOutbox outbox(Member to, Lane lane, OutboxPolicy policy) {
        return new MemberOutbox(links, to, lane, policy);
    }

    /** Creates outboxes to all members, present and future. */
    public MemberOutboxes outboxes(Lane lane, OutboxPolicy policy) {
        return new MemberOutboxes(links, lane, policy);
    }

    public void onFrame(FrameType type, FrameHandler handler) {
        links.onFrame(type, handler);
    }

    /** Returns the way to ask members and to answer them. */
    public Questions questions() {
        return questions;
    }

    MemberRequests requests() {
        return requests;
    }

    /**
     * Sends the bytes of a request on a hot path. It fails as one of the {@link #questions} does.
     */
    public CompletableFuture<byte[]> ask(
            Member to, Lane lane, FrameType type, byte[] body, Duration timeout) {
        return requests.ask(to, lane, type, body, timeout);
    }

    /** Sets the handler for the bytes of a request on a hot path. */
    public void onRequest(FrameType type, RequestHandler handler) {
        requests.onRequest(type, handler);
    }

    /** Joins a future that depends on other members. A handler or listener must not call this. */
    public <T extends @Nullable Object> T await(CompletableFuture<T> future) {
        if (!future.isDone()) {
            group.await(future);
        }
        return future.join();
    }

    /** Waits for a future that depends on other members, up to a limit. */
    public void await(CompletableFuture<?> future, Duration limit) {
        group.await(future, limit);
    }

    /**
     * Adds a listener for members that enter the view. Such a member discards frames until it has
     * the view too, which is certain once its catalog entries arrive.
     */
    public void onJoined(Consumer<Member> listener) {
        joinListeners.add(listener);
    }

    /**
     * Adds a listener for possible losses of frames in both directions: the member has left the
     * view and the catalog, or it is still in both but had excluded this node.
     */
    public void onLost(Consumer<Member> listener) {
        lossListeners.add(listener);
    }

    /** Adds a listener for the first view with other members. It runs before any frame passes. */
    public void onFirstPeers(Runnable listener) {
        firstPeerListeners.add(listener);
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("cluster.members", () -> members.size());
        registry.accept("cluster.catalogRepairs", catalog::repairs);
        for (LinkCounter counter : LinkCounter.values()) {
            registry.accept(counter.metric(), () -> links.count(counter));
        }
    }

    private void round() {
        if (!closed.get()) {
            timers.schedule(settings.gossipInterval(), this::round);
            announceUrl();
            catalog.gossip();
            offsets.measure();
        }
    }

    /* The group may learn its own address only from its peers. */
    private void announceUrl() {
        catalog.put(NODE, "url", group.url().getBytes(StandardCharsets.UTF_8));
    }

    private synchronized void install(List<Member> view, boolean merged) {
        List<Member> left = without(members, view);
        List<Member> joined = without(view, members);
        for (Member member : joined) {
            catalog.add(member);
            offsets.add(member);
        }
        members = view;
        catalog.view(view);
        left.forEach(links::close);
        for (Member member : left) {
            catalog.drop(member);
            offsets.drop(member);
        }
        left.forEach(this::lost);
        if (!joined.isEmpty()) {
            firstPeerListeners.forEach(Cluster::report);
            firstPeerListeners.clear();
        }
        joined.forEach(links::open);
        (merged ? without(view, List.of(self)) : joined).forEach(catalog::synchronize);
        joined.forEach(member -> report(joinListeners, member));
    }

    private static List<Member> without(List<Member> all, List<Member> some) {
        Set<Member> excluded = new HashSet<>(some);
        return all.stream().filter(member -> !excluded.contains(member)).toList();
    }

    private void interrupted(Member member) {
        lost(member);
        catalog.synchronize(member);
    }

    private void lost(Member member) {
        requests.lost(member);
        report(lossListeners, member);
    }

    private static void report(List<Consumer<Member>> listeners, Member member) {
        listeners.forEach(listener -> report(() -> listener.accept(member)));
    }

    private static void report(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "MPREG-1500: a listener for cluster members failed", e);
        }
    }

    /** Sends the waiting frames and leaves the cluster. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            links.awaitDrained();
            try {
                group.close();
            } finally {
                install(List.of(self), false);
            }
        }
    }

    /** Returns whether a system may start threads of its own. */
    public boolean allowsThreads() {
        return group.allowsThreads();
    }
}
