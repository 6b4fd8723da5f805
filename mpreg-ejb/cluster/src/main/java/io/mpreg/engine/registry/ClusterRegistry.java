package io.mpreg.engine.registry;

import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.consensus.StoreHealing;
import io.mpreg.engine.consensus.VotingGroups;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.registry.local.LocalRegistry;
import io.mpreg.engine.registry.local.RegistryDisk;
import io.mpreg.engine.registry.member.FreshnessCheck;
import io.mpreg.engine.registry.member.RegistryContext;
import io.mpreg.engine.registry.member.RegistryMember;
import io.mpreg.engine.registry.member.RegistryRepair;
import io.mpreg.engine.registry.member.Retirement;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.IdReview;
import io.mpreg.engine.registry.spi.PairNode;
import io.mpreg.engine.registry.spi.RegistrySettings;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.LevelRecord;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.engine.registry.state.SeatRecord;
import io.mpreg.engine.registry.voter.Departures;
import io.mpreg.engine.registry.voter.LeaderServices;
import io.mpreg.engine.registry.voter.RegistryLeader;
import io.mpreg.engine.registry.voter.RegistryMachine;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.form.Nothing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The registry of a cluster, on one of its nodes. Up to five voters agree on each change by Raft.
 * Every node follows their leader with a copy on its own disk, and holds a lease that says that the
 * copy misses nothing.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #leave} and {@link #close} block for a bounded time.
 */
public final class ClusterRegistry implements SharedRegistry, AutoCloseable {
    private static final DefinitionKind NODES = DefinitionKind.of(NodeRecord.KIND);

    private final Cluster cluster;
    private final RegistryDisk disk;
    private volatile long queuesAtOpen = -1;
    private final LocalRegistry copy;
    private final RegistryContext context;
    private final RegistryMember member;
    private final FreshnessCheck currency;
    private final Departures departures;
    private final Retirement retirement;
    private final RegistryRepair repair;
    private final LeaderServices services = new LeaderServices(this::isCurrentIn);

    /**
     * Reads the node's copy, and becomes the source of the cluster's standing.
     *
     * @param journal closed with the registry
     * @throws MpregException if the journal is that of another node or cluster
     */
    public ClusterRegistry(
            RegistrySettings settings,
            NodeInfo node,
            Cluster cluster,
            Platform platform,
            UlidSource ulids,
            ReplicaDisk journal,
            MemoryBudget budget) {
        MemoryAccount memory = budget.account("registry");
        this.cluster = cluster;
        this.disk = new RegistryDisk(journal);
        try {
            copy =
                    StoreHealing.open(
                            disk, () -> new LocalRegistry(node, Optional.of(disk), true, memory));
        } catch (RuntimeException e) {
            disk.close();
            throw e;
        }
        departures = new Departures(cluster, platform.clock());
        VotingGroups groups =
                new VotingGroups(
                        cluster,
                        platform,
                        memory,
                        disk,
                        () ->
                                new RegistryMachine(
                                        cluster,
                                        platform,
                                        () -> Definition.idOf(ulids.next()),
                                        memory,
                                        departures,
                                        services));
        member =
                new RegistryMember(
                        step ->
                                new RegistryContext(
                                        cluster,
                                        platform,
                                        ulids,
                                        settings,
                                        copy,
                                        groups,
                                        departures,
                                        step));
        context = member.context();
        currency = member.currency();
        retirement = new Retirement(member);
        repair = new RegistryRepair(member);
        cluster.standing(currency);
        storedLevel().ifPresent(cluster.releaseGate()::restore);
        copy.watch(LevelRecord.KIND, key -> storedLevel().ifPresent(cluster.releaseGate()::raise));
        nameSeat();
        copy.watch(SeatRecord.KIND, key -> nameSeat());
        answerAsLeader();
    }

    private void nameSeat() {
        cluster.witness().seat(currency.quorum().seat());
    }

    private Optional<ReleaseLevel> storedLevel() {
        return copy.find(LevelRecord.KEY).map(LevelRecord::read);
    }

    private void answerAsLeader() {
        Questions questions = cluster.questions();
        questions.answerLater(
                RegistryQuestions.RENEW, (from, renewal) -> leader().renew(from, renewal));
        questions.answerLater(
                RegistryQuestions.PROPOSE,
                (from, change) -> leader().propose(change.incarnation(), change.proposal()));
        questions.answerLater(
                RegistryQuestions.RETIRE,
                (from, nothing) -> CompletableFuture.completedFuture(leader().canSpare(from)));
        questions.answer(RegistryQuestions.NODES, Runnable::run, nothing -> leader().leased());
    }

