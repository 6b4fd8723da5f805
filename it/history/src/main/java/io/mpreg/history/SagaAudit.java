package io.mpreg.history;

import static io.mpreg.history.SagaEntry.UNDO;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The history of sagas in the order in which it happened, and its check.
 *
 * <p>A call may be repeated until its outcome is <i>known to be stored</i>: a call that depends on
 * it has started, a node has shown it as succeeded, or the end has been announced. Functions are
 * idempotent, so a call has its effect with the first run that succeeds.
 *
 * <table>
 *   <caption>Violations</caption>
 *   <tr><td>{@code unfinished}<td>a confirmed saga has no result
 *   <tr><td>{@code wrong}<td>a result or an announcement has another state than the script demands
 *   <tr><td>{@code incomplete}<td>after the end, a step lacks its effect or an effect is not undone
 *   <tr><td>{@code needless}<td>a compensation ran without an effect, or in a saga that succeeds
 *   <tr><td>{@code early}<td>a step ran before its dependency, a compensation before that of a
 *       dependant, or an announcement came before the last effect
 *   <tr><td>{@code rerun}<td>a call started although its outcome was known to be stored
 *   <tr><td>{@code diverged}<td>a call had two idempotency keys, or passed on two values or one
 *       that it never had
 *   <tr><td>{@code unannounced}<td>a result has no message
 *   <tr><td>{@code doubled}<td>it has two ids, or its acknowledgement counted twice
 * </table>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SagaAudit {

    private final Map<String, Saga> sagas = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int runs;
    private int failures;
    private int repeats;

    /**
     * A step of a script. An awaited event is a step too, which is done before it is published.
     *
     * @param dependsOn the steps that it follows directly
     * @param undoable whether it has a compensation
     */
    public record Step(String name, List<String> dependsOn, boolean undoable) {}

    /**
     * The counts of runs of steps and compensations.
     *
     * @param repeats the runs that followed a successful one and were no violation
     */
    public record Runs(int all, int failures, int repeats) {}

    /** Adds the script of a saga, which either succeeds or is compensated. */
    public synchronized void expect(String saga, List<Step> steps, boolean succeeds) {
        sagas.put(saga, new Saga(saga, steps, succeeds));
    }

    /** Adds the next entry, which must belong to an expected saga. */
    public synchronized void record(SagaEntry entry) {
        Saga saga = sagas.get(entry.saga());
        if (saga == null) {
            throw new IllegalArgumentException("no script explains " + entry.line());
        }
        switch (entry.kind()) {
            case CONFIRMED -> saga.confirmed = true;
            case STARTED -> saga.started(entry.call(), entry.detail());
            case PASSED -> saga.passed(entry.call(), entry.detail());
            case DONE -> saga.done(entry.call(), entry.detail());
            case FAILED -> failures++;
            case SHOWN -> saga.stored(entry.call(), "a node had shown it as succeeded");
            case ANNOUNCED -> saga.announced(entry.call(), entry.detail());
            case ACKNOWLEDGED -> saga.acknowledgements++;
            case ENDED -> saga.ended(entry.detail());
        }
    }

    public synchronized Runs runs() {
        return new Runs(runs, failures, repeats);
    }

    /** Returns the violations that no later entry can mend. */
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    /**
     * Checks a complete history. Sagas with a result count as succeeded, and those with neither a
     * result nor a confirmation as uncertain.
     */
    public synchronized AuditResult check() {
        List<String> all = new ArrayList<>(violations);
        int ended = 0;
        int uncertain = 0;
        for (Saga saga : sagas.values()) {
            saga.checkEnd(all);
            ended += saga.ended ? 1 : 0;
            uncertain += saga.ended || saga.confirmed ? 0 : 1;
        }
        return new AuditResult(ended, uncertain, all);
    }

    /** The runs of a step or a compensation. */
    private static final class Call {
        final Set<String> values = new HashSet<>();
        boolean started;
        String key = "";
        String passed = "";

        /** The evidence that its outcome is stored; empty without any. */
        String stored = "";
    }

    private final class Saga {
        private final String id;
        private final Map<String, Step> steps = new LinkedHashMap<>();
        private final boolean succeeds;
        private final Map<String, Call> calls = new HashMap<>();
        private final Set<String> messages = new HashSet<>();
        private List<String> owedAtAnnouncement = List.of();
        private boolean confirmed;
        private boolean ended;
        private int acknowledgements;

        Saga(String id, List<Step> script, boolean succeeds) {
            this.id = id;
            this.succeeds = succeeds;
            script.forEach(step -> steps.put(step.name, step));
        }

        private Call call(String name) {
            return calls.computeIfAbsent(name, unused -> new Call());
        }

        private boolean isDone(String name) {
            return !call(name).values.isEmpty();
        }

        private Step step(String name) {
            Step step = steps.get(name);
            if (step == null) {
                throw new IllegalArgumentException(id + " has no step '" + name + "'");
            }
            return step;
        }

        /** Returns the steps that a step follows, directly or not. */
        private Stream<String> before(String name) {
            return step(name).dependsOn.stream()
                    .flatMap(one -> Stream.concat(Stream.of(one), before(one)))
                    .distinct();
        }

        private String text(String kind, String what) {
            return kind + ": " + id + " " + what;
        }

        private void violate(String kind, String what) {
            violations.add(text(kind, what));
        }

        void stored(String name, String evidence) {
            if (call(name).stored.isEmpty()) {
                call(name).stored = evidence;
            }
        }

        void started(String name, String key) {
            Call call = call(name);
            runs++;
            if (!call.stored.isEmpty()) {
                violate("rerun", name + " started after " + call.stored);
            } else if (isDone(name)) {
                repeats++;
            }
            if (call.started && !call.key.equals(key)) {
                violate("diverged", name + " has the keys " + call.key + " and " + key);
            }
            call.started = true;
            call.key = key;
            if (name.endsWith(UNDO)) {
                undoing(name.substring(0, name.length() - UNDO.length()));
            } else {
                step(name).dependsOn.forEach(one -> follow(one, name));
            }
        }

        private void follow(String earlier, String later) {
            if (isDone(earlier)) {
                stored(earlier, later + " had started");
            } else {
                violate("early", later + " started before " + earlier + " was done");
            }
        }

        private void undoing(String name) {
            if (succeeds || !isDone(name)) {
                violate("needless", name + UNDO + " started");
            }
            stored(name, name + UNDO + " had started");
            for (Step step : steps.values()) {
                if (step.undoable
                        && isDone(step.name)
                        && before(step.name).anyMatch(name::equals)) {
                    follow(step.name + UNDO, name + UNDO);
                }
            }
        }

        void passed(String name, String value) {
            Call call = call(name);
            if (!call.values.contains(value)) {
                violate("diverged", name + " passed on " + value + ", but had " + call.values);
            } else if (!call.passed.isEmpty() && !call.passed.equals(value)) {
                violate("diverged", name + " passed on " + call.passed + " and " + value);
            }
            call.passed = value;
        }

        void done(String name, String value) {
            if (!isDone(name) && !name.endsWith(UNDO) && step(name).undoable) {
                before(name)
                        .filter(one -> call(one + UNDO).started)
                        .forEach(
                                one ->
                                        violate(
                                                "early",
                                                one + UNDO + " started while " + name + " ran"));
            }
            call(name).values.add(value);
        }

        void announced(String messageId, String state) {
            if (messages.isEmpty()) {
                owedAtAnnouncement = owed();
                for (String name : steps.keySet()) {
                    stored(name, "the announcement of the end");
                    stored(name + UNDO, "the announcement of the end");
                }
            }
            if (messages.add(messageId)) {
                checkState("was announced", state);
            }
        }

        void ended(String state) {
            ended = true;
            checkState("ended", state);
        }

        private void checkState(String verb, String state) {
            String demanded = succeeds ? "SUCCEEDED" : "COMPENSATED";
            if (!state.equals(demanded)) {
                violate("wrong", verb + " as " + state + ", not " + demanded);
            }
        }

        /** Returns the calls that the end demands, and that are not done. */
        private List<String> owed() {
            return steps.values().stream()
                    .filter(step -> succeeds || (step.undoable && isDone(step.name)))
                    .map(step -> succeeds ? step.name : step.name + UNDO)
                    .filter(name -> !isDone(name))
                    .toList();
        }

        void checkEnd(List<String> all) {
            if (messages.size() > 1 || acknowledgements > 1) {
                all.add(
                        text(
                                "doubled",
                                "has the messages %s and %d acknowledgements"
                                        .formatted(messages, acknowledgements)));
            }
            if (!ended) {
                if (confirmed || !messages.isEmpty()) {
                    all.add(text("unfinished", "has no result, and owes " + owed()));
                }
                return;
            }
            if (messages.isEmpty()) {
                all.add(text("unannounced", "has a result, but no message"));
            }
            if (!owed().isEmpty()) {
                all.add(text("incomplete", "ended without " + owed()));
            } else if (!owedAtAnnouncement.isEmpty()) {
                all.add(text("early", "was announced before " + owedAtAnnouncement));
            }
        }
    }
}
