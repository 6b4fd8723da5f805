package io.mpreg.engine.session.spi;

import java.util.List;
import java.util.Map;

/**
 * One caller's view of the cluster's registry, and its repairs. Results are JSON values by name, as
 * the protocol's reference describes them. The caller of a method checks the permission for it.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public interface ClusterAdministration {
    /** Returns the registry with the states of all nodes. */
    Map<String, ?> registry();

    /** Removes a node that is gone for good, and returns the effects. */
    Map<String, ?> forget(String node);

    /**
     * Continues all that has lost its majority, and returns what that is. A dry run changes
     * nothing.
     */
    Map<String, ?> recover(boolean dryRun);

    /** Returns the reasons why a node should not stop now; none if that is safe. */
    List<String> reasonsToStay(String node);
}
