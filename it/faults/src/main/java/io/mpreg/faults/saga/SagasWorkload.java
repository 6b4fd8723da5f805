package io.mpreg.faults.saga;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.saga.SagaRun.Trouble;
import io.mpreg.faults.saga.steps.SagaLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A check: sagas with failing steps go through kills, cuts, restarts and redeployments of their
 * application. Each must end as its script demands, with its effects undone in order, without
 * another run of a stored step, and with one announcement.
 */
public final class SagasWorkload implements Workload {

    /** The faults, which repeat in this order. */
    private static final String CYCLE =
            "kill,redeploy,cut,stop,cut,redeploy-all,kill,cut,redeploy,kill-all";

    private static final int ARCHIVE_FROM = 10;
    private static final int EXAMPLES = 5;

    private final Path root;

    public SagasWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int sagas = options.number("sagas", options.quick() ? 300 : 10_000);
        int rounds = options.number("rounds", options.quick() ? 3 : 20);
        int seed = options.number("seed", 1);
        if (rounds < 1 || sagas < rounds) {
            throw new UsageException("--set rounds takes 1 to the number of sagas, not " + rounds);
        }
        RigPlan given = RigPlan.of("sagas", options);
        int replicas =
                options.choice("replicated", "true", "false").equals("true") ? given.replicas() : 1;
        RigPlan plan =
                given.withDefault("mpreg.queue.replicas", "mpreg.rpc.#=" + replicas)
                        .withDefault("mpreg.rpc.durable-results", Integer.toString(2 * sagas));
        List<Trouble> cycle = cycle(options, plan);
        Map<String, ?> settings =
                Map.of(
                        "on", plan.on(),
                        "nodes", plan.nodes(),
                        "replicas", replicas,
                        "rounds", rounds,
                        "seed", seed);

        SagaLog log = new SagaLog(new Servers(root).fresh("sagas-history"));
        Files.createFile(log.file());
        StepsApplication application = new StepsApplication(root, log);
        try (Rig rig = new Rig(root, plan, List.of(application.pack()));
                SagaLoad load = new SagaLoad(rig, log)) {
            if (rounds >= ARCHIVE_FROM) {
                rig.archiveClasses();
            }
            lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
            rig.makeWhole();
            application.await(rig.nodes());
            load.start(replicas);
            SagaRun run = new SagaRun(rig, application, log, load, seed);
            try {
                play(run, load, cycle, new Plan(rounds, sagas), lines);
                run.judge(lines, settings);
            } catch (IllegalStateException e) {
                load.describeOpen(EXAMPLES).forEach(lines::progress);
                throw e;
            }
        }
    }

    private record Plan(int rounds, int sagas) {}

    private static List<Trouble> cycle(Options options, RigPlan plan) {
        List<String> labels = Stream.of(Trouble.values()).map(Trouble::label).toList();
        List<String> chosen = Options.names(options.settings().getOrDefault("faults", CYCLE));
        if (!labels.containsAll(chosen)) {
            throw new UsageException("--set faults takes some of " + labels + ", not " + chosen);
        }
        List<Trouble> cycle =
                chosen.stream()
                        .map(label -> Trouble.values()[labels.indexOf(label)])
                        .filter(trouble -> trouble != Trouble.CUT || plan.nodes() > 1)
                        .toList();
        if (cycle.isEmpty()) {
            throw new UsageException("--set faults=cut needs two nodes or more");
        }
        return cycle;
    }

    private static void play(
            SagaRun run, SagaLoad load, List<Trouble> cycle, Plan plan, Lines lines)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        int told = 0;
        for (int round = 0; round < plan.rounds; round++) {
            int sagas = (plan.sagas + round) / plan.rounds;
            String name = run.round(cycle.get(round % cycle.size()), sagas);
            List<String> violations = run.violations();
            violations.stream().skip(told).limit(EXAMPLES).forEach(lines::progress);
            told = violations.size();
            lines.progress(
                    "%d s, round %d, %s: %d confirmed, %d announced, %d violations"
                            .formatted(
                                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                                    round + 1,
                                    name,
                                    load.confirmed(),
                                    load.announced(),
                                    told));
        }
    }
}
