package io.mpreg.faults.cluster;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Build;
import io.mpreg.faults.load.AuditReport;
import io.mpreg.faults.load.NameFlow;
import io.mpreg.faults.rig.DatabaseFault;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.history.DeliveryAudit.Findings;
import io.mpreg.history.DeliveryAudit.Kind;
import io.mpreg.history.StreamAudit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A check: a cluster goes through rolling restarts and seeded random faults under a recorded load.
 * No message may be lost, doubled, reordered or falsely confirmed, and all readers of a stream must
 * see the same offsets without a silent gap. Locks, counters and atomic cache operations must be
 * linearizable, and each due time of a schedule must be one message. The last faults are a long
 * pause of the registry's leader and a stop of all nodes.
 */
public final class FaultsWorkload implements Workload {
    /** The number of rounds from which an archive of classes pays. */
    static final int ARCHIVE_FROM = 10;

    /** The share of the cuts and pauses that outlast the cluster's failure timeout. */
    private static final double LONG_SHARE = 0.4;

    /**
     * The delay of every other join in the rolling restarts, which may else precede all clients.
     */
    private static final Duration LATE_JOIN = Duration.ofMillis(500);

    /** The long pause of the registry's leader, which outlasts the timeouts of 30 s. */
    private static final int SLEEP_SECONDS = 35;

    /** The time between the stop of all nodes and their start. */
    private static final Duration OUTAGE = Duration.ofSeconds(5);

    private static final int EXAMPLES = 5;

    private final Path root;

    private record Round(Fault fault, int victim, Duration hold) {}

    public FaultsWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        RigPlan plan =
                NameFlow.replicating(RigPlan.of("faults", options))
                        // With the default no fault would last long enough to miss a due time.
                        .withDefault("mpreg.schedule.missed-after", "2s")
                        .withFederation(options.choice("link", "true", "false").equals("true"));
        List<Fault> possible = Stream.of(Fault.values()).filter(one -> one.fits(plan)).toList();
        String chosen = options.settings().get("faults");
        List<Fault> faults = chosen == null ? possible : Fault.parse(chosen, possible);
        int restarts = options.number("restarts", options.quick() ? 1 : 50);
        int count = options.number("rounds", options.quick() ? 2 : 100);
        int seed = options.number("seed", 1);
        Duration sleep =
                Duration.ofSeconds(options.number("sleep", options.quick() ? 0 : SLEEP_SECONDS));
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < restarts; i++) {
            rounds.add(
                    new Round(
                            Fault.STOP, i % plan.nodes(), i % 2 == 0 ? LATE_JOIN : Duration.ZERO));
        }
        Random random = new Random(seed);
        for (int i = 0; i < count; i++) {
            Fault fault = faults.get(random.nextInt(faults.size()));
            rounds.add(new Round(fault, random.nextInt(plan.nodes()), hold(fault, random)));
        }
        Map<String, ?> settings =
                Map.of(
                        "on", plan.on(),
                        "nodes", plan.nodes(),
                        "restarts", restarts,
                        "rounds", count,
                        "seed", seed);
        try (Rig rig = new Rig(root, plan)) {
            rig.troubleDatabase(DatabaseFault.of(options), lines::progress);
            if (options.settings().containsKey("delay")) {
                rig.delay(Duration.ofMillis(options.number("delay", 1, 1000)));
            }
            if (rounds.size() >= ARCHIVE_FROM) {
                rig.archiveClasses();
            }
            String from = options.settings().get("from");
            if (from != null) {
                rig.beginWith(Build.ofEar(Path.of(from)));
            }
            lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
            try (FaultRun run = new FaultRun(rig, options.number("rate", 15), seed)) {
                if (plan.replicas() == 1) {
                    lines.skipped("replicated names", "they need three nodes");
                }
                run.once()
                        .obstacle()
                        .ifPresent(why -> lines.skipped("locks, counters and schedules", why));
                run.start();
                List<Callable<String>> steps = new ArrayList<>();
                for (Round round : rounds) {
                    RigNode victim = rig.nodes().get(round.victim);
                    steps.add(() -> run.round(round.fault, victim, round.hold));
                }
                if (run.once().obstacle().isEmpty()) {
                    if (!sleep.isZero() && faults.contains(Fault.PAUSE)) {
                        steps.add(() -> run.round(Fault.PAUSE, registryLeader(rig), sleep));
                    }
                    steps.add(() -> run.stopAll(OUTAGE));
                }
                play(steps, run, lines);
                judge(run, lines, settings);
            }
        }
    }

    private static RigNode registryLeader(Rig rig) {
        String id = rig.nodes().get(0).probe().registry().text("leader", "");
        return rig.nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the registry has no leader"));
    }

    /** Ends the load, prints the findings of all audits, and throws if there is a violation. */
    static void judge(FaultRun run, Lines lines, Map<String, ?> settings)
            throws InterruptedException {
        Map<String, String> backlog = run.drain();
        lines.result("unhandled", Series.of(run.unhandled()), settings);
        List<StreamAudit.Violation> ofStreams = AuditReport.print(run.streams(), lines, settings);
        run.once().print(lines, settings);
        AuditReport.print(run.findings(), lines, settings);
        List<String> ofOnce = run.once().violations();
        if (!ofOnce.isEmpty()) {
            throw new IllegalStateException(ofOnce.size() + " violations; " + ofOnce.get(0));
        }
        if (!ofStreams.isEmpty()) {
            throw new IllegalStateException(
                    ofStreams.size() + " violations of offsets; " + ofStreams.get(0).text());
        }
        if (!backlog.isEmpty()) {
            throw new IllegalStateException("queues have not become empty: " + backlog);
        }
    }

    private static Duration hold(Fault fault, Random random) {
        boolean excluding = random.nextDouble() < LONG_SHARE;
        Duration hold = Duration.ofMillis(random.nextInt(1_500) + (excluding ? 7_000L : 200L));
        return random.nextBoolean() && fault.endsProcess() ? Duration.ZERO : hold;
    }

    private static void play(List<Callable<String>> rounds, FaultRun run, Lines lines)
            throws Exception {
        long began = System.nanoTime();
        Set<String> told = new HashSet<>();
        for (Callable<String> round : rounds) {
            String name;
            try {
                name = round.call();
            } catch (IllegalStateException e) {
                lines.progress(
                        run.phase() + " did not end; with those on their way: " + run.findings());
                throw e;
            } finally {
                run.once().violations().stream()
                        .filter(told::add)
                        .limit(EXAMPLES)
                        .forEach(lines::progress);
            }
            Findings findings = run.findings();
            lines.progress(
                    "%d s, %s: %d confirmed, %d other violations than losses"
                            .formatted(
                                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                                    name,
                                    findings.confirmed(),
                                    findings.violations().size()
                                            - findings.count(Kind.LOST)
                                            + told.size()));
        }
    }
}
