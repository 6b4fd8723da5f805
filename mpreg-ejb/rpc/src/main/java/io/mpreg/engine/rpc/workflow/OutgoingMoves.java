package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.peer.MoveStep.Answer;
import io.mpreg.engine.rpc.peer.MoveStep.Kind;
import io.mpreg.engine.rpc.peer.MoveStep.Stores;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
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

    private static final int PARALLEL = 32;

    /** Many more than can leave while one question is being answered, and a much longer time. */
    private static final int REMEMBERED = 16_384;

    private static final long REMEMBERED_MS = 60_000;

    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final WorkflowStore store;
    private final Admission open;
    private final ResultIndex results;
    private final Activations activations;
    private final BiConsumer<WorkflowHandle, CompletableFuture<?>> gone;
    private final Set<WorkflowHandle> moving = ConcurrentHashMap.newKeySet();

    private final Set<String> movingBlocks = ConcurrentHashMap.newKeySet();

    /** The departures of the requests that their targets may have. */
    private final Map<WorkflowHandle, Departure> inDoubt = new ConcurrentHashMap<>();

    /** The departures of removed requests. */
    private final Set<Departure> unreleased = ConcurrentHashMap.newKeySet();

    private final Map<String, Fact.Departure> left =
            Collections.synchronizedMap(RecentMap.lastAdded(REMEMBERED));

    /** The number of requests and results that have left. */
    private final AtomicLong moved = new AtomicLong();

    private record Departure(long ref, String id, String to) {}

    OutgoingMoves(
            Admission open,
            ResultIndex results,
            Activations activations,
            BiConsumer<WorkflowHandle, CompletableFuture<?>> gone) {
        this.store = activations.store;
        this.open = open;
        this.results = results;
        this.activations = activations;
        this.gone = gone;
    }

    /** Takes a departure that an earlier period has left. */
    void recover(long ref, FactRecord record) {
        WorkflowHandle resident = open.find(record.requestId());
        Departure departure =
                new Departure(ref, record.requestId(), ((Fact.Departure) record.fact()).to());
        if (resident == null || resident.since != record.since()) {
            unreleased.add(departure);
        } else {
            inDoubt.put(resident, departure);
            keepHalted(resident, departure.to);
        }
    }

    /** Returns the store to which a request has just moved, and which answers for it. */
    public Optional<String> destination(String id) {
        return Optional.ofNullable(left.get(id))
                .filter(move -> store.now() - move.at() < REMEMBERED_MS)
                .map(Fact.Departure::to)
                .or(() -> results.archive.destination(id));
    }

    /**
     * Notes that another store offers a request; returns false if it may be on its way from here to
     * there.
     */
    boolean mayReturn(String id) {
        WorkflowHandle resident = open.find(id);
        left.remove(id);
        return (resident == null || !(moving.contains(resident) || inDoubt.containsKey(resident)))
                && !movingBlocks.contains(id)
                && unreleased.stream().noneMatch(departure -> departure.id.equals(id));
    }

    /**
     * Returns the number of requests that are open and have an age, or whose targets have yet to
     * hear that they are gone.
     */
    public long remaining(Duration age) {
        long until = store.now() - age.toMillis();
        return open.all().stream()
                        .filter(one -> one.since + one.shift <= until || age.isZero())
                        .count()
                + unreleased.size();
    }

    public long moved() {
        return moved.get();
    }

    public boolean hasOpen() {
        return !open.all().isEmpty();
    }

    /** Returns whether a move is under way, or waits for a call to end. */
    public boolean isMoving() {
        return !moving.isEmpty();
    }

    /** Completes the moves that were cut short. */
    public CompletableFuture<?> finish(Stores stores) {
        Map<String, List<Supplier<CompletableFuture<?>>>> byTarget = new TreeMap<>();
        inDoubt.forEach(
                (resident, one) ->
                        byTarget.computeIfAbsent(one.to, to -> new ArrayList<>())
                                .add(
                                        () ->
                                                inDoubt.containsKey(resident)
                                                        ? move(resident, stores, one.to)
                                                        : DONE));
        unreleased.forEach(
                one ->
                        byTarget.computeIfAbsent(one.to, to -> new ArrayList<>())
                                .add(() -> release(one, stores)));
        return Futures.forAll(byTarget.values(), steps -> each(steps, Supplier::get));
    }

    /**
     * Lets a request go on here that a forgotten node may have taken; returns false for any other.
     */
    boolean takeBack(String id, Predicate<String> forgotten) {
        WorkflowHandle resident = open.find(id);
        Departure departure = resident == null ? null : inDoubt.get(resident);
        if (resident == null
                || departure == null
                || !forgotten.test(departure.to)
                || !inDoubt.remove(resident, departure)) {
            return false;
        }
        store.discard(departure.ref);
        resident.halt = null;
        activations.lineUp(resident, null);
        return true;
    }

    /**
     * Tries to move every request and result. The future does not wait for requests whose calls
     * run.
     *
     * @param targets gives the store for each; empty once they are to stay
     */
    public CompletableFuture<?> moveAll(Stores stores, Supplier<Optional<String>> targets) {
        if (store.guard.review() != 0) {
            // A copy would escape its review.
            return DONE;
        }
        return each(
                        open.all().stream()
                                .sorted(Comparator.comparingLong(one -> one.since))
                                .toList(),
                        resident -> {
                            boolean busy = resident.isActive();
                            CompletableFuture<?> move =
                                    targets.get()
                                            .filter(
                                                    to ->
                                                            !inDoubt.containsKey(resident)
                                                                    && hasArrived(
                                                                            resident.id, stores))
                                            .<CompletableFuture<?>>map(
                                                    to -> move(resident, stores, to))
                                            .orElse(DONE);
                            return busy ? DONE : move;
                        })
                .thenCompose(all -> activations.watches.dropUnused())
                .thenCompose(
                        all ->
                                each(
                                        results.all(),
                                        result ->
                                                targets.get()
                                                        .filter(
                                                                to ->
                                                                        hasArrived(
                                                                                result.id(),
                                                                                stores))
                                                        .<CompletableFuture<?>>map(
                                                                to -> move(result, stores, to))
                                                        .orElse(DONE)))
                .thenCompose(
                        all ->
                                each(
                                        results.archive.blockIds(),
                                        block ->
                                                targets.get()
                                                        .<CompletableFuture<?>>map(
                                                                to -> moveBlock(block, stores, to))
                                                        .orElse(DONE)));
    }

    /** Removes a workflow that another store has; the future completes when that is durable. */
    CompletableFuture<?> remove(WorkflowHandle resident) {
        resident.moved = true;
        CompletableFuture<?> removed = store.records.remove(resident.ref);
        Arrays.stream(resident.facts()).forEach(store::discard);
        activations.watches.retain(resident, event -> false);
        gone.accept(resident, removed);
        resident.takeAwaited()
                .ifPresent(result -> result.completeExceptionally(OpenRequests.stopping()));
        return removed;
    }

    /* Its source would offer it again if it did not find it here. */
    private boolean hasArrived(String id, Stores stores) {
        Optional<String> source =
                results.receipt(id).map(ref -> ((Fact.Receipt) store.fact(ref).fact()).from());
        source.filter(stores::isForgotten).ifPresent(node -> results.release(id));
        return source.isEmpty();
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

    private CompletableFuture<?> move(WorkflowHandle resident, Stores stores, String to) {
        return store.records.quarantine(resident.since + resident.shift).isEmpty()
                        && resident.storing == null
                        && moving.add(resident)
                ? new Attempt(resident, stores, to).run()
                : DONE;
    }

    private CompletableFuture<?> move(EndedWorkflow result, Stores stores, String to) {
        Optional<FactRecord> record =
                results.isPinned(result.id()) ? Optional.empty() : results.read(result);
        return record.isEmpty()
                ? DONE
                : stores.send(
                                to,
                                new MoveStep(
                                        Kind.RESULT,
                                        result.id(),
                                        0,
                                        store.now(),
                                        0,
                                        record.get().encode()))
                        .thenAccept(
                                answer -> {
                                    if (answer == Answer.TAKEN) {
                                        left.put(result.id(), new Fact.Departure(store.now(), to));
                                        moved.incrementAndGet();
                                        results.remove(result);
                                    }
                                });
    }

    private CompletableFuture<?> moveBlock(String id, Stores stores, String to) {
        Optional<Payload> block = results.archive.read(id);
        if (block.isEmpty() || !movingBlocks.add(id)) {
            return DONE;
        }
        return stores.send(to, new MoveStep(Kind.ARCHIVE, id, 0, store.now(), 0, block.get()))
                .thenAccept(
                        answer -> {
                            if (answer != Answer.TAKEN) {
                                // This ends the round, which would otherwise send the whole archive
                                // in vain.
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE, "the target has no room");
                            }
                            results.archive.moved(id, to);
                            moved.incrementAndGet();
                        })
                .whenComplete((done, failure) -> movingBlocks.remove(id));
    }

    private CompletableFuture<?> release(Departure departure, Stores stores) {
        CompletableFuture<?> told =
                stores.isForgotten(departure.to)
                        ? DONE
                        : stores.send(
                                departure.to,
                                new MoveStep(
                                        Kind.RELEASE,
                                        departure.id,
                                        0,
                                        store.now(),
                                        0,
                                        Payload.NULL));
        return told.thenComposeAsync(
                any ->
                        unreleased.remove(departure)
                                ? store.records.remove(departure.ref).thenApply(removed -> true)
                                : DONE,
                store::onWorker);
    }

    private void keepHalted(WorkflowHandle resident, String to) {
        String reason =
                to.equals(Stores.REPLICATED)
                        ? "it is moving to the replicated workflows, and waits until a majority of their nodes runs"
                        : "it may have moved to node '"
                                + to
                                + "'. Start that node; if it is gone for good, forget it and retry the workflow";
        resident.halt =
                CompletableFuture.failedFuture(
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "workflow '"
                                        + LogText.of(resident.id)
                                        + "' cannot be changed now: "
                                        + reason,
                                Map.of("requestId", resident.id, "uncertain", false)));
        store.services.counts().mark(resident, Optional.of(reason));
    }

    /** One try to move an open request. */
    private final class Attempt {

        private final WorkflowHandle resident;
        private final Stores stores;
        private final String to;
        private final long number = store.services.host().ulids().next().low();
        private final CompletableFuture<Boolean> over = new CompletableFuture<>();

        Attempt(WorkflowHandle resident, Stores stores, String wanted) {
            this.resident = resident;
            this.stores = stores;
            // Only the target of an earlier try knows how that has ended.
            this.to = Optional.ofNullable(inDoubt.get(resident)).map(Departure::to).orElse(wanted);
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
            boolean doubted = inDoubt.containsKey(resident);
            Optional.ofNullable(inDoubt.remove(resident))
                    .ifPresent(departure -> store.discard(departure.ref));
            // A node that has returned keeps what it still has.
            return answer == Answer.REFUSED || doubted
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
            for (long fact : resident.facts()) {
                copied = copied.thenCompose(any -> send(Kind.FACT, fact));
            }
            return copied.thenComposeAsync(
                            any -> store.append(resident, new Fact.Departure(store.now(), to)),
                            store::onWorker)
                    .thenCompose(
                            departure -> {
                                inDoubt.put(resident, new Departure(departure, resident.id, to));
                                return send(Kind.ADOPT, 0);
                            })
                    .thenCompose(taken -> whenIdle(this::remove));
        }

        private CompletableFuture<Answer> send(Kind kind, long ref) {
            return DONE.thenComposeAsync(
                    any ->
                            stores.send(
                                    to,
                                    new MoveStep(
                                            kind,
                                            resident.id,
                                            number,
                                            store.now(),
                                            resident.uncertainUntil,
                                            ref == 0
                                                    ? Payload.NULL
                                                    : store.records.read(ref).payload())),
                    store::onWorker);
        }

        private CompletableFuture<Boolean> remove() {
            Departure departure = inDoubt.remove(resident);
            left.put(resident.id, new Fact.Departure(store.now(), to));
            moved.incrementAndGet();
            CompletableFuture<?> removed = OutgoingMoves.this.remove(resident);
            return departure == null
                    ? DONE
                    : removed.thenComposeAsync(
                            any -> {
                                unreleased.add(departure);
                                return release(departure, stores).thenApply(released -> true);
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
                                    "has not moved yet: "
                                            + OpenRequest.failure(failure).getMessage());
                }
                if (inDoubt.containsKey(resident)) {
                    keepHalted(resident, to);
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
