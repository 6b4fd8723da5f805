package io.mpreg.faults.cluster;

import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.load.AuditReport;
import io.mpreg.faults.load.FlowArrivals;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.load.RecordedLoad;
import io.mpreg.faults.load.ReplicatedFlow;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.history.DeliveryAudit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A check of replicated queues on three real servers, or two with a witness, under load: cuts, a
 * rolling restart, and kills of random nodes. Beyond the audit, it limits stalls and failed sends.
 */
public final class ReplicatedKillWorkload implements Workload {
    private static final int STALL_LIMIT_MS = 5_000;
    private static final String LONG_STALLS = "stalls_over_5_s";

    /** A queue without replicas, which takes part only in the rolling restart. */
    private static final Receiver HANDED_OVER = Receiver.queue("audited.single", 1);

    private final Path root;

    public ReplicatedKillWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        // Small segments make snapshots frequent.
        RigPlan plan =
                RigPlan.of("replica", options)
                        .withDefault("mpreg.journal.segment-size", "2MiB")
                        .withDefault("mpreg.queue.replicas", "1");
        int kills = options.number("rounds", quick ? 1 : 200);
        int cuts = options.number("cuts", quick ? 1 : 3);
        int restarts = options.number("restarts", quick ? 1 : plan.nodes());
        int rate = options.number("rate", 100);
        int seed = options.number("seed", 1);
        boolean timed = options.choice("timed", "true", "false").equals("true");
        Random random = new Random(seed);
        DeliveryAudit audit = new DeliveryAudit();
        try (Rig rig = new Rig(root, plan)) {
            ReplicatedFlow flow = new ReplicatedFlow(rig, audit, seed);
            try (RecordedLoad load = new RecordedLoad(rig, audit, List.of(flow), rate)) {
                if (kills >= FaultsWorkload.ARCHIVE_FROM) {
                    rig.archiveClasses();
                }
                lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
                rig.makeWhole();
                load.start();
                rig.makeWhole();
                List<RigNode> nodes = rig.nodes();
                Rounds rounds = new Rounds(rig, load, flow, audit, lines);
                for (int i = 0; i < cuts; i++) {
                    rounds.cut(nodes.get(i % nodes.size()));
                }
                rounds.rollingRestart(restarts);
                for (int i = 0; i < kills; i++) {
                    RigNode victim = nodes.get(random.nextInt(nodes.size()));
                    TimeUnit.MILLISECONDS.sleep(random.nextInt(200));
                    rig.kill(victim);
                    if (plan.hasWitness()) {
                        // Otherwise the return of the victim could end the stall.
                        load.awaitTraffic();
                    }
                    rounds.end("kill", victim);
                }
                rounds.report(
                        timed,
                        Map.of(
                                "on",
                                plan.on(),
                                "nodes",
                                plan.nodes(),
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
    }

    /** The findings of the rounds. */
    private static final class Rounds {
        private final Rig rig;
        private final RecordedLoad load;
        private final ReplicatedFlow flow;
        private final DeliveryAudit audit;
        private final Lines lines;
        private final long began = System.nanoTime();
        private final Map<String, Series> stalls = new LinkedHashMap<>();
        private final Map<String, Long> faults = new LinkedHashMap<>();

        Rounds(Rig rig, RecordedLoad load, ReplicatedFlow flow, DeliveryAudit audit, Lines lines) {
            this.rig = rig;
            this.load = load;
            this.flow = flow;
            this.audit = audit;
            this.lines = lines;
        }

        /**
         * Cuts a node off until it has answered a send to each queue and the majority serves them
         * all.
         */
        void cut(RigNode victim) throws IOException, InterruptedException {
            rig.strike(Fault.CUT, victim);
            RigNode loser = rig.plan().hasWitness() ? rig.next(rig.awaitTakeover()) : victim;
            flow.receivers().stream()
                    .map(queue -> load.client(loser).send(List.of(queue)))
                    .toList()
                    .forEach(CompletableFuture::join);
            load.awaitTraffic();
            end("cut", victim);
        }

        void rollingRestart(int restarts) throws IOException, InterruptedException {
            List<RigNode> nodes = rig.nodes();
            flow.add(HANDED_OVER);
            for (int i = 0; i < restarts; i++) {
                RigNode node = nodes.get(i % nodes.size());
                rig.stop(node);
                fault("rolling_failed_sends", end("restart", node));
            }
            load.rest(nodes.get(0));
            Await.until(() -> "the empty queue", () -> flow.removeIfEmpty(HANDED_OVER));
            flow.forgetStalls();
            load.resume();
            load.awaitTraffic();
        }

        /** Waits for the recovery, prints the totals, and returns the number of failed sends. */
        int end(String kind, RigNode victim) throws IOException, InterruptedException {
            rig.makeWhole();
            load.awaitTraffic();
            long ofSends = flow.takeStallMillis(ReplicatedFlow.Step.CONFIRMATION);
            long stall =
                    Math.max(ofSends, flow.takeStallMillis(ReplicatedFlow.Step.ACKNOWLEDGEMENT));
            Series series = stalls.computeIfAbsent(kind, key -> new Series());
            series.add((double) stall);
            stalls.computeIfAbsent(kind + "_send", key -> new Series()).add((double) ofSends);
            // A consumer that is cut off holds its ordering keys until its node is excluded.
            fault(LONG_STALLS, (kind.equals("cut") ? ofSends : stall) > STALL_LIMIT_MS ? 1 : 0);
            List<String> failures = flow.takeFailures();
            lines.progress(
                    "%d s, %s %d of %s: stall %d ms (sends %d); so far %d sent; %d sends failed %s"
                            .formatted(
                                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                                    kind,
                                    series.rounds(),
                                    victim,
                                    stall,
                                    ofSends,
                                    audit.next(),
                                    failures.size(),
                                    failures.stream().limit(1).toList()));
            return failures.size();
        }

        private void fault(String name, long count) {
            faults.merge(name, count, Long::sum);
        }

        void report(boolean timed, Map<String, ?> settings) throws InterruptedException {
            RigNode first = rig.nodes().get(0);
            load.rest(first);
            fault("queues_not_empty", FlowArrivals.awaitEmpty(first, "").size());
            DeliveryAudit.Findings findings = audit.check();
            fault("acknowledged_back", findings.afterAcknowledgement());
            stalls.forEach((kind, series) -> lines.result(kind + "_stall_ms", series, settings));
            faults.forEach((name, count) -> lines.result(name, Series.of(count), settings));
            AuditReport.print(findings, lines, settings);
            if (!timed) {
                faults.remove(LONG_STALLS);
            }
            faults.values().removeIf(count -> count == 0);
            if (!faults.isEmpty()) {
                throw new IllegalStateException("replicated queues have failed: " + faults);
            }
        }
    }
}
