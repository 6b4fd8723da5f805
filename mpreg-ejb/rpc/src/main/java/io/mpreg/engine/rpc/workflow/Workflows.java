package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.Decision;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.archive.ResultArchive;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.Parent;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The submitted requests of one store, during one period in which this node serves it. The records
 * are the truth; a new period begins by reading them, after a restart as after an election.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future may read storage.
 */
public final class Workflows {

    /** The results of a released version, in a queue of their own. */
    @FunctionalInterface
    public interface ReleasedResults {
        /** Passes each result to a copier, and deletes the queue once all copies are durable. */
        void drainTo(Function<WaitingMessage, CompletableFuture<?>> copier);
    }

    private final WorkflowServices services;
    private final WorkflowStore store;
    private final Admission open;
    private final ResultIndex results;
    private final Watches watches;
    private final Endings endings;
    private final Activations activations;
    private final WorkflowQueries queries;
    private final OutgoingMoves outgoing;
    private final IncomingMoves incoming;
    private final Copies copies;
    private final WorkflowCounts.Store served;
    private final Object submissions = new Object();

    /** The requests that wait for the end of another with their id, after a merge of clusters. */
    private final Queue<WorkflowHandle> doubles = new ConcurrentLinkedQueue<>();

    private @Nullable StoreRecovery recovery;

    /**
     * Creates the requests of a store, which do nothing until {@link #open}.
     *
     * @param clock the time by which they age, in milliseconds since 1970
     * @param own false for the replicated store
     */
    public Workflows(
            WorkflowServices services,
            RecordQueue records,
            AwaitedTopics topics,
            LongSupplier clock,
            boolean own) {
        this.services = services;
        store = new WorkflowStore(services, records, clock, own);
        results = new ResultIndex(store, this::isOpen);
        open = new Admission(store, results);
        watches = new Watches(topics, services, clock, store::onWorker);
        endings = new Endings(store, results, watches, this::gone);
        activations = new Activations(store, watches, endings);
        queries = new WorkflowQueries(open, results, activations);
        outgoing = new OutgoingMoves(open, results, activations, this::gone);
        incoming = new IncomingMoves(open, results, activations, submissions, this::refuse);
        copies =
                new Copies(
                        services.host().node().node(),
                        store.guard,
                        open,
                        results,
                        this::inTurn,
                        this::drop);
        served = new WorkflowCounts.Store(open.all(), this::announceStop);
    }

    private boolean isOpen(String id) {
        return open.find(id) != null;
    }

    private <T> CompletableFuture<Optional<T>> inTurn(
            WorkflowHandle resident, Function<Workflow, CompletableFuture<Optional<T>>> question) {
        return activations.ask(resident, question, Optional.empty());
    }

    private CompletableFuture<?> drop(WorkflowHandle copy) {
        return copy.state.isFinal() ? endings.withdraw(copy.id) : outgoing.remove(copy);
    }

    public Copies copies() {
        return copies;
    }

    public ResultArchive archive() {
        return results.archive;
    }

    public OutgoingMoves outgoing() {
        return outgoing;
    }

    /**
     * Takes a step of a request that moves here. It may wait for room in the store.
     *
     * @param welcome false if this store only tells what it has already
     */
    public CompletableFuture<MoveStep.Answer> take(MoveStep step, String from, boolean welcome) {
        boolean begins =
                step.kind() == MoveStep.Kind.OFFER
                        || step.kind() == MoveStep.Kind.RESULT
                        || step.kind() == MoveStep.Kind.ARCHIVE;
        if (begins && !outgoing.mayReturn(step.requestId())) {
            throw IncomingMoves.interrupted();
        }
        return incoming.take(
                step, from, welcome && store.records.quarantine(Long.MIN_VALUE).isEmpty());
    }

    /** Reads some requests for a backup. */
    public SavedRequest.Page saved(SavedRequest.Query query) {
        return new SavedPages(store, open, results).read(query, outgoing.moved());
    }

    public WorkflowQueries queries() {
        return queries;
    }

