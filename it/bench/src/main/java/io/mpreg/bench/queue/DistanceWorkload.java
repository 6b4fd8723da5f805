package io.mpreg.bench.queue;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Latencies;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Sends to a queue with three replicas whose nodes are some milliseconds apart. The clients are
 * beside their node, which is the leader or a follower.
 */
public final class DistanceWorkload implements Workload {

    private static final String QUEUE = "distant";
    private static final List<Integer> DELAYS_MS = List.of(1, 20);
    private static final int IN_FLIGHT = 512;
    private static final int LONE_SENDS = 15;

    /** The rig's servers are otherwise made for quick starts. */
    private static final List<String> FULL_SPEED =
            List.of("-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-XX:+UseG1GC");

    private final Path root;
    private final Latencies latencies = new Latencies();

    public DistanceWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 3 : 5, 1000);
        double seconds = options.seconds("seconds", quick ? 0.2 : 2);
        double warmUp = options.seconds("warm-up", quick ? 1 : 30);
        RigPlan plan = RigPlan.of("distance", options);
        try (Rig rig = new Rig(root, plan)) {
            rig.delay(Duration.ZERO);
            rig.nodes().forEach(node -> rig.addJvmOptions(node, quick ? List.of() : FULL_SPEED));
            lines.progress("starting three nodes on " + plan.on());
            rig.makeWhole();
            rig.nodes()
                    .get(0)
                    .ask("queue.create", Map.of("queue", QUEUE, "replicas", plan.nodes()));
            rig.makeWhole();
            for (String way : options.choices("ways", "leader", "follower")) {
                AtomicLong acknowledged = new AtomicLong();
                try (RemoteMpregClient client =
                                MpregClients.connect(
                                        RemoteOptions.to(node(rig, way).spec().webSocket()));
                        MpregBroker broker =
                                new MpregBroker(
                                        QUEUE,
                                        client.queues(),
                                        client.queues(),
                                        1024,
                                        acknowledged)) {
                    SendLoop loop = new SendLoop(broker, acknowledged, IN_FLIGHT);
                    lines.progress("warming up at the " + way);
                    rig.delay(Duration.ZERO);
                    loop.run(warmUp);
                    for (int delay : DELAYS_MS) {
                        rig.delay(Duration.ofMillis(delay));
                        Map<String, ?> settings =
                                Map.of("on", plan.on(), "way", way, "delayMs", delay);
                        measure(loop, rounds, seconds)
                                .forEach(
                                        (metric, series) -> lines.result(metric, series, settings));
                    }
                }
            }
        }
    }

    private static RigNode node(Rig rig, String way) {
        RigNode first = rig.nodes().get(0);
        String leader =
                first.ask("cluster.replicas", Map.of()).objects("groups").stream()
                        .filter(group -> group.texts("queues").contains(QUEUE))
                        .findAny()
                        .orElseThrow()
                        .text("leader", "");
        return rig.nodes().stream()
                .filter(node -> node.id().equals(leader) == way.equals("leader"))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, Series> measure(SendLoop loop, int rounds, double seconds)
            throws Exception {
        Map<String, Series> all = new LinkedHashMap<>();
        BiConsumer<String, Double> add =
                (metric, value) -> all.computeIfAbsent(metric, first -> new Series()).add(value);
        for (int round = 0; round < rounds; round++) {
            double peak = loop.run(seconds);
            add.accept("messages_per_s", peak);
            for (int i = 0; i < LONE_SENDS; i++) {
                loop.runAt(1, 1, latencies);
            }
            add.accept("latency_p50_us", latencies.take()[0]);
            loop.runAt(
                    peak / 2,
                    (int) Math.min(Latencies.CAPACITY, Math.ceil(seconds * peak / 2)),
                    latencies);
            double[] tail = latencies.take();
            for (int i = 0; i < tail.length; i++) {
                add.accept("tail_" + Latencies.PERCENTILES.get(i) + "_us", tail[i]);
            }
        }
        return all;
    }
}
