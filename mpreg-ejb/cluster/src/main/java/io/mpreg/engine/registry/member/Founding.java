package io.mpreg.engine.registry.member;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.LevelRecord;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.SeatRecord;
import io.mpreg.engine.registry.voter.RegistryMachine;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The beginning of a registry, and its continuation when the voters have no majority.
 *
 * <pre>
 * no member has a registry, and one has found enough nodes      the first member founds one
 * all nodes are here, but most voters have lost their logs      the best copy continues it
 * </pre>
 *
 * <p>Anything else is for an operator to decide, because any absent node may have become a voter,
 * and may be serving. So is the recovery of a pair with a seat, whose lost log may have had changes
 * that one node has confirmed alone.
 *
 * <p><b>Threads.</b> Used by the loop.
 */
final class Founding {
    private static final Logger LOG = System.getLogger(Founding.class.getName());

    /** The time in which all members announce their logs. */
    private static final long SETTLE_MS = 3_000;

    private final RegistryContext context;
    private final Set<String> discarding = new HashSet<>();
    private CompletableFuture<?> creation = CompletableFuture.completedFuture(true);
    private List<Member> view = List.of();
    private long leaderlessSince;
    private boolean bringsData;
    private boolean lostRegistry;

    Founding(RegistryContext context) {
        this.context = context;
    }

    /**
     * Notes what the node's stores have introduced. Its former cluster may have left more on any
     * node.
     */
    void start(boolean setAside) {
        lostRegistry = setAside;
        bringsData |= context.lineage().isEmpty() && context.copy.provisional() > 0;
    }

    void expectAllNodes() {
        bringsData = true;
    }

    /**
     * Returns whether this node knows that its cluster has had a registry, of which it has no copy.
     */
    boolean hasLostRegistry() {
        return lostRegistry;
    }

    /** Returns whether this node lets no registry be founded, although most nodes may be here. */
    boolean objects(Discovery found) {
        return lostRegistry
                || !context.cluster.refusedNodes().isEmpty()
                || ((bringsData || found.olderRelease()) && !found.missing().isEmpty());
    }

    boolean mayFound(Discovery found) {
        return found.settled() && found.sufficient() && !found.idTaken() && !objects(found);
    }

    /** Returns whether most voters of this node's registry are members and have their logs. */
    boolean hasMajority() {
        GroupDirectory directory = context.groups.directory();
        List<String> present = new ArrayList<>();
        context.lineage()
                .map(Lineage::group)
                .filter(group -> !directory.isOrphaned(group))
                .ifPresent(
                        group -> directory.holders(group).forEach(one -> present.add(one.node())));
        if (present.stream().anyMatch(directory::canTakeOver)) {
            present.add(Quorum.SEAT);
        }
        return context.cluster.standing().quorum().isMajority(present);
    }

    /**
     * Returns the index of the last change that this node has, in its copy or in its log as a
     * voter.
     */
    long lastIndex() {
        return Math.max(
                context.copy.agreed().index(),
                context.lineage().map(mine -> context.groups.lastIndex(mine.group())).orElse(0L));
    }

    /** Returns the nodes that are not members, and that may have changes which no member has. */
    List<String> absent() {
        return context.copy.agreed().nodes().entrySet().stream()
                .filter(
                        node ->
                                context.cluster.member(node.getKey()).isEmpty()
                                        && (node.getValue().voter()
                                                || (node.getValue().lease() != NodeRecord.Lease.NONE
                                                        && !node.getValue().stopping())))
                .map(Map.Entry::getKey)
                .toList();
    }

    void step(Neighbours neighbours) {
        discardOthers();
        boolean led =
                neighbours.lineages().stream()
                        .anyMatch(
                                one -> context.groups.directory().leader(one.group()).isPresent());
        if (led
                || !neighbours.view().equals(view)
                || !neighbours.unheard().isEmpty()
                || !creation.isDone()) {
            view = neighbours.view();
            leaderlessSince = context.now();
        }
        if (led || !neighbours.unheard().isEmpty() || !creation.isDone()) {
            return;
        }
        if (neighbours.lineages().isEmpty()) {
            Collection<MemberReport> all = neighbours.heard().values();
            if (view.get(0).equals(context.cluster.self())
                    && all.stream().anyMatch(MemberReport::mayFound)
                    && all.stream().noneMatch(MemberReport::objects)) {
                recover();
            }
        } else if (neighbours.bestCopy().equals(Optional.of(context.cluster.self()))
                && context.now() - leaderlessSince >= SETTLE_MS
                && context.cluster.standing().away().isEmpty()
                && !context.isSeated()
                && !hasMajority()) {
            recover();
        }
    }

    /** Counts the time without a leader from now. */
    void restartPatience() {
        leaderlessSince = context.now();
    }

    private void discardOthers() {
        List<String> hosted = context.groups.hosted();
        discarding.retainAll(hosted);
        for (String group : hosted) {
            if (!context.isOwnGroup(group) && discarding.add(group)) {
                context.groups.discard(group);
            }
        }
    }

    /**
     * Continues the registry from this node's copy, or founds one if it has none, with this node as
     * the only voter.
     */
    CompletableFuture<?> recover() {
        Lineage mine = context.lineage().orElse(null);
        if (mine == null) {
            long id = context.nextId();
            LOG.log(Logger.Level.INFO, "this node founds the registry of its cluster");
            return begin(new Lineage(id, context.millis(), 0, id, 0, 0), context.copy.agreed());
        }
        withLog(mine, logged -> continueFrom(mine, logged));
        return creation;
    }

