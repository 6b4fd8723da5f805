package io.mpreg.network.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A measurement, run only by name: the processor time of 50 idle nodes in one JVM, with engines,
 * JGroups and sockets.
 */
class IdleClusterCost {
    private static final int NODES = Integer.getInteger("nodes", 50);

    @Test
    void measure(@TempDir Path folder) throws Exception {
        List<LocalNode> engines = new ArrayList<>();
        try (FabricNodes nodes = new FabricNodes()) {
            nodes.engine =
                    (node, platform) ->
                            engines.add(
                                    LocalNode.start(
                                            NodeSettings.defaults(
                                                    new NodeIdentity(node.self().node(), "default"),
                                                    folder.resolve(node.self().node())),
                                            platform,
                                            node.fabric.group()));
            String seed = nodes.start("n0").asSeed();
            for (int i = 1; i < NODES; i++) {
                nodes.start("n" + i, seed);
            }
            for (int round = 0; round < 3; round++) {
                FabricNodes.eventually(
                        () ->
                                assertThat(engines)
                                        .allMatch(
                                                engine ->
                                                        engine.cluster()
                                                                        .orElseThrow()
                                                                        .members()
                                                                        .size()
                                                                == NODES));
                long before = processorNanos();
                long start = System.nanoTime();
                TimeUnit.SECONDS.sleep(20);
                System.out.printf(
                        Locale.ROOT,
                        "RESULT %d idle nodes: %.2f %% of a core and %d threads each%n",
                        NODES,
                        100.0 * (processorNanos() - before) / (System.nanoTime() - start) / NODES,
                        ManagementFactory.getThreadMXBean().getThreadCount() / NODES);
            }
            engines.forEach(LocalNode::close);
        }
    }

    private static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
