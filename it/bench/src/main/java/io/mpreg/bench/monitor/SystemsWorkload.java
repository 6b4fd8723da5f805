package io.mpreg.bench.monitor;

import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A million operations across the four systems of three nodes. It samples timelines while the nodes
 * still remember them, and then times searches of the full rings.
 */
public final class SystemsWorkload implements Workload {

    private static final int PORT = 9480;
    private static final int CHAINS_PER_STEP = 2_000;
    private static final int SAMPLES_PER_STEP = 8;
    private static final int SEARCHES = 30;

    private final Servers servers;
    private final List<RemoteMpregClient> clients = new ArrayList<>();

    public SystemsWorkload(Path root) {
        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int operations = options.number("operations", options.quick() ? 24_000 : 1_000_000);
        String on = options.settings().getOrDefault("on", "liberty");
        lines.progress("starting three nodes on " + on);
        List<RunningNode> nodes =
                servers.startCluster(
                        ClusterSpecs.of(
                                servers,
                                "systems",
                                on,
                                3,
                                options.number("port", PORT),
                                Map.of(),
                                Set.of(Application.MPREG)));
        try {
            nodes.forEach(
                    node ->
                            clients.add(
                                    MpregClients.connect(
                                            RemoteOptions.to(node.spec().webSocket()))));
            MpregClient first = clients.get(0);
            MpregClient second = clients.get(1);
            MpregClient third = clients.get(2);
            SystemChain chain =
                    new SystemChain(
                            "systems",
                            new SystemChain.Roles(
                                    first, second, second, third, third, first, first));
            Map<String, Object> settings = Map.of("on", on, "nodes", 3, "operations", operations);
            load(chain, Math.max(1, operations / SystemChain.OPERATIONS), lines, settings);
            // No event matches, so the pattern is tried on all of them.
            EventQuery none = EventQuery.all().topic("#.absent");
            lines.result("search_ms", search(none.node(nodes.get(2).spec().node())), settings);
            lines.result("search_all_nodes_ms", search(none), settings);
            lines.result("search_page_ms", search(EventQuery.all()), settings);
        } finally {
            clients.forEach(RemoteMpregClient::close);
            for (RunningNode node : nodes) {
                servers.stop(node);
            }
        }
    }

    private void load(SystemChain chain, int chains, Lines lines, Map<String, Object> settings)
            throws InterruptedException {
        Random random = new Random(1);
        Series rate = new Series();
        int sampled = 0;
        int complete = 0;
        for (int from = 0; from < chains; from += CHAINS_PER_STEP) {
            int to = Math.min(chains, from + CHAINS_PER_STEP);
            long begun = System.nanoTime();
            chain.run(from, to);
            rate.add(1e9 * (to - from) * SystemChain.OPERATIONS / (System.nanoTime() - begun));
            for (int i = 0; i < SAMPLES_PER_STEP; i++) {
                sampled++;
                int number = random.nextInt(from, to);
                complete += chain.isComplete(number, monitor(number)) ? 1 : 0;
            }
            lines.progress(
                    "%,d of %,d chains; %d of %d timelines are complete"
                            .formatted(to, chains, complete, sampled));
        }
        lines.result("operations_per_s", rate, settings);
        lines.result("timelines_sampled", Series.of(sampled), settings);
        lines.result("timelines_complete_percent", Series.of(100.0 * complete / sampled), settings);
    }

    /** Returns the monitor of each node in turn. */
    private MonitorClient monitor(int turn) {
        return clients.get(turn % clients.size()).monitor();
    }

    private Series search(EventQuery query) {
        Series millis = new Series();
        for (int i = 0; i < 2 * SEARCHES; i++) {
            if (i == SEARCHES) {
                millis.clear();
            }
            long begun = System.nanoTime();
            monitor(i).search(query);
            millis.add((System.nanoTime() - begun) / 1e6);
        }
        return millis;
    }
}
