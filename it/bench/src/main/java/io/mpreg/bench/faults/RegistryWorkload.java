package io.mpreg.bench.faults;

import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.rig.Rig;
import io.mpreg.bench.rig.RigNode;
import io.mpreg.bench.rig.RigPlan;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The cost of definitions in a cluster: the time of creating one queue, and the time in which a
 * node joins a cluster with many bound queues.
 */
public final class RegistryWorkload implements Workload {
    private static final int IN_FLIGHT = 64;

    private final Path root;

    public RegistryWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int queues = options.number("queues", options.quick() ? 500 : 10_000);
        int samples = options.number("samples", options.quick() ? 60 : 300);
        RigPlan plan =
                RigPlan.of("registry", options)
                        .withDefault(
                                "mpreg.queue.max-queues", String.valueOf(queues + 2 * samples));
        if (plan.nodes() < 2 || queues < 1 || samples < 1) {
            throw new UsageException("registry needs two nodes, a queue and a sample at least");
        }
        Map<String, ?> settings = Map.of("on", plan.on(), "nodes", plan.nodes(), "queues", queues);
        try (Rig rig = new Rig(root, plan)) {
            lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
            rig.makeWhole();
            createInTurn(rig.nodes(), "warm.", samples);
            lines.result("create_ms", createInTurn(rig.nodes(), "timed.", samples), settings);

            // The joining node owns none of these queues, so that it has only to learn of them.
            RigNode joining = rig.nodes().get(plan.nodes() - 1);
            lines.progress("creating and binding " + queues + " queues");
            long start = System.nanoTime();
            fill(rig.others(joining), queues);
            lines.result("fill_s", Series.of(millisSince(start) / 1e3), settings);
            rig.stop(joining);
            join(rig, joining, queues, "restarted", lines, settings);
            rig.stop(joining);
            rig.replace(joining);
            join(rig, joining, queues, "new", lines, settings);
        }
    }

    private static Series createInTurn(List<RigNode> nodes, String prefix, int count) {
        Series millis = new Series();
        for (int i = 0; i < count; i++) {
            long start = System.nanoTime();
            nodes.get(i % nodes.size()).ask("queue.create", Map.of("queue", prefix + i));
            millis.add(millisSince(start));
        }
        return millis;
    }

    private static void fill(List<RigNode> owners, int queues) {
        Deque<CompletableFuture<Fields>> open = new ArrayDeque<>();
        for (int i = 0; i < queues; i++) {
            var probe = owners.get(i % owners.size()).probe();
            Map<String, ?> binding =
                    Map.of("queue", queue(i), "patterns", List.of(topic(i) + ".#"));
            open.add(
                    probe.request("queue.create", Map.of("queue", queue(i)))
                            .thenCompose(created -> probe.request("queue.bind", binding)));
            if (open.size() == IN_FLIGHT) {
                open.remove().join();
            }
        }
        open.forEach(CompletableFuture::join);
    }

    /* The join lasts from the node's first answer until it is current and routes to the queues. */
    private static void join(
            Rig rig, RigNode node, int queues, String kind, Lines lines, Map<String, ?> settings)
            throws IOException, InterruptedException {
        long launched = System.nanoTime();
        rig.start(node);
        long answered = System.nanoTime();
        rig.awaitCurrent(rig.nodes());
        Await.until(
                () -> node + " to route to all queues",
                () -> routesTo(node, 0) && routesTo(node, queues - 1));
        lines.result(kind + "_join_ms", Series.of(millisSince(answered)), settings);
        lines.result(kind + "_start_and_join_ms", Series.of(millisSince(launched)), settings);
        long known =
                node.ask("queue.list", Map.of()).texts("queues").stream()
                        .filter(name -> name.startsWith("bound."))
                        .count();
        if (known != queues) {
            throw new IllegalStateException(node + " knows " + known + " of " + queues + " queues");
        }
    }

    private static boolean routesTo(RigNode node, int index) {
        try {
            return node.ask("publish", Map.of("topic", topic(index), "guarantee", "AT_LEAST_ONCE"))
                    .texts("queues")
                    .contains(queue(index));
        } catch (RequestRefused e) {
            if (!e.code().equals("MPREG-1503")) {
                throw e;
            }
            return false;
        }
    }

    private static String queue(int index) {
        return "bound." + index;
    }

    private static String topic(int index) {
        return "tenant." + index;
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
