package io.mpreg.engine.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.consensus.spi.LostGroup;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.spi.PairNode;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.registry.spi.RegistryStatus.State;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The administration of this node's cluster. A node that is alone answers as a cluster of one. */
record LocalClusterAdministration(Systems systems, Permissions permissions)
        implements ClusterAdministration {
    private static final String WITHOUT_LEADER =
            "start its absent nodes, or run 'mpreg cluster recover' if they are gone for good";

    private static final Logger LOG = System.getLogger(LocalClusterAdministration.class.getName());

    @Override
    public RegistryStatus registry() {
        return systems.sharedRegistry()
                .map(registry -> registry.await(registry.survey()))
                .orElseGet(() -> ClusterWatch.status(systems));
    }

    @Override
    public Forgotten forget(Forget request) {
        String node = request.node();
        ClusterRepair repair = ClusterRepair.of(systems).orElseThrow(() -> refusalAlone(node));
        if (request.dryRun()) {
            return visible(repair.effectsOfForgetting(node));
        }
        Forgotten effects = repair.forget(node, request.force());
        LOG.log(
                Logger.Level.INFO,
                "{0} has removed node ''{1}'' from the cluster; {2} queues start empty",
                user(),
                LogText.of(node),
                effects.emptied().size());
        return visible(effects);
    }

    private Forgotten visible(Forgotten effects) {
        return new Forgotten(
                visible(effects.emptied()),
                effects.replaced(),
                effects.incomplete(),
                effects.warnings());
    }

    private MpregException refusalAlone(String node) {
        return node.equals(systems.info().node())
                ? MpregException.of(
                        ErrorCode.CONFLICT,
                        "node '" + node + "' is running, and has no cluster",
                        Map.of("node", node))
                : MpregRequestException.notFound("node", node);
    }

    @Override
    public Recovered recover(Recover request) {
        boolean dryRun = request.dryRun();
        ClusterRepair.Losses losses =
                ClusterRepair.of(systems)
                        .map(repair -> dryRun ? repair.losses() : repair.recover(request.force()))
                        .orElse(
                                new ClusterRepair.Losses(
                                        Optional.empty(), List.of(), AbsentNodes.NONE));
        boolean recovered =
                !dryRun && (losses.registry().isPresent() || !losses.groups().isEmpty());
        if (recovered) {
            LOG.log(
                    Logger.Level.INFO,
                    "{0} has recovered {1}the groups {2}",
                    user(),
                    losses.registry().isPresent() ? "the registry and " : "",
                    losses.groups().stream().map(LostGroup::id).toList());
        }
        return new Recovered(
                recovered,
                losses.registry().map(lost -> new Recovered.Registry(lost.source(), lost.absent())),
                losses.groups().stream().map(this::listed).toList(),
                losses.absent().refusal().filter(any -> dryRun),
                losses.absent().warnings());
    }

    private Recovered.Group listed(LostGroup group) {
        return new Recovered.Group(
                group.id(), group.source().map(source -> source.node()), visible(group.queues()));
    }

    private List<String> visible(List<String> queues) {
        return queues.stream().filter(permissions::seesQueue).toList();
    }

    private String user() {
        String name = permissions.caller().principal();
        return name.isEmpty() ? "an operator" : "user '" + LogText.of(name) + "'";
    }

    /* A voter that stops in order hands over its seat, so its seat is a reason only once it has tried. */
    @Override
    public List<String> reasonsToStay(String node) {
        RegistryStatus status = registry();
        Map<String, State> states = new HashMap<>();
        status.nodes().forEach(one -> states.put(one.node(), one.state()));
        if (!states.containsKey(node)) {
            throw MpregRequestException.notFound("node", node);
        }
        Optional<PairNode> own =
                status.takeover().stream().filter(one -> one.node().equals(node)).findAny();
        if (own.filter(one -> one.is(Condition.OVERRULED, Condition.OUTDATED)).isPresent()) {
            // It serves nobody, and its repair begins with a stop.
            return List.of();
        }
        Quorum quorum = ClusterWatch.quorum(systems);
        List<String> reasons = new ArrayList<>();
        List<PairNode> partners =
                status.takeover().stream().filter(one -> !one.node().equals(node)).toList();
        if (quorum.isSeated()
                && own.isPresent()
                && partners.stream().noneMatch(PairNode::possible)) {
            reasons.add("no other node could take over: " + PairWatch.reasons(partners));
        }
        if (status.leader().isEmpty()) {
            reasons.add("the registry has no leader; " + WITHOUT_LEADER);
        } else {
            for (RegistryStatus.Node one : status.nodes()) {
                if (one.state() == State.BEHIND) {
                    reasons.add(
                            "node '"
                                    + one.node()
                                    + "' is not current; wait for it, or see its log");
                } else if (one.state() == State.STOPPING && !one.node().equals(node)) {
                    reasons.add("node '" + one.node() + "' is stopping; wait until it is back");
                }
            }
        }
        List<String> otherVoters =
                status.voters().stream()
                        .filter(voter -> !voter.equals(node) && states.get(voter) == State.CURRENT)
                        .toList();
        if (reasons.isEmpty()
                && !quorum.isSeated()
                && (states.get(node) == State.STOPPING
                        || (status.voters().size() == 3
                                && systems.sharedRegistry().orElseThrow().expectsVoter()))
                && status.voters().contains(node)
                && !quorum.isMajority(otherVoters, status.voters())) {
            reasons.add(
                    "the registry still needs its vote; "
                            + remedy(status.voters(), states, "forget them"));
        }
        for (ReplicaGroup group : systems.replicas().inUse()) {
            // The seat is among them, because the partner would have its vote.
            List<String> others =
                    group.nodes().stream()
                            .filter(other -> !other.equals(node) && !group.behind().contains(other))
                            .toList();
            if (group.leader().isEmpty()) {
                reasons.add("group " + group.id() + " has no leader; " + WITHOUT_LEADER);
            } else if (group.nodes().contains(node)
                    && !quorum.isMajority(others, group.nodes())
                    && (others.isEmpty() || !systems.replicas().outlastsStop(group.id()))) {
                reasons.add(
                        "group "
                                + group.id()
                                + " would lose its majority: of its replicas on "
                                + group.nodes()
                                + ", only "
                                + others
                                + " would be current; "
                                + remedy(group, states));
            }
        }
        return reasons;
    }

    private static String remedy(ReplicaGroup group, Map<String, State> states) {
        boolean whole =
                group.behind().isEmpty()
                        && group.nodes().stream().allMatch(one -> states.get(one) == State.CURRENT);
        return whole
                ? "it needs all of them, so its queues would pause until the node is back. For stops without a pause, add a node, or give both nodes mpreg.cluster.witness"
                : remedy(group.nodes(), states, "add nodes and forget them");
    }

    private static String remedy(List<String> nodes, Map<String, State> states, String ifGone) {
        List<String> absent =
                Quorum.withoutSeat(nodes).stream()
                        .filter(
                                node ->
                                        Set.of(State.AWAY, State.STOPPED)
                                                .contains(states.getOrDefault(node, State.AWAY)))
                        .toList();
        return absent.isEmpty()
                ? "wait until the others have caught up, and free their disks if they are full"
                : "start "
                        + absent
                        + ", or if they are gone for good, "
                        + ifGone
                        + " with 'mpreg node forget'";
    }
}
