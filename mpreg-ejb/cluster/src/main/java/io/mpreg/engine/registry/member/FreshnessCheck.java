package io.mpreg.engine.registry.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Belonging;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.cluster.spi.WithoutMajority;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.Renewal;
import io.mpreg.engine.registry.state.SeatRecord;
import io.mpreg.engine.time.Deadlines;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The check that this node is current.
 *
 * <pre>
 * a node is current while it
 * has a lease                   a timed one from the leader, or the unlimited one of one or two voters
 * has every member's catalog
 * has imported                  its own provisional definitions, if there is a leader
 * misses no import              of another member, when it is new in the registry
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. The loop reviews it.
 */
public final class FreshnessCheck implements Standing {
    private static final Logger LOG = System.getLogger(FreshnessCheck.class.getName());
    private static final long RETRY_AFTER_MS = 1_000;
    private static final String KEY = "mpreg.cluster.without-majority";

    /** The time within which a node that has started or woken usually finds its cluster. */
    private static final long RETURN_MS = 30_000;

    private static final long BACK = Long.MIN_VALUE;

    private final RegistryContext context;
    private final LeaderFollower follower;
    private final Founding founding;
    private final long startedAt;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<BooleanSupplier> lapseUsers = new CopyOnWriteArrayList<>();
    private final WaitingRequests held;

    /** The view for which nothing but the lease can be missing. */
    private volatile List<Member> cleared = List.of();

    private volatile String obstacle = "it is starting";
    private volatile boolean unlimited;
    private volatile boolean alone;
    private volatile boolean everCurrent;
    private volatile long reviewedAt;

    /**
     * The time of its start or of the end of a pause; {@link #BACK} once it has had a lease since.
     */
    private volatile long returnedAt;

    // Used by the loop.
    private long settledIncarnation;
    private long currentAt;
    private boolean wasCurrent;
    private String warned = "";
    private String lasting = "";
    private long lastingSince;

    FreshnessCheck(RegistryContext context, LeaderFollower follower, Founding founding) {
        this.founding = founding;
        this.context = context;
        this.follower = follower;
        this.held = new WaitingRequests(context.workers);
        this.startedAt = context.now();
        this.currentAt = startedAt;
        this.reviewedAt = startedAt;
        this.returnedAt = startedAt;
        this.settledIncarnation = context.incarnation();
    }

    /** Returns whether the node is current in fact, whatever its policy lets it do. */
    @SuppressWarnings("ReferenceEquality") // Each view is a new list.
    public boolean missesNothing() {
        return cleared == context.cluster.members()
                && (unlimited || context.now() < follower.leaseEnd());
    }

    @Override
    public boolean isCurrent() {
        return missesNothing()
                || (alone && context.settings.withoutMajority() == WithoutMajority.SERVE);
    }

    @Override
    public Belonging belonging() {
        long now = context.now();
        if (now < follower.leaseEnd()
                || (alone && context.settings.withoutMajority() == WithoutMajority.SERVE)) {
            return Belonging.SURE;
        }
        long since = hasSlept(now) ? now : returnedAt;
        if (since == BACK ? unlimited : isOnlyVoter()) {
            return Belonging.SURE;
        }
        return since != BACK && now - since < RETURN_MS ? Belonging.RETURNING : Belonging.CUT_OFF;
    }

    private boolean isOnlyVoter() {
        return unlimited && context.copy.agreed().voters().size() == 1;
    }

    /* A pause changes nothing for a node that had no lease before it. */
    private boolean hasSlept(long now) {
        long last = reviewedAt;
        return now - last >= Renewal.LEASE_MS && last < follower.leaseEnd();
    }

    public boolean actsAlone() {
        return alone;
    }

    public boolean hasBeenCurrent() {
        return everCurrent;
    }

    public boolean isStarting() {
        return !everCurrent
                && context.now() - startedAt < context.settings.patience().toMillis() / 2;
    }

    public String obstacle() {
        String known = obstacle;
        return missesNothing()
                ? ""
                : known.isEmpty()
                        ? "it waits for a lease, or for the catalog of a new member"
                        : known;
    }