    private RegistryLeader leader() {
        return services.leader().orElseThrow(() -> RegistryLeader.notLeader(cluster.self()));
    }

    /**
     * Starts to take part, after the systems have declared their kinds and introduced their
     * definitions, and before the cluster starts.
     */
    public void start() {
        member.start(disk.hasSetAside());
    }

    @Override
    public boolean hasOldFolder() {
        return context.groups.age().wasOutdated()
                && context.groups.age().knownSequence() > queuesAtOpen;
    }

    @Override
    public void onOldFolder(Runnable listener) {
        context.groups
                .age()
                .onVerdict(
                        () -> {
                            if (hasOldFolder()) {
                                listener.run();
                            }
                        });
    }

    @Override
    public void awaitOnOldFolder(BooleanSupplier condition) {
        context.groups.age().stayOutdatedUntil(() -> !hasOldFolder() || condition.getAsBoolean());
    }

    /** Returns the troubles of this node's journal. */
    public StoreCondition condition() {
        return context.groups.condition();
    }

    /**
     * Lets the cluster notice an old copy of the queues' journal by its sequence. Without that,
     * they count as old whenever the registry is.
     */
    public void stampAlso(LongSupplier sequence, long atOpen) {
        disk.countAlso(sequence);
        queuesAtOpen = atOpen;
    }

    @Override
    public void watch(DefinitionKind kind, Consumer<String> listener) {
        copy.watch(kind, listener);
    }

    @Override
    public Optional<Definition> find(DefinitionKind kind, String key) {
        return copy.find(new DefinitionKey(kind.name(), key));
    }

    @Override
    public boolean isDeleted(long id) {
        // With the deletion, the caller sees the definitions of the same change.
        return copy.isDeleted(id) && copy.isDeletedAfterChange(id);
    }

    @Override
    public CompletableFuture<Update> update(DefinitionKind kind, String key, Edit edit) {
        return member.change(new DefinitionKey(kind.name(), key), edit, true);
    }

    @Override
    public CompletableFuture<Update> maintain(DefinitionKind kind, String key, Edit edit) {
        return member.change(new DefinitionKey(kind.name(), key), edit, false);
    }

    @Override
    public void introduce(DefinitionKind kind, Map<String, Definition> found) {
        copy.introduce(kind, found);
        context.wake();
    }

    @Override
    public boolean isFresh() {
        return copy.agreed().lineage().isEmpty();
    }

    @Override
    public <T> T await(CompletableFuture<T> change) {
        cluster.await(change.handle((value, failure) -> true));
        if (!change.isDone()) {
            throw RegistryContext.stopping();
        }
        return Futures.join(change);
    }

    @Override
    public void whileLeading(Function<Tenure, Runnable> service) {
        services.add(service);
    }

    private boolean isCurrentIn(long incarnation) {
        return currency.missesNothing()
                && copy.provisional() == 0
                && copy.agreed()
                        .lineage()
                        .filter(mine -> mine.incarnation() == incarnation)
                        .isPresent();
    }

    @Override
    public Optional<Member> decider() {
        return currency.missesNothing() && copy.provisional() == 0
                ? member.leader()
                : Optional.empty();
    }

    @Override
    public String whyUndecided() {
        Set<String> away = currency.away();
        String obstacle = currency.obstacle();
        return member.leader().isEmpty() && !away.isEmpty()
                ? "the registry has no leader. Start the nodes "
                        + away
                        + "; if they are gone for good, run 'mpreg cluster recover'"
                : obstacle.isEmpty()
                        ? "the registry elects a leader; try again"
                        : "node '" + cluster.self().node() + "' is not current: " + obstacle;
    }

    @Override
    public boolean isStarting() {
        return currency.isStarting();
    }

    @Override
    public boolean isWritable() {
        return member.leader().isPresent() && currency.missesNothing();
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return member.barrier();
    }

    /** Returns the number of requests that were refused because this node was not current. */
    public long refused() {
        return currency.refused();
    }

    @Override
    public boolean othersImport() {
        return member.othersImport();
    }

    @Override
    public boolean actsAlone() {
        return currency.actsAlone();
    }

    @Override
    public String obstacle() {
        return currency.obstacle();
    }