    /* The last grants and increments are in the voters' logs before they are in any copy. */
    private void withLog(Lineage mine, Function<Optional<Delta>, CompletableFuture<?>> action) {
        creation =
                context.groups
                        .replay(mine.group())
                        .thenComposeAsync(
                                image -> action.apply(image.map(RegistryMachine::content)),
                                context::inLoop);
    }

    private CompletableFuture<?> continueFrom(Lineage mine, Optional<Delta> logged) {
        if (!context.isOwnGroup(mine.group())
                || context.groups.directory().leader(mine.group()).isPresent()) {
            return CompletableFuture.completedFuture(true);
        }
        long index = context.copy.agreed().index();
        LOG.log(
                Logger.Level.WARNING,
                "the voters {0} of the registry have no majority; it continues from this node''s copy at index {1}",
                context.copy.agreed().voters(),
                String.valueOf(index));
        // The log's end may never have been committed, so a copy beyond this node's is imported.
        return begin(
                new Lineage(
                        mine.id(),
                        mine.founded(),
                        mine.epoch() + 1,
                        context.nextId(),
                        mine.incarnation(),
                        index),
                logged.filter(content -> content.index() > index)
                        .map(Definitions::new)
                        .orElse(context.copy.agreed()));
    }

    /**
     * Continues the registry from this node's copy or log, because a leader lacks a part of it. All
     * nodes import theirs.
     */
    void recoverFromOlder() {
        Lineage mine = context.lineage().orElseThrow();
        LOG.log(
                Logger.Level.WARNING,
                "the leader of the registry contradicts this node, because its journal is outdated, as after a restore from a backup. The registry continues from this node's copy, and imports the others");
        withLog(mine, logged -> supersede(mine, logged));
    }

    /* The copy of a node whose log has diverged may have followed the outdated leader already. */
    private CompletableFuture<?> supersede(Lineage mine, Optional<Delta> logged) {
        return !context.isOwnGroup(mine.group())
                ? CompletableFuture.completedFuture(true)
                : begin(
                        new Lineage(
                                mine.id(),
                                mine.founded(),
                                mine.epoch() + 1,
                                context.nextId(),
                                0,
                                0),
                        logged.filter(content -> hasDiverged() || continuesCopy(content))
                                .map(Definitions::new)
                                .orElse(context.copy.agreed()));
    }

    /**
     * Follows the whole content of a registry that has superseded this node's. A voter stops first,
     * and imports all that it has confirmed.
     */
    void yieldTo(Delta whole) {
        Lineage mine = context.lineage().orElseThrow();
        context.groups.diverge(mine.group());
        withLog(
                mine,
                logged -> {
                    logged.filter(this::continuesCopy).ifPresent(context.copy::follow);
                    context.copy.follow(whole);
                    return CompletableFuture.completedFuture(true);
                });
    }

    private boolean continuesCopy(Delta logged) {
        Definitions copy = context.copy.agreed();
        return logged.index() > copy.index() && !copy.contradicts(logged);
    }

    /** Returns whether a leader has contradicted this node's log as a voter. */
    boolean hasDiverged() {
        return context.lineage()
                .map(Lineage::group)
                .filter(context.groups::hasDiverged)
                .isPresent();
    }

    /** Returns whether a founding or recovery is under way. */
    boolean isBusy() {
        return !creation.isDone();
    }

    private CompletableFuture<?> begin(Lineage lineage, Definitions from) {
        Delta present = from.whole();
        long index = present.index() + 1;
        Map<DefinitionKey, Optional<Definition>> entries = new LinkedHashMap<>(present.entries());
        // The last holder of the seat may return, and must then decide nothing.
        if (entries.remove(SeatRecord.KEY) != null) {
            context.cluster.witness().revokeSeat();
        }
        // The former leases are not this registry's to keep, but the first changes wait until timed
        // ones have run out.
        for (Map.Entry<String, NodeRecord> one : from.nodes().entrySet()) {
            entries.put(NodeRecord.key(one.getKey()), node(index, one.getValue().inherited()));
        }
        entries.put(
                NodeRecord.key(context.self()),
                node(
                        index,
                        new NodeRecord(
                                context.cluster.self().incarnation(),
                                false,
                                true,
                                NodeRecord.Lease.TIMED,
                                context.cluster.release(context.cluster.self()))));
        // A new cluster has all features from its first request on.
        if (from.lineage().isEmpty()
                && context.cluster.releaseGate().nodesBelow(ReleaseLevel.CURRENT).isEmpty()) {
            entries.put(LevelRecord.KEY, Optional.of(LevelRecord.of(ReleaseLevel.CURRENT, index)));
        }
        Delta whole = new Delta(Optional.of(lineage), index, entries, present.deleted());
        context.copy.follow(whole);
        creation =
                context.groups
                        .found(lineage.group(), index, RegistryMachine.image(whole))
                        .whenComplete((done, failure) -> context.wake());
        return creation;
    }

    private Optional<Definition> node(long index, NodeRecord record) {
        return Optional.of(new Definition(List.of(context.nextId()), index, record.toBytes()));
    }
}
