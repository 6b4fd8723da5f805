package io.mpreg.engine.registry.voter;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.StoredWork;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.LevelRecord;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.registry.state.SeatRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The leader's upkeep of the nodes that the cluster knows: their leases, their seats as voters,
 * their end, and the release level that they allow.
 *
 * <p><b>Threads.</b> Guarded by the leader's lock.
 */
final class NodeKeeper {
    /** The time for which the cluster remembers a node that has not stopped in order. */
    private static final long AWAY_MS = Duration.ofHours(24).toMillis();

    /** The limit of absent nodes without stored work; those that left first go first. */
    private static final int MAX_ABSENT = 16;

    private final Cluster cluster;
    private final Definitions state;
    private final Leases leases;
    private final LongSupplier ids;
    private final Departures departures;
    private List<String> voters;

    /** Whether a seat is among the committed voters; assumed until they are known. */
    private boolean seated = true;

    NodeKeeper(
            Cluster cluster,
            Definitions state,
            Leases leases,
            Departures departures,
            LongSupplier ids,
            List<String> voters) {
        this.departures = departures;
        this.cluster = cluster;
        this.state = state;
        this.leases = leases;
        this.ids = ids;
        this.voters = voters;
    }

    void voters(List<String> committed) {
        voters = Quorum.withoutSeat(committed);
        seated = committed.contains(Quorum.SEAT);
    }

    /**
     * Returns the voters that the registry should have; empty until the unlimited leases fit them.
     */
    Optional<ElasticMachine.VoterPlan> plan() {
        ElasticMachine.VoterPlan plan = choose().plan();
        boolean fits =
                state.nodes().containsKey(cluster.self().node())
                        && state.nodes().entrySet().stream()
                                .allMatch(
                                        node ->
                                                node.getValue().lease().isBinding()
                                                        == isUnlimited(node.getKey(), plan));
        return Optional.of(plan).filter(any -> fits);
    }

    /** Returns whether the voters can do without a member that is stopping. */
    boolean canSpare(Member member) {
        return state.node(member.node()).stops(member)
                && plan().filter(
                                plan ->
                                        Set.copyOf(plan.voters()).equals(Set.copyOf(voters))
                                                && seated == (plan.seat() != 0)
                                                && plan.leaders().contains(cluster.self().node())
                                                && state.voters().size() == voters.size()
                                                && state.voters().containsAll(voters))
                        .isPresent();
    }

    private SeatChoice choose() {
        List<String> running = new ArrayList<>();
        Set<String> stopping = new HashSet<>();

        for (Member member : cluster.members()) {
            if (state.node(member.node()).stops(member)) {
                stopping.add(member.node());
            } else if (voters.contains(member.node())
                    || (state.nodes().containsKey(member.node())
                            && leases.of(member.node())
                                    .filter(one -> one.follows() && one.member().equals(member))
                                    .isPresent())) {
                running.add(member.node());
            }
        }
        long shutDown =
                voters.stream()
                        .filter(
                                voter ->
                                        !running.contains(voter)
                                                && state.node(voter).stopping()
                                                && departures.isRecent(voter))
                        .count();
        return new SeatChoice(
                cluster,
                departures,
                SeatRecord.of(state),
                new VoterChoice(voters, running, stopping, state.nodes().keySet(), shutDown > 1));
    }

    /* One or two voters stay current without a leader, since no change can do without them. */
    private boolean isUnlimited(String node, ElasticMachine.VoterPlan plan) {
        return plan.voters().size() <= 2
                && plan.seat() == 0
                && plan.voters().contains(node)
                && voters.contains(node)
                && (cluster.member(node).isPresent()
                        || state.node(node).lease() == NodeRecord.Lease.UNLIMITED);
    }

