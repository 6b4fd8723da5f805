package io.mpreg.engine.transaction;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The nodes that have pledged to confirm a remote client's prepare or commit only when the registry
 * has it. A recovery scan may pass over such a node while it is away.
 *
 * <p>A scan must be exact, because a transaction manager forgets a commit whose branch is not
 * listed, and rolls back a listed branch that it has forgotten. A manager in the node's own server
 * gets no pledge, since it must decide before the node has joined.
 *
 * <p><b>Threads.</b> Thread-safe. A review blocks.
 */
final class BranchPledges {

    private static final DefinitionKind KIND = DefinitionKind.of("branch pledge");

    /** The name by which {@code mpreg.queue.replicas} asks for the pledge. */
    private static final String RULE = "xa-branches";

    private final Cluster cluster;
    private final Registry registry;
    private final DeferredSends store;
    private final String self;
    private final Set<String> pledged = ConcurrentHashMap.newKeySet();

    BranchPledges(Cluster cluster, Registry registry, DeferredSends store) {
        this.cluster = cluster;
        this.registry = registry;
        this.store = store;
        this.self = cluster.self().node();
        registry.watch(KIND, this::changed);
    }

    private void changed(String node) {
        if (registry.find(KIND, node).isPresent()) {
            pledged.add(node);
        } else {
            pledged.remove(node);
        }
    }

    static boolean covers(Caller sender) {
        return sender.origin() == Caller.Origin.REMOTE;
    }

    /** Returns whether this node has given the pledge for a sender, or is about to. */
    boolean binds(Caller sender) {
        return covers(sender) && (pledged.contains(self) || isWanted());
    }

    /* The pledge makes a commit need a majority, so a wildcard that 0.4.0 has read does not ask for it. */
    private boolean isWanted() {
        Standing standing = cluster.standing();
        return (standing.quorum().isSeated() || store.hasReplicaRule(RULE))
                && store.defaultReplicas(RULE, standing.quorum().places(standing.nodes().size()))
                        > 1;
    }

    /** Returns the absent nodes whose branches of a sender are all in the registry. */
    Set<String> excused(Caller sender) {
        return pledged.stream()
                .filter(node -> covers(sender) && cluster.member(node).isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * Gives or withdraws this node's pledge, and removes those of forgotten nodes.
     *
     * @param kept whether the branches from before the pledge have ended
     */
    void review(BooleanSupplier kept) {
        boolean wanted = isWanted();
        if (wanted && !pledged.contains(self) && kept.getAsBoolean()) {
            registry.await(registry.maintain(KIND, self, any -> Optional.of(new byte[0])));
        }
        Set<String> nodes = cluster.standing().nodes();
        for (String node : pledged) {
            if (node.equals(self) ? !wanted : !nodes.contains(node)) {
                registry.await(registry.maintain(KIND, node, any -> Optional.empty()));
            }
        }
    }
}
