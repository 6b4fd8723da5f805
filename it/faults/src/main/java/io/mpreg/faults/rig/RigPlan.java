package io.mpreg.faults.rig;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.server.Build;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.NodeSpec;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The servers of a rig.
 *
 * @param name the start of the nodes' ids and folders
 * @param on {@code liberty}, {@code wildfly}, or {@code mixed} for both in turn
 * @param port the port from which free ones are searched
 * @param build the build to deploy, if not that of this project
 * @param settings configuration of MPREG by key
 * @param federated whether one more server, a cluster of its own, is linked to the nodes
 */
public record RigPlan(
        String name,
        String on,
        int nodes,
        int port,
        Optional<Build> build,
        Map<String, String> settings,
        boolean federated) {

    private static final int PORT = 9660;
    private static final int MAX_NODES = 7;

    public RigPlan {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new UsageException("--set nodes takes 1 to " + MAX_NODES + ", not " + nodes);
        }
        if (settings.containsKey(NodeSpec.WITNESS) && nodes != 2) {
            throw new UsageException("a witness is for two nodes, not " + nodes);
        }
        settings = Map.copyOf(settings);
    }

    /** Returns the plan of a command line: three mixed nodes, unless it says otherwise. */
    public static RigPlan of(String name, Options options) {
        Map<String, String> settings = new HashMap<>(options.settings());
        settings.keySet().removeIf(key -> !key.startsWith("mpreg."));
        if (asksForWitness(options)) {
            settings.putIfAbsent(NodeSpec.WITNESS, Database.JNDI_NAME);
        }
        return new RigPlan(
                name,
                options.choice("on", "mixed", "liberty", "wildfly"),
                options.number("nodes", asksForWitness(options) ? 2 : 3),
                options.number("port", PORT),
                Optional.ofNullable(options.settings().get("ear")).map(Path::of).map(Build::ofEar),
                settings,
                false);
    }

    static boolean asksForWitness(Options options) {
        return options.choice("witness", "false", "true").equals("true");
    }

    /** Returns whether the nodes are a pair of which either can take over. */
    public boolean hasWitness() {
        return settings.containsKey(NodeSpec.WITNESS);
    }

    public RigPlan withNodes(int count) {
        return new RigPlan(name, on, count, port, build, settings, federated);
    }

    public RigPlan withFederation(boolean linked) {
        return new RigPlan(name, on, nodes, port, build, settings, linked);
    }

    /** Returns the plan with a setting, unless it has one of that key. */
    public RigPlan withDefault(String key, String value) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent(key, value);
        return new RigPlan(name, on, nodes, port, build, all, federated);
    }

    /** Returns the number of replicas that a queue can have to survive the loss of a disk, or 1. */
    public int replicas() {
        return nodes < 3 && !hasWitness() ? 1 : 3;
    }
}