    /** Returns the changes of the nodes' records that are due. */
    Proposal due(long now) {
        leases.tidy(state.nodes(), cluster.members()::contains, now);
        SeatChoice choice = choose();
        ElasticMachine.VoterPlan plan = choice.plan();
        List<String> expired = expired();
        Map<DefinitionKey, Definition> writes = new LinkedHashMap<>();
        Stream.concat(
                        state.nodes().keySet().stream(),
                        leases.nodes().stream().filter(node -> cluster.member(node).isPresent()))
                .distinct()
                .filter(node -> !expired.contains(node))
                .forEach(
                        node -> {
                            NodeRecord wanted = wanted(node, plan, now);
                            Definition present = state.find(NodeRecord.key(node));
                            if (present == null || !wanted.equals(state.node(node))) {
                                writes.put(
                                        NodeRecord.key(node),
                                        present == null
                                                ? Definition.provisional(
                                                        ids.getAsLong(), wanted.toBytes())
                                                : new Definition(
                                                        present.ids(),
                                                        present.version(),
                                                        wanted.toBytes()));
                            }
                        });
        if (writes.isEmpty()) {
            raisedLevel().ifPresent(level -> writes.put(LevelRecord.KEY, level));
        }
        SeatRecord seat = choice.next(seated, ids);
        if (!seat.equals(choice.present())) {
            writes.put(SeatRecord.KEY, seat.replacing(state));
        }
        return new Proposal(expired.stream().map(node -> definition(node).id()).toList(), writes);
    }

    /* A member that has no record yet counts too, and so does a node that has gone back since its record. */
    private Optional<Definition> raisedLevel() {
        Optional<Definition> present = Optional.ofNullable(state.find(LevelRecord.KEY));
        return Stream.concat(
                        state.nodes().values().stream().map(NodeRecord::release),
                        cluster.members().stream().map(cluster::release))
                .min(Comparator.naturalOrder())
                .filter(present.map(LevelRecord::read).orElse(LevelRecord.ABSENT)::isBelow)
                .map(lowest -> LevelRecord.of(lowest, present.map(Definition::version).orElse(0L)));
    }

    private NodeRecord wanted(String node, ElasticMachine.VoterPlan plan, long now) {
        NodeRecord present = state.node(node);
        Optional<Leases.Holder> holder = leases.of(node);
        NodeRecord.Lease lease;
        if (isUnlimited(node, plan)) {
            lease = NodeRecord.Lease.UNLIMITED;
        } else if (present.lease() == NodeRecord.Lease.UNLIMITED
                || (present.lease() == NodeRecord.Lease.REVOKED
                        && !leases.hasStored(node, definition(node).version()))) {
            lease = NodeRecord.Lease.REVOKED;
        } else if (holder.isEmpty() && present.lease() == NodeRecord.Lease.NONE) {
            lease = NodeRecord.Lease.NONE;
        } else {
            lease =
                    cluster.member(node).isEmpty() && leases.hasRunOut(node, now)
                            ? NodeRecord.Lease.NONE
                            : NodeRecord.Lease.TIMED;
        }
        return new NodeRecord(
                holder.map(one -> one.member().incarnation()).orElse(present.incarnation()),
                holder.map(one -> one.renewal().stopping()).orElse(present.stopping()),
                voters.contains(node),
                lease,
                holder.map(one -> cluster.release(one.member())).orElse(present.release()));
    }

    private List<String> expired() {
        List<String> absent =
                state.nodes().keySet().stream()
                        .filter(node -> cluster.member(node).isEmpty())
                        // Of three voters, any two must be able to serve.
                        .filter(node -> voters.size() > 3 || !voters.contains(node))
                        .filter(node -> state.node(node).lease() == NodeRecord.Lease.NONE)
                        .filter(node -> !holdsWork(node))
                        .sorted(
                                Comparator.<String>comparingLong(node -> definition(node).version())
                                        .reversed()
                                        .thenComparing(node -> node))
                        .toList();
        return absent.stream()
                .filter(
                        node ->
                                absent.indexOf(node) >= MAX_ABSENT
                                        || departures.absence(node)
                                                >= (state.node(node).stopping()
                                                        ? Departures.RECENT_MS
                                                        : AWAY_MS))
                .toList();
    }

    private boolean holdsWork(String node) {
        Definition mark = state.find(new DefinitionKey(StoredWork.KIND.name(), node));
        return mark != null && departures.absence(node) < StoredWork.of(mark).millis();
    }

    private Definition definition(String node) {
        return Objects.requireNonNull(state.find(NodeRecord.key(node)));
    }
}
