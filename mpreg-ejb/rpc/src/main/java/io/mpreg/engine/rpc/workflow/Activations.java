package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.history.WorkflowView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The way from resident requests to their workflows. It bounds the number of requests on the heap,
 * and of those that make calls.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class Activations {

    /** The requests on the heap beyond those that make calls: they take an event, or end. */
    private static final int VISITORS = 256;

    /** The part of them that a flood of alarms may take. */
    private static final int WAKING = 64;

    final WorkflowStore store;
    final Watches watches;
    final Endings endings;
    private final Alarms alarms;

    final FunctionTurns calls;

    private final Turns waking = new Turns(WAKING);
    private final Activation.Shared forActivations;
    private final Workflow.Shared forWorkflows;
    private final Watch.Inlet inlet =
            (to, event, message) -> ask(to, workflow -> workflow.offer(event, message), false);

    /** The workflows on the heap. An entry changes under the lock of its handle. */
    private final Map<WorkflowHandle, Activation> active = new ConcurrentHashMap<>();

    Activations(WorkflowStore store, Watches watches, Endings endings) {
        this.store = store;
        this.watches = watches;
        this.endings = endings;
        this.alarms = new Alarms(store, this::rouse);
        this.calls =
                new FunctionTurns(
                        store.services.settings().parallel(),
                        store.services.memory(),
                        (resident, function) ->
                                post(resident, null, activation -> activation.grantTurn(function)));
        this.forActivations =
                new Activation.Shared(store, new Turns(VISITORS), calls, alarms, this::deactivate);
        this.forWorkflows =
                new Workflow.Shared(
                        store,
                        watches,
                        endings,
                        calls,
                        this::rouse,
                        resident -> lineUp(resident, null));
    }

    /**
     * Puts a question to the workflow of a request, once that is stored.
     *
     * @param ifEnded the answer for a request that has its result, or was refused
     */
    <T> CompletableFuture<T> ask(
            WorkflowHandle resident, Function<Workflow, CompletableFuture<T>> question, T ifEnded) {
        return askAtOnce(resident, workflow -> workflow.inItsStage(question), ifEnded);
    }

    /** Reads something of a workflow, even while it changes its stage; empty if it has ended. */
    <T> CompletableFuture<Optional<T>> read(WorkflowHandle resident, Function<Workflow, T> reader) {
        return askAtOnce(
                resident,
                workflow -> CompletableFuture.completedFuture(Optional.of(reader.apply(workflow))),
                Optional.empty());
    }

    private <T> CompletableFuture<T> askAtOnce(
            WorkflowHandle resident, Function<Workflow, CompletableFuture<T>> question, T ifEnded) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        PendingStore pending = resident.storing;
        if (pending == null) {
            askStored(resident, question, ifEnded, answer);
        } else {
            pending.then(
                    stored -> {
                        if (stored) {
                            askStored(resident, question, ifEnded, answer);
                        } else {
                            answer.complete(ifEnded);
                        }
                    });
        }
        return answer;
    }

    /**
     * Starts a request whose record has just been stored, behind the tasks that have waited for
     * that.
     */
    void begin(WorkflowHandle resident, long ref, @Nullable LoadedCall fresh) {
        PendingStore pending = Objects.requireNonNull(resident.storing);
        resident.ref = ref;
        pending.decide(true);
        resident.storing = null;
        lineUp(resident, fresh);
        pending.stored.complete(null);
    }

    private <T> void askStored(
            WorkflowHandle resident,
            Function<Workflow, CompletableFuture<T>> question,
            T ifEnded,
            CompletableFuture<T> answer) {
        post(
                resident,
                null,
                activation -> {
                    try {
                        Workflow workflow = activation.workflow();
                        if (workflow == null) {
                            answer.complete(ifEnded);
                        } else {
                            var unused =
                                    question.apply(workflow)
                                            .thenApply(answer::complete)
                                            .exceptionally(answer::completeExceptionally);
                        }
                    } catch (RuntimeException e) {
                        answer.completeExceptionally(e);
                    }
                });
    }

    private void post(
            WorkflowHandle resident, @Nullable LoadedCall fresh, Consumer<Activation> task) {
        Activation activation;
        synchronized (resident) {
            activation =
                    active.computeIfAbsent(
                            resident,
                            idle ->
                                    new Activation(
                                            forActivations,
                                            idle,
                                            (host, next) ->
                                                    load(
                                                            host,
                                                            idle,
                                                            next == null ? fresh : next,
                                                            next != null)));
            resident.active = true;
            activation.expect();
        }
        activation.post(() -> task.accept(activation));
    }

    private Workflow load(
            WorkflowHost host,
            WorkflowHandle resident,
            @Nullable LoadedCall known,
            boolean continued) {
        StoredCourse course = StoredCourse.read(resident, store, known);
        LoadedCall call = course.call();
        History history = course.history();
        if (!resident.resumed) {
            var unused = resume(resident, call, history);
        }
        return new Workflow(
                forWorkflows,
                host,
                resident,
                call,
                history,
                continued,
                new BuiltInSteps(store, resident, history, call, () -> hurry(resident)),
                new AwaitedEnds(
                        store.services,
                        resident,
                        history,
                        call.caller(),
                        () -> hurry(resident),
                        end -> offer(resident, end)));
    }

    private void offer(WorkflowHandle resident, Fact.OtherEnd end) {
        post(
                resident,
                null,
                activation ->
                        Optional.ofNullable(activation.workflow())
                                .ifPresent(workflow -> workflow.offer(end)));
    }

    private void deactivate(WorkflowHandle resident) {
        active.remove(resident);
        resident.active = false;
    }

    /**
     * Activates a request in its turn; a new one before those that an alarm or a start has woken.
     *
     * @param fresh the request, which spares its reading if a turn is free now
     */
    void lineUp(WorkflowHandle resident, @Nullable LoadedCall fresh) {
        synchronized (resident) {
            if (resident.inLine || store.isClosed()) {
                return;
            }
            resident.inLine = true;
        }
        if (waking.tryTake()) {
            grant(resident, fresh);
        } else {
            waking.take(() -> grant(resident, null), fresh != null);
        }
    }

    private void grant(WorkflowHandle resident, @Nullable LoadedCall fresh) {
        synchronized (resident) {
            resident.inLine = false;
        }
        post(resident, fresh, activation -> waking.giveBack());
    }

    /**
     * Takes a request over from a former owner. One that only waits gets its alarm, and needs no
     * activation. The future completes when its waits listen.
     */
    CompletableFuture<?> recover(WorkflowHandle resident) {
        resident.begun = resident.facts().length > 0;
        resident.uncertainUntil = store.now();
        resident.resumed = false;
        try {
            StoredCourse course = StoredCourse.read(resident, store, null);
            LoadedCall call = course.call();
            History history = course.history();
            resident.uncertainUntil = store.now(resident);
            long quietUntil = new Waits(history, call.request()).quietUntil();
            if (quietUntil > store.now(resident)) {
                alarms.set(resident, quietUntil);
            }
            return resume(resident, call, history);
        } catch (MpregException unreadable) {
            // Its activation tries again, and reports it as stuck.
            return CompletableFuture.completedFuture(true);
        }
    }

    /** Lets the recovered requests go on, in the order of their submission. */
    void start(List<WorkflowHandle> recovered) {
        recovered.stream()
                .filter(one -> one.wakeAt == Waits.NEVER)
                .forEach(one -> lineUp(one, null));
        alarms.start();
    }

    /** Begins the waits of a recovered request. */
    private CompletableFuture<?> resume(WorkflowHandle resident, LoadedCall call, History history) {
        resident.resumed = true;
        resident.countIn(store.services.fit().remaining(), history);
        // The clock of the former owner may have been ahead.
        resident.uncertainUntil =
                history.starts.areStored()
                        ? 0
                        : Math.max(resident.uncertainUntil, history.latest());
        Waits waits = new Waits(history, call.request());
        resident.state = WorkflowView.state(history, false);
        resident.moveTo(history, false);
        resident.cause = WorkflowView.cause(history, waits).orElse(null);
        return watches.begin(resident, watchesOf(resident, call, waits::isOpen));
    }

    List<Watch> watchesOf(WorkflowHandle resident, LoadedCall call, IntPredicate wanted) {
        return call.graph().events().stream()
                .filter(event -> !event.isSignal() && wanted.test(event.index()))
                .flatMap(
                        event ->
                                Waits.patterns(event, call.request())
                                        .map(
                                                pattern ->
                                                        new Watch(
                                                                inlet,
                                                                resident,
                                                                event,
                                                                pattern,
                                                                call.stored()
                                                                        .moment()
                                                                        .orElse(null))))
                .toList();
    }

    /** Ends the pause of a request that waits for another. */
    void hurry(WorkflowHandle resident) {
        resident.hurried = true;
        if (resident.storing == null) {
            rouse(resident);
        }
    }

    /** Lets a workflow look at what is due. */
    void rouse(WorkflowHandle resident) {
        if (resident.isActive()) {
            post(resident, null, activation -> {});
        } else {
            lineUp(resident, null);
        }
    }

    /** Ends the activations of a store that has closed. */
    void close(Collection<WorkflowHandle> residents) {
        calls.clear();
        waking.clear();
        alarms.close();
        for (WorkflowHandle resident : residents) {
            if (resident.isActive()) {
                post(resident, null, any -> {});
            }
        }
    }
}
