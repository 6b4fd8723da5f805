package io.mpreg.engine.registry.voter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.LevelRecord;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.registry.state.Renewal;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry during one leadership of this node. It grants leases, each with all changes so far,
 * and answers a proposal once every node has its effects or has lost its lease.
 *
 * <p>A node's request for a lease waits here for the next change, so one request both fetches a
 * change and confirms the one before.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete under its lock, so their callbacks must change
 * threads or only send.
 */
public final class RegistryLeader {
    /** The limit of proposals that wait for the log or for the nodes; further ones are refused. */
    private static final int MAX_OPEN = 16_384;

    /** The size after which a log entry takes no further proposal. */
    private static final int ENTRY_BYTES = 256 << 10;

    private static final int ENTRY_OVERHEAD = 256;

    private static final Duration RECHECK = Duration.ofMillis(50);

    /** The time for which the commits of a tenure gather before the nodes' copies get them. */
    private static final Duration GATHERING = Duration.ofMillis(50);

    private final Cluster cluster;
    private final Platform platform;
    private final Leadership leadership;
    private final Definitions state;
    private final Leases leases;
    private final NodeKeeper keeper;
    private final RecentChanges recent;
    private final long firstIndex;

    /** The index of the first answer to each node. */
    private final Map<String, Long> firstAnswers = new TreeMap<>();

    private final Map<String, Asked> asked = new TreeMap<>();
    private final ArrayDeque<Open> unlogged = new ArrayDeque<>();
    private final ArrayDeque<Open> logged = new ArrayDeque<>();
    private final ArrayDeque<Applied> unbound = new ArrayDeque<>();

    /** The commits of tenures, which wait only for the nodes with a binding lease. */
    private final ArrayDeque<Applied> unstored = new ArrayDeque<>();

    /** The change of the nodes' records that is under way. */
    private Proposal upkeep = Proposal.BARRIER;

    /** The index that every node is to get at once. */
    private long announced;

    private boolean gathers;
    private boolean rechecks;
    private volatile boolean sealed;

    /** A request for a lease, which waits for a change until a time. */
    private record Asked(Renewal renewal, long until, CompletableFuture<Delta> reply) {}

    /**
     * A proposal on its way into the log.
     *
     * @param binds false for the commit of a tenure
     */
    private record Open(
            Proposal proposal,
            int size,
            boolean binds,
            CompletableFuture<Proposal.Outcome> reply) {}

    private record Applied(
            long at, Proposal.Outcome outcome, CompletableFuture<Proposal.Outcome> reply) {}

    RegistryLeader(
            Cluster cluster,
            Platform platform,
            LongSupplier ids,
            Departures departures,
            Leadership leadership,
            Definitions state) {
        this.cluster = cluster;
        this.platform = platform;
        this.leadership = leadership;
        this.state = state;
        this.leases = new Leases(now());
        this.keeper = new NodeKeeper(cluster, state, leases, departures, ids, leadership.nodes());
        this.recent = new RecentChanges(state.index());
        this.announced = state.index();
        this.firstIndex = state.index();
    }

    /** Returns the incarnation of the registry that this node leads. */
    private long incarnation() {
        return state.lineage().orElseThrow().incarnation();
    }

    /** Answers a request for a lease with the changes that the node lacks. */
    public synchronized CompletableFuture<Delta> renew(Member from, Renewal renewal) {
        checkLeading();
        checkRelease(from);
        long now = now();
        boolean follows =
                renewal.incarnation() == incarnation() && renewal.index() <= state.index();
        Optional<Leases.Holder> before = leases.of(from.node());
        leases.requested(from, renewal, follows, now);
        Duration patience = Duration.ofMillis(renewal.patient() ? renewal.leaseMs() / 4 : 0);
        Asked request = new Asked(renewal, now + patience.toMillis(), new CompletableFuture<>());
        Optional.ofNullable(asked.put(from.node(), request))
                .ifPresent(earlier -> earlier.reply.completeExceptionally(deposed()));
        if (before.filter(
                                one ->
                                        one.member().equals(from)
                                                && one.follows() == follows
                                                && one.renewal().stopping() == renewal.stopping())
                        .isEmpty()
                || state.node(from.node()).lease() != NodeRecord.Lease.TIMED) {
            keepNodes();
            leadership.review();
        }
        answer(from.node());
        if (!request.reply.isDone()) {
            Timers.Timer timer =
                    platform.timers().schedule(patience.plusMillis(1), () -> answer(from.node()));
            request.reply.whenComplete((sent, failure) -> timer.cancel());
        }
        answerBound();
        return request.reply;
    }

