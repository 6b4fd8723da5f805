package io.mpreg.faults.saga;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.saga.steps.SagaLog;
import io.mpreg.history.AuditResult;
import io.mpreg.history.SagaAudit;
import io.mpreg.history.SagaEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Faults of a rig under sagas, one at a time, and the audit of their history. */
final class SagaRun {

    /** Half of the sagas of a round come in this time, two thirds of which precede the fault. */
    private static final Duration BURST = Duration.ofSeconds(3);

    /** The time for the other half, which meets the absence and the return of the node. */
    private static final Duration TRICKLE = Duration.ofSeconds(15);

    private static final List<Fault> CUTS =
            List.of(Fault.CUT, Fault.CUT_OUT, Fault.CUT_IN, Fault.CUT_PAIR);

    private static final int EXAMPLES = 10;

    /** A kind of fault. */
    enum Trouble {
        KILL,
        REDEPLOY,
        CUT,
        STOP,
        REDEPLOY_ALL,
        KILL_ALL;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Rig rig;
    private final StepsApplication application;
    private final SagaLog log;
    private final SagaLoad load;
    private final BankSagas bank;
    private final Random scripts;
    private final Random faults;
    private final SagaAudit audit = new SagaAudit();
    private int drawn;
    private int compensated;
    private long auditedBytes;

    SagaRun(Rig rig, StepsApplication application, SagaLog log, SagaLoad load, long seed) {
        this.rig = rig;
        this.application = application;
        this.log = log;
        this.load = load;
        bank = new BankSagas(load, log.folder());
        scripts = new Random(seed);
        faults = new Random(scripts.nextLong());
    }

    private List<SagaScript> draw(int count) {
        List<SagaScript> sagas = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            SagaScript saga = SagaScript.draw("saga-" + drawn++, scripts);
            audit.expect(saga.id(), saga.steps(), saga.succeeds());
            compensated += saga.succeeds() ? 0 : 1;
            sagas.add(saga);
        }
        return sagas;
    }

    /**
     * Makes a fault among new sagas, and waits until the cluster is whole and most have ended.
     *
     * @return the name of the round
     */
    String round(Trouble trouble, int sagas) throws IOException, InterruptedException {
        bank.release(sagas / 4, BURST, trouble == Trouble.CUT);
        load.release(draw(sagas / 2), BURST);
        load.release(draw(sagas - sagas / 2), TRICKLE);
        TimeUnit.MILLISECONDS.sleep(BURST.toMillis() * 2 / 3);
        RigNode any = rig.nodes().get(faults.nextInt(rig.nodes().size()));
        RigNode victim = faults.nextInt(3) > 0 ? load.runner().orElse(any) : any;
        String name = strike(trouble, victim);
        rig.makeWhole();
        application.await(rig.nodes());
        // The rest meets the next fault, in its waits and pauses.
        load.awaitOpen(sagas / 2);
        bank.awaitEnds();
        return name;
    }

    private String strike(Trouble trouble, RigNode victim)
            throws IOException, InterruptedException {
        String whom =
                victim + (load.runner().filter(victim::equals).isPresent() ? " (runner)" : "");
        switch (trouble) {
            case KILL -> rig.kill(victim);
            case STOP -> rig.strike(Fault.STOP, victim);
            case REDEPLOY -> application.redeploy(List.of(victim));
            case REDEPLOY_ALL -> {
                application.redeploy(rig.nodes());
                return trouble.label();
            }
            case KILL_ALL -> {
                rig.kill(rig.nodes());
                return trouble.label();
            }
            case CUT -> {
                List<Fault> cuts = CUTS.stream().filter(cut -> cut.fits(rig.plan())).toList();
                Fault cut = cuts.get(faults.nextInt(cuts.size()));
                // Two of three outlast the failure timeout of the cluster.
                long millis = faults.nextInt(1_500) + (faults.nextInt(3) > 0 ? 7_000L : 1_000L);
                rig.strike(cut, victim);
                TimeUnit.MILLISECONDS.sleep(millis);
                return cut.label() + " of " + whom + " for " + millis + " ms";
            }
        }
        return trouble.label() + " of " + whom;
    }

    /** Audits the new lines of the history, and returns all violations so far. */
    List<String> violations() throws IOException {
        try (InputStream in = Files.newInputStream(log.file())) {
            in.skipNBytes(auditedBytes);
            String text = new String(in.readAllBytes(), US_ASCII);
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            whole.lines().map(SagaEntry::parse).forEach(audit::record);
            auditedBytes += whole.length();
        }
        return audit.violations();
    }

    /** Waits for the last sagas, prints the counts, and throws for a violation. */
    void judge(Lines lines, Map<String, ?> settings) throws IOException, InterruptedException {
        Map<String, String> backlog = load.finish();
        violations();
        AuditResult result = audit.check();
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put("confirmed", load.confirmed());
        counts.put("ended", result.succeeded());
        counts.put("scripted_to_fail", compensated);
        counts.put("repeated_requests", load.repeated());
        counts.put("runs", audit.runs().all());
        counts.put("failed_runs", audit.runs().failures());
        counts.put("repeated_runs", audit.runs().repeats());
        List<String> wrong = bank.wrongBalances();
        counts.put("bank_succeeded", bank.count(WorkflowState.SUCCEEDED));
        counts.put("bank_compensated", bank.count(WorkflowState.COMPENSATED));
        counts.put("wrong_balances", wrong.size());
        counts.put("violations", result.violations().size());
        counts.forEach((metric, count) -> lines.result(metric, Series.of(count), settings));
        result.violations().stream().limit(EXAMPLES).forEach(lines::progress);
        if (!wrong.isEmpty()) {
            throw new IllegalStateException(wrong.size() + " wrong balances; " + wrong.get(0));
        }
        if (!result.violations().isEmpty()) {
            throw new IllegalStateException(
                    "%d violations, see %s; %s"
                            .formatted(
                                    result.violations().size(),
                                    log.file(),
                                    result.violations().get(0)));
        }
        if (result.uncertain() > 0 || !backlog.isEmpty()) {
            throw new IllegalStateException(
                    result.uncertain() + " submissions were never confirmed; backlog: " + backlog);
        }
    }
}