    /**
     * Reads the store and resumes its requests; it blocks. After a failure it may be repeated.
     *
     * @param recoveredAt the time of its last recovery without a majority; 0 if there was none
     */
    public void open(ReleasedResults released, long recoveredAt) {
        store.recoveredAt = recoveredAt;
        StoreRecovery reading = recovery == null ? new StoreRecovery(store, results) : recovery;
        recovery = reading;
        Collection<WorkflowHandle> found = reading.read();
        released.drainTo(reading::adopt);
        Map<WorkflowHandle, Fact.End> ended = new LinkedHashMap<>();
        for (WorkflowHandle resident : found) {
            Optional<FactRecord> result =
                    results.find(resident.id)
                            .filter(entry -> entry.since() == resident.since)
                            .flatMap(results::read);
            if (result.isPresent() && result.get().fact() instanceof Fact.End end) {
                ended.put(resident, end);
                reading.compare(resident, end);
            }
        }
        recovery = null;
        doubles.addAll(reading.doubles());
        found.forEach(open::add);
        reading.departures.forEach(outgoing::recover);
        reading.receipts.forEach(incoming::recover);
        List<WorkflowHandle> unfinished =
                found.stream().filter(one -> !ended.containsKey(one)).toList();

        CompletableFuture<Void> listening = Futures.forAll(unfinished, activations::recover);
        results.pinOnly(
                ended.keySet().stream().map(resident -> resident.id).collect(Collectors.toSet()));
        ended.forEach(endings::recovered);
        store.records.reportDepth(() -> open.all().size());
        services.counts().stores.add(served);
        watches.start();
        // A command may cause an event that a request waits for.
        var unused =
                listening.whenComplete(
                        (all, failure) -> {
                            unfinished.forEach(this::cancelIfKept);
                            activations.start(unfinished);
                        });
    }

    private void gone(WorkflowHandle ended, CompletableFuture<?> removed) {
        open.remove(ended);
        activations.calls.leave(ended);
        if (ended.signal != null) {
            CarriedSignal.Line line = ended.signal.line();
            open.signals
                    .first(line)
                    .ifPresentOrElse(
                            activations::hurry, () -> services.announce(line.to().workflow()));
        }
        if (!doubles.isEmpty()) {
            var unused = removed.thenRun(() -> resumeDouble(ended.id));
        }
    }

    private void resumeDouble(String id) {
        WorkflowHandle next;
        synchronized (submissions) {
            next = doubles.stream().filter(one -> one.id.equals(id)).findFirst().orElse(null);
            if (next == null || store.isClosed() || open.find(id) != null) {
                return;
            }
            doubles.remove(next);
            open.add(next);
        }
        var unused =
                activations
                        .recover(next)
                        .whenComplete((listening, failure) -> activations.start(List.of(next)));
    }

    /**
     * Stores a request, unless it is a repetition. The future completes when it is durable.
     *
     * @param kept runs when a new request is durable, before it starts
     */
    public CompletableFuture<?> submit(StoredCall given, Permissions by, Runnable kept) {
        Optional<ListenerTakeover> takeover = ListenerTakeover.of(given, open, activations);
        StoredCall dated = takeover.map(one -> one.backdate(given)).orElse(given);
        // After a crash, a stored start would put the first step of a cancelled workflow in doubt.
        LoadedCall loaded =
                keepsCancellation(given.requestId(), by)
                                || given.parent().filter(Parent::stopped).isPresent()
                        ? LoadedCall.of(dated.withStarts(List.of()), services)
                        : Starts.addFirst(
                                LoadedCall.of(dated, services), services, activations.calls);
        StoredCall call = loaded.first();
        WorkflowHandle resident = new WorkflowHandle(call, store.origin(call.origin()));
        List<Watch> waiting = activations.watchesOf(resident, loaded, any -> true);
        resident.storing = new PendingStore();
        resident.submittedHere = true;
        CompletableFuture<Void> stored = resident.stored();
        synchronized (submissions) {
            Optional<CompletableFuture<Void>> first =
                    first(call.requestId(), call.digest(), by)
                            .or(
                                    () ->
                                            open.signals
                                                    .original(resident.signal)
                                                    .map(WorkflowHandle::stored));
            if (first.isPresent()) {
                return first.get();
            }
            if (outgoing.destination(call.requestId()).isPresent()) {
                return CompletableFuture.failedFuture(OpenRequests.stopping());
            }
            open.checkResult(call);
            for (WorkflowHandle displaced : open.displacedBy(resident)) {
                services.counts().displacedCancellations.increment();
                activations.hurry(displaced);
            }
            open.admit(resident, waiting.stream().mapToLong(Watch::bytes).sum(), by.limits());
        }
        cancelIfKept(resident);
        CompletableFuture<Void> watching = watches.begin(resident, waiting);
        CompletableFuture<?> listening =
                takeover.isEmpty()
                        ? watching
                        : watching.thenCompose(any -> takeover.get().copyTo(resident));
        Executor appending = listening.isDone() ? Runnable::run : store::onWorker;
        var unused =
                listening
                        .thenComposeAsync(any -> store.append(call.payload()), appending)
                        .whenComplete(
                                (ref, failure) -> {
                                    if (failure == null) {
                                        kept.run();
                                        activations.begin(resident, ref, loaded);
                                        if (mayBeExpected(call)) {
                                            services.announce(resident.id);
                                        }
                                    } else {
                                        Arrays.stream(resident.facts()).forEach(store::discard);
                                        refuse(resident, OpenRequest.failure(failure));
                                    }
                                });
        return stored;
    }