    /* An old node may have got its links just before a raise. It gets no record and no lease, and then loses the links. */
    private void checkRelease(Member member) {
        Definition level =
                upkeep.writes().getOrDefault(LevelRecord.KEY, state.find(LevelRecord.KEY));
        if (level != null && cluster.release(member).isBelow(LevelRecord.read(level))) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '"
                            + member.node()
                            + "' is below the release level "
                            + LevelRecord.read(level)
                            + "; upgrade it");
        }
    }

    /* The next leader must know of every lease, so the node's record comes first. */
    private synchronized void answer(String node) {
        Asked request = asked.get(node);
        if (request == null) {
            return;
        }
        Renewal renewal = request.renewal;
        Definition recording = upkeep.writes().get(NodeRecord.key(node));
        boolean recorded =
                state.node(node).lease() != NodeRecord.Lease.NONE
                        && recording == null
                        && upkeep.deleted().isEmpty();
        if (!leadership.hasLease()) {
            asked.remove(node);
            request.reply.completeExceptionally(deposed());
        } else if (recorded
                && (renewal.incarnation() != incarnation()
                        || lacksChanges(node, renewal.index())
                        || now() >= request.until)) {
            asked.remove(node);
            Delta delta =
                    recent.between(isKnownCopy(node, renewal) ? renewal.index() : -1, state.index())
                            .orElseGet(state::whole);
            firstAnswers.putIfAbsent(node, state.index());
            request.reply.complete(delta);
        }
    }

    /* A node with an index of this term that it has not got here has other changes, which a restore has undone. */
    private boolean isKnownCopy(String node, Renewal renewal) {
        return renewal.incarnation() == incarnation()
                && (renewal.index() <= firstIndex
                        || renewal.index() >= firstAnswers.getOrDefault(node, Long.MAX_VALUE));
    }

    private boolean lacksChanges(String node, long index) {
        return index != state.index()
                && (index < announced
                        || index > state.index()
                        || state.node(node).lease().isBinding());
    }

    /** Gives all changes so far to the nodes. */
    private synchronized void announce() {
        announced = state.index();
        List.copyOf(asked.keySet()).forEach(this::answer);
    }

    private synchronized void announceGathered() {
        gathers = false;
        announce();
    }

    /** Logs a proposal for an incarnation of the registry. */
    public synchronized CompletableFuture<Proposal.Outcome> propose(
            long incarnation, Proposal proposal) {
        checkLeading();
        if (incarnation != incarnation()) {
            throw deposed();
        }
        return log(proposal, true);
    }

    /** Logs the writes of a tenure, and answers without waiting for every node. */
    synchronized CompletableFuture<Proposal.Outcome> commit(Proposal proposal) {
        checkLeading();
        return log(proposal, false);
    }

    private CompletableFuture<Proposal.Outcome> log(Proposal proposal, boolean binds) {
        ArrayDeque<Applied> next = binds ? unbound : unstored;
        int size = proposal.size();
        if (size > maxProposalBytes()) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "a definition has "
                            + size
                            + " bytes, and the registry takes "
                            + maxProposalBytes()
                            + "; use fewer or shorter patterns");
        }
        if (unlogged.size() + logged.size() + next.size() >= MAX_OPEN) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, MAX_OPEN + " changes wait for the registry; try again");
        }
        state.nodes().keySet().forEach(node -> checkPresent(node, proposal));
        CompletableFuture<Proposal.Outcome> reply = new CompletableFuture<>();
        if (proposal.isEmpty()) {
            next.add(new Applied(now(), new Proposal.Outcome(state.index(), List.of()), reply));
            announce();
            answerBound();
        } else {
            unlogged.add(new Open(proposal, size, binds, reply));
            leadership.wake();
        }
        return reply;
    }

    /* A node with a binding lease must store every change, unless the change forgets the node. */
    private void checkPresent(String node, Proposal proposal) {
        if (state.node(node).lease().isBinding()
                && cluster.member(node).isEmpty()
                && !proposal.deleted()
                        .contains(Objects.requireNonNull(state.find(NodeRecord.key(node))).id())) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "no definition can change without node '"
                            + node
                            + "'; start it, or run 'mpreg node forget "
                            + node
                            + "' if it is gone for good");
        }
    }

    /* A large proposal is alone in its log entry. */
    private int maxProposalBytes() {
        return leadership.maxBytes() - ENTRY_OVERHEAD;
    }

    /** Returns whether the voters can do without a member that is stopping. */
    public synchronized boolean canSpare(Member member) {
        leadership.review();
        return upkeep.isEmpty() && keeper.canSpare(member);
    }

    /** Returns the index that each node with a lease has. */
    public synchronized Map<String, Long> leased() {
        Map<String, Long> indexes = new TreeMap<>();
        leases.nodes().stream()
                .filter(node -> !leases.hasRunOut(node, now()))
                .forEach(
                        node ->
                                leases.of(node)
                                        .filter(Leases.Holder::follows)
                                        .ifPresent(
                                                one -> indexes.put(node, one.renewal().index())));
        return indexes;
    }

    synchronized Optional<ElasticMachine.VoterPlan> plan(List<String> voters) {
        keeper.voters(voters);
        keepNodes();
        return keeper.plan();
    }

    private void keepNodes() {
        if (upkeep.isEmpty() && !sealed) {
            upkeep = keeper.due(now());
            if (!upkeep.isEmpty()) {
                unlogged.addFirst(new Open(upkeep, upkeep.size(), true, new CompletableFuture<>()));
                leadership.wake();
            }
        }
    }

    synchronized @Nullable EntryContent nextEntry() {
        List<Proposal> batch = new ArrayList<>();
        for (long room = Math.min(ENTRY_BYTES, leadership.maxBytes() / 4);
                !unlogged.isEmpty() && (batch.isEmpty() || unlogged.element().size <= room); ) {
            Open next = unlogged.remove();
            logged.add(next);
            batch.add(next.proposal);
            room -= next.size;
        }
        return batch.isEmpty()
                ? null
                : new EntryContent(
                        EntryContent.Kind.COMMANDS,
                        BinaryWriter.record(out -> out.list(batch, Proposal::write)),
                        List.of());
    }

    private void execute(long index, Proposal proposal) {
        List<DefinitionKey> refused = new ArrayList<>();
        Delta delta = state.execute(index, proposal, refused::add);
        if (!delta.isEmpty()) {
            recent.add(delta);
        }
        Open open = logged.remove();
        announced = open.binds ? state.index() : announced;
        if (open.proposal.equals(upkeep) && !upkeep.isEmpty()) {
            upkeep = Proposal.BARRIER;
            leadership.review();
        } else {
            (open.binds ? unbound : unstored)
                    .add(
                            new Applied(
                                    now(),
                                    new Proposal.Outcome(state.index(), refused),
                                    open.reply));
        }
    }

    /** Carries out the oldest proposals in the log, which are committed, and tells the nodes. */
    synchronized void apply(long index, List<Proposal> proposals) {
        proposals.forEach(proposal -> execute(index, proposal));
        if (announced < state.index() && !gathers) {
            gathers = true;
            platform.timers().schedule(GATHERING, this::announceGathered);
        }
        List.copyOf(asked.keySet()).forEach(this::answer);
        answerBound();
    }

    private void answerBound() {
        while (!unstored.isEmpty()
                && leases.isStored(unstored.element().outcome.index(), state.nodes())) {
            Applied done = unstored.remove();
            done.reply.complete(done.outcome);
        }
        while (!unbound.isEmpty()
                && leases.binds(
                        unbound.element().outcome.index(),
                        unbound.element().at,
                        state.nodes(),
                        now())) {
            Applied done = unbound.remove();
            done.reply.complete(done.outcome);
        }
        if (!(unbound.isEmpty() && unstored.isEmpty()) && !rechecks) {
            rechecks = true;
            platform.timers().schedule(RECHECK, this::recheck);
        }
    }

    private synchronized void recheck() {
        rechecks = false;
        answerBound();
    }

    /** Takes no more proposals, and returns whether all are applied. */
    synchronized boolean seal() {
        sealed = true;
        return unlogged.isEmpty() && logged.isEmpty();
    }

    synchronized void end() {
        sealed = true;
        Stream.of(
                        asked.values().stream().map(Asked::reply),
                        unlogged.stream().map(Open::reply),
                        logged.stream().map(Open::reply),
                        unbound.stream().map(Applied::reply),
                        unstored.stream().map(Applied::reply))
                .flatMap(replies -> replies)
                .forEach(reply -> reply.completeExceptionally(deposed()));
        Stream.of(asked.values(), unlogged, logged, unbound, unstored).forEach(Collection::clear);
    }

    boolean isLeading() {
        return !sealed && leadership.hasLease();
    }

    private void checkLeading() {
        if (!isLeading()) {
            throw deposed();
        }
    }

    private MpregException deposed() {
        return notLeader(cluster.self());
    }

    public static MpregException notLeader(Member self) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "node '" + self.node() + "' does not lead the registry now");
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(platform.clock().nanos());
    }
}
