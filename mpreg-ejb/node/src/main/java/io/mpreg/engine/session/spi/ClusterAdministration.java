package io.mpreg.engine.session.spi;

import io.mpreg.engine.registry.spi.RegistryStatus;
import java.util.List;
import java.util.Optional;

/**
 * One caller's view of the cluster's registry, and its repairs. The caller of a method checks the
 * permission for it.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public interface ClusterAdministration {

    /**
     * The effects of forgetting a node.
     *
     * @param emptied the queues that it owned, which start empty on other nodes
     * @param replaced the groups whose replica on it moves to another node
     * @param incomplete the groups that keep lacking that replica, for want of a further node or of
     *     a leader
     * @param warnings what a database shows of it
     */
    record Forgotten(
            List<String> emptied,
            List<String> replaced,
            List<String> incomplete,
            List<String> warnings) {}

    /**
     * The request to forget a node.
     *
     * @param force true to do so although a database shows that it runs
     */
    record Forget(String node, boolean dryRun, boolean force) {}

    /**
     * The request for a recovery.
     *
     * @param force true to make it although a database shows that an absent node runs
     */
    record Recover(boolean dryRun, boolean force) {}

    /**
     * The parts of the cluster that had lost their majority.
     *
     * @param recovered false if there are none, or in a dry run
     * @param refusal the reason why it needs force
     * @param warnings what a database shows of the absent nodes
     */
    record Recovered(
            boolean recovered,
            Optional<Registry> registry,
            List<Group> groups,
            Optional<String> refusal,
            List<String> warnings) {

        /** The node with the best copy of the registry, and the voters that are away. */
        public record Registry(String source, List<String> absent) {}

        /** A group of replicas. Without a source, its queues start empty. */
        public record Group(String group, Optional<String> source, List<String> queues) {}
    }

    /** Returns the registry with the states of all nodes. */
    RegistryStatus registry();

    /** Removes a node that is gone for good, and returns the effects. A dry run changes nothing. */
    Forgotten forget(Forget request);

    /** Removes a node, unless it is known to run. */
    default Forgotten forget(String node) {
        return forget(new Forget(node, false, false));
    }

    /**
     * Continues all that has lost its majority, and returns what that is. A dry run changes
     * nothing.
     */
    Recovered recover(Recover request);

    /** Returns the reasons why a node should not stop now; none if that is safe. */
    List<String> reasonsToStay(String node);
}