    private void cancelIfKept(WorkflowHandle resident) {
        open.signals
                .firstOfEachSender(SignalAddress.cancellationOf(resident.id))
                .forEach(carrier -> cancelBeforeFirstStep(resident, carrier));
    }

    /* A workflow takes the tasks that have waited for its record first. If this one fails, the kept cancellation still makes its own try. */
    private void cancelBeforeFirstStep(WorkflowHandle resident, WorkflowHandle kept) {
        var unused =
                activations.ask(
                        resident,
                        workflow ->
                                workflow.decisions(
                                                LoadedCall.of(store.request(kept.ref), services)
                                                        .caller()
                                                        .permissions())
                                        .cancel(),
                        false);
    }

    /** Returns whether any node may keep a signal or a cancellation for a new request. */
    private static boolean mayBeExpected(StoredCall call) {
        return !WorkflowFunctions.serves(call.origin().kind())
                && !TriggeredCalls.includes(call.request());
    }

    /**
     * Checks the repetition of a request, which gets the result of the first and so must have its
     * commands and its owner.
     *
     * @return the storing of the first request; empty if there is none
     */
    public Optional<CompletableFuture<Void>> first(String id, String digest, Permissions by) {
        // A request leaves the open ones only after its result has entered the index.
        WorkflowHandle resident = open.find(id);
        Optional<EndedWorkflow> result = results.find(id);
        store.requireOpen();
        if (resident == null && result.isEmpty()) {
            return Optional.empty();
        }
        if (WorkflowHandle.shortDigest(digest)
                != (resident != null ? resident.digest : result.get().digest())) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "another workflow was submitted with the id '" + id + "'",
                    Map.of("requestId", id));
        }
        CallRights.authorizeResult(
                by,
                id,
                (resident != null ? resident.origin : result.get().origin()).owner(),
                List.of());
        return Optional.of(
                resident != null ? resident.stored() : CompletableFuture.completedFuture(null));
    }

    /** Fails as {@link #submit} would fail now. */
    public void check(StoredCall call, Permissions by) {
        if (first(call.requestId(), call.digest(), by).isEmpty()) {
            open.check(call);
        }
    }

    /**
     * Cancels a request, or gives up the announcement of one that has ended. Yields true once that
     * is stored, and false if there is nothing to cancel.
     */
    public CompletableFuture<Boolean> cancel(String id, Permissions by) {
        return decide(id, by, () -> false, Decisions::cancel, endings::abandon);
    }

    /**
     * Yields true once a decision is stored, and false if there is nothing to decide.
     *
     * @param forgotten tells the stores from which a retry takes an interrupted move back
     */
    public CompletableFuture<Boolean> decide(
            String id, EncodedDecision decision, Permissions by, Predicate<String> forgotten) {
        boolean retries = decision.kind() == Decision.Kind.TRY_NOW;
        return decide(
                        id,
                        by,
                        () -> retries && (outgoing.takeBack(id, forgotten) || copies.allow(id)),
                        decisions -> decisions.take(decision),
                        ended -> CompletableFuture.completedFuture(retries && endings.retry(ended)))
                .thenCompose(
                        taken -> {
                            if (taken) {
                                WorkflowLog.decided(id, decision, by.caller());
                            }
                            return taken || !decision.isVerdict()
                                    ? CompletableFuture.completedFuture(taken)
                                    : CompletableFuture.supplyAsync(
                                            () -> queries.hasEndedWith(id, decision, by),
                                            store::onWorker);
                        });
    }

    private CompletableFuture<Boolean> decide(
            String id,
            Permissions by,
            BooleanSupplier endsMove,
            Function<Decisions, CompletableFuture<Boolean>> decision,
            Function<String, CompletableFuture<Boolean>> ifEnded) {
        WorkflowHandle resident = open.findOwn(id);
        store.requireOpen();
        if (resident == null) {
            return CompletableFuture.completedFuture(false);
        }
        if (endings.obstacle(id).isEmpty()) {
            return activations.ask(
                    resident,
                    workflow -> {
                        Decisions decisions = workflow.decisions(by);
                        if (endsMove.getAsBoolean()) {
                            return CompletableFuture.completedFuture(true);
                        }
                        CompletableFuture<?> move = resident.halt;
                        return move == null
                                ? decision.apply(decisions)
                                : move.thenCompose(
                                        over -> decide(id, by, endsMove, decision, ifEnded));
                    },
                    false);
        }
        return CompletableFuture.supplyAsync(() -> store.request(resident.ref), store::onWorker)
                .thenCompose(
                        call -> {
                            CallRights.authorizeCancel(by, call.caller(), call.request());
                            return ifEnded.apply(id);
                        });
    }

    /** Yields true once a wait has a signal, and false if it comes too early. */
    public CompletableFuture<Boolean> signal(SentSignal signal, Permissions by) {
        WorkflowHandle resident = open.findOwn(signal.requestId());
        if (signal.payload().size() > store.records.maxBytes() - Verdicts.FACT_BYTES) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the signal does not fit into a record; see mpreg.journal.segment-size");
        }
        CompletableFuture<Boolean> taken =
                resident == null
                                || store.guard.doubt(resident).isPresent()
                                || keepsEarlier(signal, by)
                        ? CompletableFuture.completedFuture(false)
                        : activations.ask(resident, workflow -> workflow.signal(signal, by), false);
        return taken.thenApplyAsync(
                done -> done || queries.hasEndedWith(signal, by), store::onWorker);
    }

    /** Returns whether a signal has to follow one that waits in this store. */
    public boolean keepsEarlier(SentSignal signal, Permissions by) {
        return open.signals.hasEarlier(signal, by);
    }

    /** Returns whether a caller's cancellation of a workflow waits in this store. */
    public boolean keepsCancellation(String id, Permissions by) {
        return open.signals
                .first(
                        new CarriedSignal.Line(
                                by.caller().owner(), SignalAddress.cancellationOf(id)))
                .isPresent();
    }

    /**
     * Ends the pauses of the signals that wait here for an address, and returns whether there are
     * any.
     */
    public boolean hurrySignals(SignalAddress address) {
        List<WorkflowHandle> carriers = open.signals.firstOfEachSender(address);
        store.requireOpen();
        carriers.forEach(activations::hurry);
        return !carriers.isEmpty();
    }

    /** Returns the address of the signal that an open workflow carries. */
    public Optional<SignalAddress> carriedBy(String id) {
        return Optional.ofNullable(open.find(id))
                .map(one -> one.signal)
                .map(signal -> signal.line().to());
    }

    /** Returns the milliseconds until the last result expires; 0 without any. */
    public long keepsResultsFor() {
        return Math.max(0, results.lastExpiry() - store.now());
    }

    /** Returns false while another node may have taken the store over. */
    public boolean isCurrent() {
        return store.records.isCurrent();
    }

    /**
     * Stores that the running tries have met an orderly stop. If that fails, they count a crash.
     */
    private void announceStop() {
        for (WorkflowHandle resident : open.all()) {
            if (resident.trying) {
                // Only a recovery needs the record, and it also removes one that outlasts its
                // workflow.
                var unused = store.append(resident, new Fact.Shutdown(store.now(resident)));
            }
        }
    }

    /** Ends the period. Running calls are cancelled, and are made again in the next. */
    public void close() {
        store.close();
        services.counts().stores.remove(served);
        watches.close();
        endings.close();
        List<WorkflowHandle> residents;
        synchronized (submissions) {
            residents = List.copyOf(open.all());
        }
        activations.close(residents);
        residents.forEach(resident -> forget(resident, OpenRequests.stopping()));
        results.close();
    }

    private void refuse(WorkflowHandle unstored, MpregException reason) {
        PendingStore pending = Objects.requireNonNull(unstored.storing);
        forget(unstored, reason);
        pending.decide(false);
        pending.stored.completeExceptionally(reason);
    }

    private void forget(WorkflowHandle resident, MpregException reason) {
        watches.retain(resident, event -> false);
        open.remove(resident);
        resident.takeAwaited().ifPresent(result -> result.completeExceptionally(reason));
    }
}
