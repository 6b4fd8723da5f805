package io.mpreg.faults.scenario;

import io.mpreg.faults.rig.RigPlan;
import java.io.IOException;

/**
 * A scripted situation of a cluster.
 *
 * @param minNodes the smallest cluster that it fits
 * @param maxNodes the largest one
 * @param lasting whether it loses disks or nodes for good, so that the next needs a new cluster
 * @param federated whether it needs the federated cluster
 * @param steps the script, which begins with a whole cluster and throws if the cluster fails it
 */
record Scenario(
        String name, int minNodes, int maxNodes, boolean lasting, boolean federated, Steps steps) {

    /** The script of a scenario. */
    interface Steps {
        void play(Stage stage) throws IOException, InterruptedException;
    }

    /** Returns a scenario for clusters from a size on. */
    static Scenario from(int nodes, String name, Steps steps) {
        return new Scenario(name, nodes, Integer.MAX_VALUE, false, false, steps);
    }

    /** Returns a scenario for clusters of one size. */
    static Scenario of(int nodes, String name, Steps steps) {
        return new Scenario(name, nodes, nodes, false, false, steps);
    }

    Scenario leavingDamage() {
        return new Scenario(name, minNodes, maxNodes, true, federated, steps);
    }

    Scenario withFederation() {
        return new Scenario(name, minNodes, maxNodes, lasting, true, steps);
    }

    /** Returns the servers for the scenario, as near to the wanted ones as it allows. */
    RigPlan plan(RigPlan wanted) {
        RigPlan sized = wanted.withNodes(sizeNear(wanted.nodes()));
        if (sized.nodes() == 2) {
            // The test servers are tuned, unlike those of a plain installation.
            sized = sized.withDefault("mpreg.transport.streams", "false");
        }
        return federated ? FederationScenarios.linked(sized) : sized;
    }

    /** Returns the size that the scenario fits and that is nearest to a wanted one. */
    int sizeNear(int nodes) {
        return Math.max(minNodes, Math.min(maxNodes, nodes));
    }
}
