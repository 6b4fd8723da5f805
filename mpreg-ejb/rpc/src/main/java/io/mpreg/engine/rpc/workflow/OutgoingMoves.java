package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.workflow.MoveStep.Answer;
import io.mpreg.engine.rpc.workflow.MoveStep.Kind;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.text.LogText;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the requests of a store to another, each while none of its calls runs.
 *
 * <pre>
 * halt       it starts no call, but still takes its events
 * OFFER      the target collects them too; those from before are stored here
 * FACT ...
 * departure  a record that keeps it halted, also after a crash, until the target has answered
 * ADOPT      the target runs it
 * removal    of the request; after RELEASE, of the departure
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class OutgoingMoves {

    private static final int PARALLEL = 16;

    /** Many more than can leave while one question is being answered. */
    private static final int REMEMBERED = 4_096;

    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final WorkflowStore store;
    private final Admission open;
    private final ResultIndex results;
    private final Activations activations;
    private final BiConsumer<Resident, CompletableFuture<?>> gone;
    private final Set<Resident> moving = ConcurrentHashMap.newKeySet();

    /** The departures of the requests that the target may have. */
    private final Map<Resident, Long> inDoubt = new ConcurrentHashMap<>();

    /** The ids of removed requests, by the departures that they have left. */
    private final Map<Long, String> unreleased = new ConcurrentHashMap<>();

    private final Set<String> left =
            Collections.synchronizedSet(RecentMap.setOfLastAdded(REMEMBERED));

    OutgoingMoves(
            Admission open,
            ResultIndex results,
            Activations activations,
            BiConsumer<Resident, CompletableFuture<?>> gone) {
        this.store = activations.store;
        this.open = open;
        this.results = results;
        this.activations = activations;
        this.gone = gone;
    }

    /** Takes a departure that an earlier period has left. */
    void recover(long ref, FactRecord departure) {
        Resident resident = open.find(departure.requestId());
        if (resident == null || resident.since != departure.since()) {
            unreleased.put(ref, departure.requestId());
        } else {
            inDoubt.put(resident, ref);
            keepHalted(resident);
        }
    }

    /** Returns whether a request has just moved away, so that the target answers for it. */
    public boolean hasLeft(String id) {
        return left.contains(id);
    }

    /** Completes the moves that were cut short. */
    public CompletableFuture<?> finish(MoveStep.Target target) {
        return each(inDoubt.keySet(), resident -> move(resident, target))
                .thenCompose(
                        moved ->
                                each(
                                        unreleased.entrySet(),
                                        one -> release(one.getKey(), one.getValue(), target)));
    }

    /**
     * Tries to move every request and result. The future does not wait for requests whose calls
     * run.
     */
    public CompletableFuture<?> moveAll(MoveStep.Target target) {
        return each(
                        open.all().stream()
                                .sorted(Comparator.comparingLong(one -> one.since))
                                .toList(),
                        resident -> {
                            boolean busy = resident.isActive();
                            CompletableFuture<?> move = move(resident, target);
                            return busy ? DONE : move;
                        })
                .thenRun(activations.watches::dropUnused)
                .thenCompose(moved -> each(results.all(), result -> move(result, target)));
    }

    /** Runs a few actions at a time, until the target is unavailable. */
    private <T> CompletableFuture<Void> each(
            Collection<T> items, Function<T, CompletableFuture<?>> action) {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        List<CompletableFuture<Boolean>> lanes =
                Stream.generate(CompletableFuture<Boolean>::new).limit(PARALLEL).toList();
        lanes.forEach(lane -> next(waiting, action, lane));
        return Futures.allOf(lanes);
    }

    private <T> void next(
            Queue<T> waiting,
            Function<T, CompletableFuture<?>> action,
            CompletableFuture<Boolean> lane) {
        T item = waiting.poll();
        if (item == null || store.isClosed()) {
            lane.complete(true);
            return;
        }
        var unused =
                DONE.thenComposeAsync(any -> action.apply(item), store::onWorker)
                        .whenCompleteAsync(
                                (done, failure) -> {
                                    if (failure != null && isOutage(failure)) {
                                        waiting.clear();
                                    }
                                    next(waiting, action, lane);
                                },
                                store::onWorker);
    }

    private static boolean isOutage(Throwable failure) {
        ErrorCode code = OpenRequest.failure(failure).code();
        return code == ErrorCode.UNAVAILABLE || code == ErrorCode.TIMED_OUT;
    }

    private CompletableFuture<?> move(Resident resident, MoveStep.Target target) {
        return store.records.hold(resident.since).isEmpty() && moving.add(resident)
                ? new Attempt(resident, target).run()
                : DONE;
    }

    private CompletableFuture<?> move(ResultIndex.Entry result, MoveStep.Target target) {
        Optional<FactRecord> record =
                results.isPinned(result.id()) ? Optional.empty() : results.read(result);
        return record.isEmpty()
                ? DONE
                : target.send(new MoveStep(Kind.RESULT, result.id(), 0, 0, record.get().encode()))
                        .thenAccept(
                                answer -> {
                                    if (answer == Answer.TAKEN) {
                                        left.add(result.id());
                                        results.remove(result);
                                    }
                                });
    }

    private CompletableFuture<?> release(long departure, String id, MoveStep.Target target) {
        return target.send(new MoveStep(Kind.RELEASE, id, 0, 0, Payload.NULL))
                .thenRun(
                        () -> {
                            if (unreleased.remove(departure) != null) {
                                store.discard(departure);
                            }
                        });
    }

    private void keepHalted(Resident resident) {
        String reason =
                "it is moving to the replicated requests, and waits until a majority of their nodes runs";
        resident.halt =
                CompletableFuture.failedFuture(
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "request '"
                                        + LogText.of(resident.id)
                                        + "' cannot be changed now: "
                                        + reason,
                                Map.of("requestId", resident.id, "uncertain", false)));
        store.services.counts().mark(resident, Optional.of(reason));
    }

    /** One try to move an open request. */
    private final class Attempt {

        private final Resident resident;
        private final MoveStep.Target target;
        private final long number = store.services.host().ulids().next().low();
        private final CompletableFuture<Boolean> over = new CompletableFuture<>();

        Attempt(Resident resident, MoveStep.Target target) {
            this.resident = resident;
            this.target = target;
        }

        CompletableFuture<?> run() {
            return whenIdle(
                            () -> {
                                resident.halt = over;
                                return send(Kind.OFFER, resident.ref).thenCompose(this::offered);
                            })
                    .whenComplete((done, failure) -> end(failure));
        }

        /** Runs an action in the request's own turn, unless the request ends first. */
        private CompletableFuture<Boolean> whenIdle(Supplier<CompletableFuture<Boolean>> action) {
            return activations.ask(
                    resident,
                    workflow -> workflow.whenIdle().thenCompose(idle -> idle ? action.get() : DONE),
                    true);
        }

        private CompletableFuture<Boolean> offered(Answer answer) {
            if (answer == Answer.TAKEN) {
                return whenIdle(this::remove);
            }
            Optional.ofNullable(inDoubt.remove(resident)).ifPresent(store::discard);
            return answer == Answer.REFUSED
                    ? DONE
                    : earlierEvents().thenCompose(offered -> whenIdle(this::copy));
        }

        private CompletableFuture<?> earlierEvents() {
            if (resident.watches.length == 0) {
                return DONE;
            }
            CompletableFuture<?> offered = activations.watches.catchUp();
            Timers.Timer limit =
                    store.later(
                            IncomingMoves.PATIENCE,
                            () ->
                                    offered.completeExceptionally(
                                            MpregException.of(
                                                    ErrorCode.TIMED_OUT,
                                                    "its events cannot be read now")));
            return offered.thenRun(limit::cancel);
        }

        private CompletableFuture<Boolean> copy() {
            CompletableFuture<?> copied = DONE;
            for (long fact : resident.facts) {
                copied = copied.thenCompose(any -> send(Kind.FACT, fact));
            }
            return copied.thenComposeAsync(
                            any -> store.append(resident, new Fact.Departure(store.now())),
                            store::onWorker)
                    .thenCompose(
                            departure -> {
                                inDoubt.put(resident, departure);
                                return send(Kind.ADOPT, 0);
                            })
                    .thenCompose(taken -> whenIdle(this::remove));
        }

        private CompletableFuture<Answer> send(Kind kind, long ref) {
            return DONE.thenComposeAsync(
                    any ->
                            target.send(
                                    new MoveStep(
                                            kind,
                                            resident.id,
                                            number,
                                            resident.uncertainUntil,
                                            ref == 0
                                                    ? Payload.NULL
                                                    : store.records.read(ref).payload())),
                    store::onWorker);
        }

        private CompletableFuture<Boolean> remove() {
            left.add(resident.id);
            resident.moved = true;
            Long departure = inDoubt.remove(resident);
            CompletableFuture<?> removed = store.records.remove(resident.ref);
            Arrays.stream(resident.facts).forEach(store::discard);
            activations.watches.retain(resident, event -> false);
            gone.accept(resident, removed);
            resident.takeAwaited()
                    .ifPresent(result -> result.completeExceptionally(OpenRequests.stopping()));
            return departure == null
                    ? DONE
                    : removed.thenComposeAsync(
                            any -> {
                                unreleased.put(departure, resident.id);
                                return release(departure, resident.id, target)
                                        .thenApply(released -> true);
                            },
                            store::onWorker);
        }

        private void end(@Nullable Throwable failure) {
            if (!store.isClosed() && !resident.moved && resident.halt != null) {
                if (failure != null && !isOutage(failure)) {
                    store.services
                            .counts()
                            .warn(
                                    resident.id,
                                    "is not replicated yet: "
                                            + OpenRequest.failure(failure).getMessage());
                }
                if (inDoubt.containsKey(resident)) {
                    keepHalted(resident);
                } else {
                    resident.halt = null;
                    activations.lineUp(resident, null);
                }
            }
            moving.remove(resident);
            over.complete(true);
        }
    }
}
