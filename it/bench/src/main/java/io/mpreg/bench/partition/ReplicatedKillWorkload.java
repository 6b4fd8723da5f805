package io.mpreg.bench.partition;

import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.history.QueueAudit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A check of replicated queues on three real servers under load: cuts, a rolling restart, and kills
 * of random nodes.
 */
public final class ReplicatedKillWorkload implements Workload {
    private static final int PORT = 9860;
    private static final int NODES = 3;
    private static final int STALL_LIMIT_MS = 5_000;

    /** The number of kills from which an archive of classes pays. */
    private static final int ARCHIVE_FROM = 10;

    private static final Duration GIVE_UP = Duration.ofMinutes(1);

    /** A queue without replicas, which takes part only in the rolling restart. */
    private static final String HANDED_OVER = "audited.single";

    private final Servers servers;

    public ReplicatedKillWorkload(Path root) {
        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        String on = options.settings().getOrDefault("on", "mixed");
        int kills = options.number("rounds", quick ? 1 : 200);
        int cuts = options.number("cuts", quick ? 1 : 3);
        int restarts = options.number("restarts", quick ? 1 : NODES);
        int rate = options.number("rate", 100);
        int seed = options.number("seed", 1);
        if (rate < 1 || rate > 100_000) {
            throw new UsageException("--set rate takes 1 to 100000 messages a second");
        }
        // Small segments make snapshots frequent.
        List<NodeSpec> specs =
                ClusterSpecs.of(
                        servers,
                        "replica-" + on,
                        on,
                        NODES,
                        options.number("port", PORT),
                        Map.of("mpreg.journal.segment-size", "2MiB"),
                        Set.of(Application.MPREG));
        Random random = new Random(seed);
        try (ReplicaServers cluster = new ReplicaServers(servers);
                AuditedLoad load = new AuditedLoad()) {
            lines.progress("starting " + NODES + " nodes on " + on);
            cluster.start(specs, kills >= ARCHIVE_FROM);
            load.start(specs, rate, new Random(seed));
            Rounds rounds = new Rounds(load, lines);
            rounds.awaitHealth();
            for (int i = 0; i < cuts; i++) {
                rounds.cut(cluster.network, specs.get(i % NODES));
            }
            load.add(HANDED_OVER, 1);
            for (int i = 0; i < restarts; i++) {
                cluster.restart(i % NODES, false);
                rounds.fault("rolling_failed_sends", rounds.end("restart", specs.get(i % NODES)));
            }
            rounds.await("empty " + HANDED_OVER, () -> load.drain(HANDED_OVER));
            load.delete(HANDED_OVER);
            for (int i = 0; i < kills; i++) {
                int victim = random.nextInt(NODES);
                TimeUnit.MILLISECONDS.sleep(random.nextInt(200));
                cluster.restart(victim, true);
                rounds.end("kill", specs.get(victim));
            }
            rounds.report(
                    Map.of(
                            "on",
                            on,
                            "rounds",
                            kills,
                            "cuts",
                            cuts,
                            "restarts",
                            restarts,
                            "rate",
                            rate,
                            "seed",
                            seed));
        }
    }

    /** The findings of the rounds. */
    private static final class Rounds {
        private final AuditedLoad load;
        private final Lines lines;
        private final long began = System.nanoTime();
        private final Map<String, Series> stalls = new LinkedHashMap<>();
        private final Map<String, Long> faults = new LinkedHashMap<>();

        Rounds(AuditedLoad load, Lines lines) {
            this.load = load;
            this.lines = lines;
        }

        /**
         * Cuts a node off until it has refused a send to each queue and the majority serves them
         * all.
         */
        void cut(ProxyNetwork network, NodeSpec victim) throws InterruptedException {
            try (RemoteMpregClient minority =
                    MpregClients.connect(RemoteOptions.to(victim.webSocket()))) {
                network.cut((from, to) -> from.equals(victim.node()) || to.equals(victim.node()));
                List<CompletableFuture<Boolean>> sends =
                        AuditedLoad.QUEUES.stream()
                                .map(queue -> load.send(minority, "minority", queue, 0))
                                .toList();
                fault("minority_confirmed", sends.stream().filter(CompletableFuture::join).count());
                awaitFlow();
            }
            network.heal();
            end("cut", victim);
        }

        /** Waits for the recovery, prints the totals, and returns the number of failed sends. */
        int end(String kind, NodeSpec victim) throws InterruptedException {
            awaitHealth();
            long ofSends = load.takeStallMillis("sent");
            long stall = Math.max(ofSends, load.takeStallMillis("acknowledged"));
            Series series = stalls.computeIfAbsent(kind, key -> new Series());
            series.add((double) stall);
            // A consumer that is cut off holds its ordering keys until its node is excluded.
            fault(
                    "stalls_over_5_s",
                    (kind.equals("cut") ? ofSends : stall) > STALL_LIMIT_MS ? 1 : 0);
            List<String> failures = load.takeFailures();
            QueueAudit.Totals totals = load.audit.totals();
            lines.progress(
                    "%d s, %s %d of %s: stall %d ms (sends %d); so far %d confirmed, %d undelivered, %d back, %d out of order; %d sends failed %s"
                            .formatted(
                                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                                    kind,
                                    series.rounds(),
                                    victim.node(),
                                    stall,
                                    ofSends,
                                    totals.confirmed(),
                                    totals.missing(),
                                    totals.back(),
                                    totals.outOfOrder(),
                                    failures.size(),
                                    failures.stream().limit(1).toList()));
            return failures.size();
        }

        void fault(String name, long count) {
            faults.merge(name, count, Long::sum);
        }

        void awaitHealth() throws InterruptedException {
            await(
                    "healthy replicas",
                    () -> load.groups().stream().allMatch(ReplicaGroup::isHealthy));
            awaitFlow();
        }

        private void awaitFlow() throws InterruptedException {
            long since = System.nanoTime();
            await("traffic on all queues", () -> load.flowsSince(since));
        }

        void await(String what, BooleanSupplier condition) throws InterruptedException {
            long end = System.nanoTime() + GIVE_UP.toNanos();
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - end > 0) {
                    throw new IllegalStateException(
                            "no "
                                    + what
                                    + " within "
                                    + GIVE_UP
                                    + ": "
                                    + load.groups()
                                    + ", "
                                    + load.audit.totals());
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }

        void report(Map<String, ?> settings) throws InterruptedException {
            await("empty queues", () -> AuditedLoad.QUEUES.stream().allMatch(load::drain));
            QueueAudit.Totals totals = load.audit.totals();
            List<String> violations = load.audit.violations();
            violations.forEach(lines::progress);
            fault("confirmed_lost", totals.missing());
            fault("acknowledged_back", totals.back());
            fault("out_of_order", totals.outOfOrder());
            fault("keys_not_linearizable", violations.size());
            lines.result("confirmed", Series.of(totals.confirmed()), settings);
            lines.result("redelivered", Series.of(totals.redelivered()), settings);
            stalls.forEach((kind, series) -> lines.result(kind + "_stall_ms", series, settings));
            faults.forEach((name, count) -> lines.result(name, Series.of(count), settings));
            faults.values().removeIf(count -> count == 0);
            if (!faults.isEmpty()) {
                throw new IllegalStateException("replicated queues have failed: " + faults);
            }
        }
    }
}