    /** Returns the refusal of a request that needs this node to be current. */
    MpregException refusal() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '"
                        + context.self()
                        + "' is not current, so it cannot tell which queues, bindings and durable names exist: "
                        + obstacle(),
                Map.of("node", context.self(), "uncertain", false, "retryAfterMs", RETRY_AFTER_MS));
    }

    @Override
    public CompletableFuture<Void> whenCurrent() {
        if (isCurrent()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> current =
                held.hold(Deadlines.after(context.now(), context.settings.patience()));
        if (context.isClosed()) {
            close();
        }
        context.wake();
        return current;
    }

    @Override
    public Set<String> nodes() {
        Set<String> nodes = new TreeSet<>(context.copy.agreed().nodes().keySet());
        context.cluster.members().forEach(member -> nodes.add(member.node()));
        return nodes;
    }

    @Override
    public Map<String, ReleaseLevel> releases() {
        return context.copy.agreed().nodes().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, node -> node.getValue().release()));
    }

    @Override
    public Set<String> voters() {
        return new TreeSet<>(context.copy.agreed().voters());
    }

    /* Without a lease the copy may name voters that the others have replaced since. */
    @Override
    public Quorum quorum() {
        SeatRecord seat = SeatRecord.of(context.copy.agreed());
        boolean casts =
                context.cluster.witness().casts(seat.token())
                        && context.now() < follower.leaseEnd();
        return new Quorum(voters(), seat.token(), seat.outgrown(), casts, context.self());
    }

    @Override
    public Set<String> expected() {
        Set<String> nodes = nodes();
        nodes.removeIf(node -> hasStopped(node) && !context.departures.isRecent(node));
        return nodes;
    }

    @Override
    public Set<String> away() {
        Set<String> nodes = new TreeSet<>(context.copy.agreed().nodes().keySet());
        context.cluster.members().forEach(member -> nodes.remove(member.node()));
        return nodes;
    }

    @Override
    public Set<String> missing() {
        Map<String, NodeRecord> known = context.copy.agreed().nodes();
        Set<String> nodes = away();
        nodes.removeIf(node -> known.getOrDefault(node, NodeRecord.NONE).stopping());
        return nodes;
    }

    public void onCurrent(Runnable listener) {
        listeners.add(listener);
    }

    public void keepLapseWhile(BooleanSupplier needed) {
        lapseUsers.add(needed);
    }

    void review(Neighbours neighbours) {
        long now = context.now();
        if (now < follower.leaseEnd()) {
            returnedAt = BACK;
        } else if (hasSlept(now)) {
            returnedAt = now;
        }
        reviewedAt = now;
        // A node with an old copy may think its lease unlimited, so it first looks for the others.
        unlimited =
                context.copy.agreed().node(context.self()).lease() == NodeRecord.Lease.UNLIMITED
                        && (everCurrent
                                || (!isStarting()
                                        && follower.chosen().isEmpty()
                                        && !refusesVoter()));
        String found = obstacle(neighbours, now);
        obstacle = found;
        cleared = found.isEmpty() ? neighbours.view() : List.of();
        if (found.isEmpty()) {
            everCurrent = true;
            currentAt = now;
            settledIncarnation = context.lineage().orElseThrow().incarnation();
        }
        alone =
                follower.chosen().isEmpty()
                        && !context.isSeated()
                        && servesWithoutMajority(found.isEmpty())
                        && (found.isEmpty()
                                ? unlimited && !awayVoters().isEmpty()
                                : now - currentAt >= context.settings.patience().toMillis());
        keepLapse(neighbours, now);
        report(found, now);
        boolean current = isCurrent();
        if (current && !wasCurrent) {
            listeners.forEach(Runnable::run);
        }
        wasCurrent = current;
        if (current) {
            held.release();
        } else {
            held.expire(now, this::refusal);
        }
    }

    /* The other node of a pair then serves alone, and this one must not begin to do the same. */
    private boolean refusesVoter() {
        return awayVoters().stream().anyMatch(context.cluster.refusedNodes()::containsKey);
    }

    public long refused() {
        return held.refused();
    }

    private String obstacle(Neighbours neighbours, long now) {
        Lineage mine = context.lineage().orElse(null);
        Optional<Member> leader = follower.chosen();
        if (mine == null || !(unlimited || now < follower.leaseEnd())) {
            return leader.map(
                            member ->
                                    "it waits for the registry's leader, node '"
                                            + member.node()
                                            + "'")
                    .orElseGet(() -> withoutLeader(neighbours));
        }
        if (!neighbours.unheard().isEmpty()) {
            return "it waits for the catalogs of the nodes " + neighbours.unheard();
        }
        if (!everCurrent && !context.groups.age().isJudged()) {
            return "it waits until the members have checked the age of its data folder";
        }
        if (!everCurrent
                && context.copy.agreed().voters().size() == 1
                && isStarting()
                && !context.cluster.discovery().settled()) {
            return "it is looking for other nodes";
        }
        if (leader.isPresent() && context.copy.provisional() > 0) {
            return "it imports " + context.copy.provisional() + " definitions into the registry";
        }
        List<String> importing =
                mine.incarnation() == settledIncarnation
                        ? List.of()
                        : neighbours.importingInto(mine);
        return importing.isEmpty()
                ? ""
                : "it waits until the nodes " + importing + " have imported their definitions";
    }

    private String withoutLeader(Neighbours neighbours) {
        Discovery found = context.cluster.discovery();
        if (found.idTaken()) {
            return "another node has its id; give each its own mpreg.node.id";
        }
        Optional<String> refusal = context.cluster.refusedNodes().values().stream().findFirst();
        if (refusal.isPresent()) {
            return "it finds no leader of the registry, and " + refusal.get();
        }
        List<String> away = awayVoters();
        if (!away.isEmpty()) {
            return "the registry has no leader, and waits for its voters "
                    + away
                    + ". Start them; if they are gone for good, run 'mpreg cluster recover'. "
                    + (context.isSeated()
                            ? whyNoTakeover()
                            : "With " + KEY + "=serve a node goes on without them");
        }
        Optional<Member> informed =
                neighbours.bestCopy().filter(any -> context.lineage().isEmpty());
        if (informed.isPresent()) {
            return "it waits until the registry has a leader. Start the voters that node '"
                    + informed.get().node()
                    + "' misses; if they are gone for good, run 'mpreg cluster recover'";
        }
        if (!neighbours.lineages().isEmpty()) {
            if (context.isSeated() && !founding.hasMajority()) {
                return "a node of the pair has lost its registry; if the other does not take over, run 'mpreg cluster recover'. "
                        + whyNoTakeover();
            }
            return founding.hasMajority() || away().isEmpty()
                    ? "it waits until the registry has a leader"
                    : "most voters have lost their registry, and the nodes "
                            + away()
                            + " may have a later one. Start them; if they are gone for good, run 'mpreg cluster recover'";
        }
        if (founding.hasLostRegistry()) {
            return "it has set its damaged registry aside, and no member has another. Start the other nodes; if there are none, 'mpreg cluster recover' founds a new one, without the counters, schedules, policies and rules";
        }
        return "it has no registry yet, and waits for "
                + (found.missing().isEmpty() ? "the other members" : found.missing())
                + (found.olderRelease() ? ". Upgrade all nodes" : ". Start the other nodes")
                + ". Only if they will never start, 'mpreg cluster recover' founds a registry without them, and with "
                + KEY
                + "=serve a node goes on without one";
    }

    private String whyNoTakeover() {
        return context.cluster
                .witness()
                .status()
                .of(context.self())
                .map(
                        own ->
                                own.canTakeOver()
                                        ? "This node is taking over"
                                        : "It cannot take over: " + own.reason())
                .orElse("Without mpreg.cluster.witness this node cannot take over");
    }

    private List<String> awayVoters() {
        return context.copy.agreed().voters().stream()
                .filter(node -> context.cluster.member(node).isEmpty())
                .toList();
    }

    private boolean servesWithoutMajority(boolean current) {
        Collection<NodeRecord> nodes = context.copy.agreed().nodes().values();
        return switch (context.settings.withoutMajority()) {
            case SERVE -> true;
            case REFUSE -> false;
            case AUTO ->
                    current
                            ? nodes.stream().filter(node -> !node.stopping()).count() <= 2
                            : isPair(Math.max(nodes.size(), context.cluster.members().size()));
        };
    }

    private boolean isPair(int known) {
        Discovery found = context.cluster.discovery();
        return Math.max(known, found.expected()) == 2
                && !found.idTaken()
                && !found.olderRelease()
                && context.cluster.refusedNodes().isEmpty();
    }

    /* Even with an unlimited lease, a node may miss the provisional changes of the other. */
    private void keepLapse(Neighbours neighbours, long now) {
        long leaseEnd = Math.max(startedAt, follower.leaseEnd());
        if (context.copy.lapsedAt() == 0) {
            if (now >= leaseEnd && follower.stage() != LeaderFollower.Stage.CLOSING) {
                context.copy.lapsedAt(context.millis() - (now - leaseEnd));
            }
        } else if (now < leaseEnd
                && wasCurrent
                && missesNothing()
                && neighbours.importingInto(context.lineage().orElseThrow()).isEmpty()
                && lapseUsers.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
            context.copy.lapsedAt(0);
        }
    }

    private void report(String found, long now) {
        if (!found.equals(lasting)) {
            lasting = found;
            lastingSince = now;
        }
        if (found.isEmpty() && !warned.isEmpty()) {
            warned = "";
            LOG.log(Logger.Level.INFO, "node {0} is current", context.self());
        } else if (!found.isEmpty()
                && !found.equals(warned)
                && now - lastingSince >= Renewal.LEASE_MS
                && follower.stage() == LeaderFollower.Stage.RUNNING) {
            warned = found;
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1503: node {0} is not current: {1}",
                    context.self(),
                    found);
        }
    }

    /** Fails the waiting requests. */
    void close() {
        held.abort(RegistryContext::stopping);
    }
}