    @Override
    public OptionalLong lapsedAt() {
        long millis = copy.lapsedAt();
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    @Override
    public void keepLapseWhile(BooleanSupplier needed) {
        currency.keepLapseWhile(needed);
    }

    @Override
    public void expectAllNodes() {
        member.expectAllNodes();
    }

    @Override
    public void onCurrent(Runnable listener) {
        currency.onCurrent(listener);
    }

    @Override
    public boolean isReady() {
        return currency.hasBeenCurrent() || currency.actsAlone();
    }

    @Override
    public boolean hasBeenCurrent() {
        return currency.hasBeenCurrent();
    }

    /** Returns the registry as this node knows it by itself. */
    public RegistryStatus status() {
        return status(Optional.empty());
    }

    /** Returns the registry with what its leader knows of the nodes, if it answers. */
    public CompletableFuture<RegistryStatus> survey() {
        Member leader = member.leader().orElse(null);
        return leader == null
                ? CompletableFuture.completedFuture(status())
                : context.ask(leader, RegistryQuestions.NODES, Nothing.VALUE)
                        .thenApply(Optional::of)
                        .exceptionally(silent -> Optional.empty())
                        .thenApply(this::status);
    }

    private RegistryStatus status(Optional<Map<String, Long>> leased) {
        Definitions agreed = copy.agreed();
        boolean current = currency.missesNothing();
        List<RegistryStatus.Node> nodes = new ArrayList<>();
        for (String node : currency.nodes()) {
            NodeRecord record = agreed.node(node);
            Optional<Member> present = cluster.member(node);
            boolean self = node.equals(cluster.self().node());
            boolean holds = self ? current : leased.map(all -> all.containsKey(node)).orElse(false);
            RegistryStatus.State state;
            if (present.isEmpty()) {
                state =
                        record.stopping()
                                ? RegistryStatus.State.STOPPED
                                : RegistryStatus.State.AWAY;
            } else if (record.stops(present.get())) {
                state = RegistryStatus.State.STOPPING;
            } else {
                state = holds ? RegistryStatus.State.CURRENT : RegistryStatus.State.BEHIND;
            }
            nodes.add(
                    new RegistryStatus.Node(
                            node,
                            state,
                            self
                                    ? agreed.index()
                                    : leased.map(all -> all.getOrDefault(node, 0L)).orElse(0L)));
        }
        return new RegistryStatus(
                agreed.lineage().map(Lineage::label).orElse(""),
                member.leader().map(Member::node),
                currency.quorum().names(),
                agreed.index(),
                current,
                copy.provisional(),
                currency.obstacle(),
                nodes,
                cluster.releaseGate().level().toString(),
                cluster.releaseGate().nodesBelow(ReleaseLevel.CURRENT),
                PairNode.of(nodes, currency.quorum(), cluster.witness().status()));
    }

    /** Returns the status of the journal, if it is open. */
    public Optional<JournalStatus> storage() {
        return disk.status();
    }

    /**
     * The plan of a recovery of the registry.
     *
     * @param source the node from whose copy it goes on
     * @param absent the nodes whose changes it misses until they return
     */
    public record Recovery(String source, List<String> absent) {}

    /** Returns the recovery that the registry needs; empty if it has a leader or can elect one. */
    public Optional<Recovery> neededRecovery() {
        return repair.source().map(best -> new Recovery(best.node(), repair.absent()));
    }

    /** Carries out the {@link #neededRecovery}, and blocks until this node is current. */
    public void recover() {
        await(repair.recover());
    }

    /** Removes a node that is gone for good, also from the voters. It blocks. */
    public void forget(String node) {
        await(repair.recoverWithout(node));
        await(IdReview.demand(this, node, cluster.clock().next()));
        await(maintain(NODES, node, present -> Optional.empty()));
    }

    /**
     * Returns whether a voter has just stopped in order, so that the next to stop would keep its
     * vote too.
     */
    public boolean expectsVoter() {
        return currency.voters().stream()
                .anyMatch(voter -> currency.hasStopped(voter) && departures.isRecent(voter));
    }

    /** Announces this node's stop, and waits until the voters can do without it. */
    public void leave() {
        cluster.witness().stopping(true);
        retirement.begin();
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        cluster.witness().stopping(false);
        retirement.undo();
    }

    @Override
    public void close() {
        try {
            retirement.finish();
        } finally {
            member.close();
            context.groups.close();
        }
    }
}
