package io.mpreg.engine.rpc.fit;

import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The steps of open workflows that the deployed functions do not fit. Each node checks its own
 * workflows and puts its findings into the catalog, so every node reports the cluster's numbers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WorkflowFit {
    private static final String KIND = "misfits";
    private static final String KEY = "steps";
    private static final Form<Findings> FORM = Form.of(Findings.class);

    /** The number of steps that get an alert; those with the most workflows go first. */
    private static final int MAX_STEPS = 20;

    private record Misfit(String kind, String step, long workflows, String reason) {
        String subject() {
            return kind.isEmpty() ? step : kind + "/" + step;
        }

        Misfit plus(Misfit other) {
            return new Misfit(kind, step, workflows + other.workflows, reason);
        }

        String text() {
            return reason
                    + "; deploy the former method again until they have ended, or use 'mpreg workflow edit' if only its parameters have changed, and otherwise 'verdict' or 'cancel'";
        }
    }

    private record Findings(List<Misfit> steps) {}

    private final RemainingCalls remaining = new RemainingCalls();
    private final DeployedFunctions functions;
    private final Optional<Cluster> cluster;
    private final Map<Member, Findings> ofOthers = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private List<Misfit> announced = List.of();

    public WorkflowFit(DeployedFunctions functions, Optional<Cluster> cluster) {
        this.functions = functions;
        this.cluster = cluster;
        cluster.ifPresent(
                all ->
                        all.catalog()
                                .watch(
                                        KIND,
                                        (owner, key, value) ->
                                                ofOthers.compute(
                                                        owner,
                                                        (any, before) ->
                                                                value == null
                                                                        ? null
                                                                        : FORM.fromBytes(value))));
    }

    public RemainingCalls remaining() {
        return remaining;
    }

    public DeployedFunctions functions() {
        return functions;
    }

    /** Checks at each deployment, so that the next round of alerts has the numbers of all nodes. */
    public void follow(Declarations declarations, Executor workers) {
        declarations.watch(() -> workers.execute(() -> deployed(declarations)));
        deployed(declarations);
    }

    private synchronized void deployed(Declarations declarations) {
        functions.replace(declarations.functions());
        check();
    }

    private synchronized List<Misfit> check() {
        List<Misfit> found = new ArrayList<>();
        remaining
                .counts()
                .forEach(
                        (call, count) ->
                                functions
                                        .misfit(
                                                call.function(),
                                                call.versions(),
                                                call.args(),
                                                call.kwargs())
                                        .ifPresent(
                                                reason ->
                                                        found.add(
                                                                new Misfit(
                                                                        call.kind(),
                                                                        call.step(),
                                                                        count,
                                                                        LogText.message(reason)))));
        List<Misfit> own = summed(found);
        if (!own.equals(announced)) {
            announced = own;
            cluster.ifPresent(all -> all.catalog().put(KIND, KEY, FORM.toBytes(new Findings(own))));
        }
        return own;
    }

    private static List<Misfit> summed(List<Misfit> all) {
        Map<String, Misfit> bySubject = new HashMap<>();
        all.forEach(one -> bySubject.merge(one.subject(), one, Misfit::plus));
        return bySubject.values().stream()
                .sorted(
                        Comparator.comparingLong(Misfit::workflows)
                                .reversed()
                                .thenComparing(Misfit::subject))
                .limit(MAX_STEPS)
                .toList();
    }

    /** Reports the number of the cluster's workflows for each step that does not fit. */
    public void measure(Alerts.Readings readings) {
        List<Misfit> all = new ArrayList<>(check());
        ofOthers.values().forEach(other -> all.addAll(other.steps));
        summed(all)
                .forEach(
                        one ->
                                readings.add(
                                        AlertType.WORKFLOW_MISFIT,
                                        one.subject(),
                                        (double) one.workflows,
                                        one.text()));
    }
}
