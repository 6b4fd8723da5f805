package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.run.OpenRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The facts of one workflow on their way to storage. A fact enters the history only when it is
 * durable, so nothing follows from a fact that a crash could take back. Not thread-safe.
 */
final class FactWriter {

    private final WorkflowStore store;
    private final WorkflowHandle resident;
    private final History history;
    private final SerialExecutor<Runnable> serial;
    private final Function<Fact, List<Integer>> startsWith;
    private final List<Fact> underWay = new ArrayList<>(2);

    /** The calls whose starts are under way. */
    private final List<Integer> starting = new ArrayList<>(1);

    /** The number of those writes that the store has refused at least once. */
    private int refused;

    private String refusal = "";

    /**
     * Creates a writer.
     *
     * @param startsWith gives the steps whose starts share the record of a fact
     */
    FactWriter(
            WorkflowStore store,
            WorkflowHandle resident,
            History history,
            SerialExecutor<Runnable> serial,
            Function<Fact, List<Integer>> startsWith) {
        this.startsWith = startsWith;
        this.store = store;
        this.resident = resident;
        this.history = history;
        this.serial = serial;
    }

    /** Stores a fact, however long it takes. The future fails only if the store closes. */
    CompletableFuture<Boolean> write(Fact fact, Payload value) {
        return write(fact, value, failure -> {});
    }

    /** Stores the decision of a caller, whose future fails at the first refusal. */
    CompletableFuture<Boolean> decide(Fact fact) {
        return decide(fact, Payload.NULL);
    }

    /** Stores a decision with a value. */
    CompletableFuture<Boolean> decide(Fact fact, Payload value) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        var unused =
                write(
                                fact,
                                value,
                                failure ->
                                        answer.completeExceptionally(
                                                MpregException.of(
                                                        failure.code(),
                                                        "the decision is not stored yet, and acts if it can be before this node stops: "
                                                                + failure.getMessage(),
                                                        Map.of(
                                                                "requestId",
                                                                resident.id,
                                                                "uncertain",
                                                                true))))
                        .thenApply(answer::complete)
                        .exceptionally(answer::completeExceptionally);
        return answer;
    }

    private CompletableFuture<Boolean> write(
            Fact fact, Payload value, Consumer<MpregException> onRefusal) {
        FactRecord record =
                new FactRecord(
                        resident.id,
                        resident.since,
                        fact,
                        value,
                        startsWith.apply(fact),
                        history.round.present().number());
        Payload encoded = record.encode();
        List<Integer> started =
                fact instanceof Fact.Start start && !start.withdrawn()
                        ? List.of(start.call())
                        : record.starts();
        starting.addAll(started);
        return keep(
                fact,
                encoded,
                onRefusal,
                ref -> {
                    starting.removeAll(started);
                    resident.addFact(ref);
                    long replaced = history.add(record, ref);
                    if (replaced != History.UNSTORED) {
                        resident.removeFact(replaced);
                        store.discard(replaced);
                    }
                });
    }

    /**
     * Stores the beginning of a stage, which is no part of this history, and then runs a task of
     * the workflow.
     */
    void writeStage(
            Fact.Stage stage,
            Payload plan,
            List<Integer> starts,
            Consumer<MpregException> onRefusal,
            ObjLongConsumer<FactRecord> stored) {
        FactRecord record =
                new FactRecord(resident.id, resident.since, stage, plan, starts, stage.number());
        var unused =
                keep(
                        stage,
                        record.encode(),
                        onRefusal,
                        ref -> {
                            resident.addFact(ref);
                            stored.accept(record, ref);
                        });
    }

    /** Stores the end of the request, and then passes its reference to a task of the workflow. */
    void writeEnd(Fact.End end, Payload record, LongConsumer stored) {
        var unused = keep(end, record, failure -> {}, stored);
    }

    private CompletableFuture<Boolean> keep(
            Fact fact, Payload record, Consumer<MpregException> onRefusal, LongConsumer stored) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        AtomicBoolean wasRefused = new AtomicBoolean();
        underWay.add(fact);
        var unused =
                store.keep(
                                record,
                                failure -> {
                                    wasRefused.set(true);
                                    serial.offer(
                                            () -> {
                                                refused++;
                                                refusal =
                                                        "its progress cannot be stored: "
                                                                + failure.getMessage();
                                            });
                                    onRefusal.accept(failure);
                                })
                        .whenComplete(
                                (ref, failure) -> {
                                    if (failure != null || store.isClosed()) {
                                        done.completeExceptionally(OpenRequests.stopping());
                                        return;
                                    }
                                    serial.offer(
                                            () -> {
                                                underWay.remove(fact);
                                                refused -= wasRefused.get() ? 1 : 0;
                                                stored.accept(ref);
                                            });
                                    done.complete(true);
                                });
        return done;
    }

    boolean isIdle() {
        return underWay.isEmpty();
    }

    /** Returns the facts of a kind that are not durable yet. */
    <F extends Fact> Stream<F> underWay(Class<F> kind) {
        return underWay.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Returns whether an outcome, a pause or a start of a call is under way. */
    boolean concerns(int call) {
        for (Fact fact : underWay) {
            if ((fact instanceof Fact.Outcome outcome && outcome.call() == call)
                    || (fact instanceof Fact.Pause pause && pause.call() == call)
                    || (fact instanceof Fact.Start start && start.call() == call)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether an edit of a call's arguments is under way. */
    boolean edits(int call) {
        for (Fact fact : underWay) {
            if (fact instanceof Fact.Edit edit && edit.call() == call) {
                return true;
            }
        }
        return false;
    }

    /** Returns the calls whose starts are under way, which the caller must not change. */
    List<Integer> starting() {
        return starting;
    }

    /** Returns whether an outcome is under way that passes a test. */
    boolean storesOutcome(Predicate<Fact.Outcome> test) {
        for (Fact fact : underWay) {
            if (fact instanceof Fact.Outcome outcome && test.test(outcome)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the reason why a write has to be repeated; empty if none has to. */
    Optional<String> trouble() {
        return refused > 0 ? Optional.of(refusal) : Optional.empty();
    }
}
