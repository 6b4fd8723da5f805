package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.archive.ResultArchive;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.WorkflowListing;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowCopy;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.engine.rpc.workflow.Copies;
import io.mpreg.engine.rpc.workflow.OutgoingMoves;
import io.mpreg.engine.rpc.workflow.Workflows;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.WorkflowForms;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The durable requests in one {@link CallQueue}, which no other instance may serve. Until it is
 * opened it knows no request.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueuedCalls implements CallStore {

    private static final Logger LOG = System.getLogger(QueuedCalls.class.getName());
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final RpcHost host;
    private final CallQueue queue;

    /** The requests while they are being read. Guarded by this. */
    private @Nullable Workflows opening;

    private volatile @Nullable Workflows workflows;
    private volatile @Nullable Successors successors;
    private volatile Consumer<String> arrivals = id -> {};
    private volatile Supplier<CompletableFuture<?>> confirmation =
            () -> CompletableFuture.completedFuture(true);
    private volatile boolean closed;

    /** The reason why stored requests could not be opened at the start; empty if there is none. */
    private volatile String obstacle = "";

    public QueuedCalls(CallQueue queue) {
        this.queue = queue;
        this.host = queue.services.host();
    }

    /** Returns the requests, whose queue it creates at first. */
    Workflows created() {
        Workflows open = workflows;
        return open != null ? open : createAndOpen();
    }

    /**
     * Opens the requests of an earlier start. A full disk only delays that, because the node has to
     * run for its queues to be drained.
     */
    void resume() {
        try {
            var unused = created();
        } catch (MpregException e) {
            if (e.code() != ErrorCode.STORAGE_FULL && obstacle.isEmpty()) {
                throw e;
            }
            if (workflows == null && !closed) {
                if (obstacle.isEmpty()) {
                    LOG.log(
                            Logger.Level.WARNING,
                            "the workflows wait until their results are copied: {0}",
                            e.getMessage());
                }
                obstacle = String.valueOf(e.getMessage());
                new Scheduler(host.platform().workers(), host.platform(), () -> closed)
                        .after(RETRY_AFTER, this::resume);
            }
        }
    }

    private synchronized Workflows createAndOpen() {
        if (workflows == null && !closed) {
            queue.create(1);
            open();
            queue.applyLimit();
        }
        return Optional.ofNullable(workflows).orElseThrow(OpenRequests::stopping);
    }

    /** Reads the queue and resumes its requests; it blocks. After a failure it may be repeated. */
    public void open() {
        Workflows reading = opening();
        reading.open(queue::drainFormerResults, queue.recoveredAt.getAsLong());
        workflows = reading;
        if (closed) {
            reading.close();
        }
    }

    private synchronized Workflows opening() {
        if (opening == null) {
            CallServices services = queue.services;
            RecordQueue records =
                    services.queues()
                            .records(queue.name)
                            .orElseThrow(
                                    () ->
                                            MpregException.of(
                                                    ErrorCode.UNAVAILABLE,
                                                    "this node does not serve the queue '"
                                                            + queue.name
                                                            + "' now"));
            opening =
                    new Workflows(
                            services.workflows(),
                            records,
                            services.topics().apply(queue.name),
                            queue.clock,
                            queue.name.equals(CallQueue.OWN));
        }
        return opening;
    }

    /** Returns whether it is open, and no other node can have taken the queue over. */
    public boolean isCurrent() {
        return ifOpen(Workflows::isCurrent, false);
    }

    private <T> T ifOpen(Function<Workflows, T> question, T otherwise) {
        Workflows open = workflows;
        if (open == null && !obstacle.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the workflows of node '"
                            + host.node().node()
                            + "' wait until their results are copied: "
                            + obstacle);
        }
        return open == null ? otherwise : question.apply(open);
    }

    private <T> CompletableFuture<T> askIfOpen(
            Function<Workflows, CompletableFuture<T>> question, T otherwise) {
        return ifOpen(question, CompletableFuture.completedFuture(otherwise));
    }

    @Override
    public CompletableFuture<String> submit(CallDraft draft) {
        return created()
                .submit(draft.call(), draft.caller().permissions(), () -> record(draft.call()))
                .thenCompose(stored -> confirmation.get())
                .thenApply(confirmed -> draft.id())
                .exceptionallyCompose(
                        failure ->
                                follow(
                                        draft.id(),
                                        failure,
                                        (next, store) -> next.repeat(store, draft)));
    }

    private <T> CompletableFuture<T> follow(
            String id,
            Throwable failure,
            BiFunction<Successors, String, CompletableFuture<T>> question) {
        return destination(id)
                .map(store -> question.apply(Objects.requireNonNull(successors), store))
                .orElseGet(() -> CompletableFuture.failedFuture(failure));
    }

    /** Sets the way to the stores that requests move to. */
    public void followTo(Successors stores) {
        successors = stores;
    }

    /** Returns the store to which a request has just moved. */
    public Optional<String> destination(String id) {
        return outgoing().flatMap(moves -> moves.destination(id));
    }

    /** Returns the moves of the requests, once these have been read. */
    public Optional<OutgoingMoves> outgoing() {
        return Optional.ofNullable(workflows).map(Workflows::outgoing);
    }

    /** Returns the comparison with other stores; empty if this one has never had a workflow. */
    public Optional<Copies> copies() {
        return ifOpen(open -> Optional.of(open.copies()), Optional.empty());
    }

    /**
     * Answers the copy of another store. It fails for a workflow that has just left, which the
     * asking node may have missed.
     */
    public CompletableFuture<WorkflowCopy.Rival> meet(WorkflowCopy other) {
        return askIfOpen(open -> open.copies().meet(other), WorkflowCopy.Rival.NONE)
                .thenApply(
                        rival -> {
                            if (closed
                                    || (rival == WorkflowCopy.Rival.NONE
                                            && destination(other.id()).isPresent())) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "its copies are compared when the other one has moved");
                            }
                            return rival;
                        });
    }

    public List<String> openIdsAfter(String last) {
        List<String> page = ifOpen(open -> open.copies().openIdsAfter(last), List.of());
        if (closed) {
            throw OpenRequests.stopping();
        }
        return page;
    }

    /** Reads some requests for a backup. */
    public SavedRequest.Page saved(SavedRequest.Query query) {
        return ifOpen(open -> open.saved(query), SavedRequest.Page.NONE);
    }

    /** Takes a step of a request that moves here. */
    public CompletableFuture<MoveStep.Answer> take(MoveStep step, String from, boolean welcome) {
        return created()
                .take(step, from, welcome)
                .whenComplete((answer, failure) -> arrivals.accept(step.requestId()))
                .thenCompose(answer -> confirmation.get().thenApply(confirmed -> answer));
    }

    private void record(StoredCall call) {
        if (host.monitor().watches(MpregSystem.RPC)) {
            host.monitor()
                    .record(
                            new Event(
                                    call.requestId(),
                                    call.correlationId(),
                                    "rpc.kept",
                                    MpregSystem.RPC,
                                    MpregSystem.QUEUE,
                                    null,
                                    0,
                                    true,
                                    Map.of("queue", queue.name)));
        }
    }

    @Override
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        String id = draft.id();
        Duration timeout = draft.timeout();
        ClientContext caller = draft.caller();
        CompletableFuture<?> stored = submit(draft);
        // It waits from now on, since a quick result may be dropped before it is asked for.
        CompletableFuture<RpcResult> ended = awaitResult(id, caller);
        CompletableFuture<RpcResult> result = stored.thenCompose(any -> ended);
        Timers.Timer timer =
                host.platform()
                        .timers()
                        .schedule(
                                draft.patience(),
                                () ->
                                        result.completeExceptionally(
                                                CallDraft.late(
                                                        id,
                                                        timeout,
                                                        ifOpen(
                                                                open -> open.queries().obstacle(id),
                                                                ""))));
        return result.whenComplete((value, error) -> timer.cancel());
    }

    /** Returns whether a request is open or has a result. */
    public boolean has(String id) {
        return ifOpen(open -> open.queries().has(id), false);
    }

    /** Checks the repetition of a request, and yields whether this node has stored the first. */
    public CompletableFuture<Boolean> repeat(String id, String digest, ClientContext caller) {
        return ifOpen(
                        open -> open.first(id, digest, caller.permissions()),
                        Optional.<CompletableFuture<Void>>empty())
                .map(first -> first.thenApply(stored -> true))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    /** Yields the result of a request that {@link #repeat} has found. */
    public CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller) {
        return created()
                .queries()
                .awaitResult(id, caller)
                .exceptionallyCompose(
                        failure ->
                                follow(
                                        id,
                                        failure,
                                        (next, store) -> next.awaitResult(store, id, caller)));
    }

    /** Fails as {@link #submit} would fail now. */
    void check(CallDraft draft) {
        Workflows open = workflows;
        if (open != null) {
            open.check(draft.call(), draft.caller().permissions());
        }
    }

    /** Returns the result of a request; empty if the request is unknown or has not ended. */
    public Optional<RpcResult> result(String id, ClientContext caller) {
        return ifOpen(open -> open.queries().result(id, caller), Optional.empty());
    }

    /** Returns the summary of a request; empty if the request is unknown. */
    public Optional<WorkflowInfo> info(String id, Permissions by) {
        return ifOpen(open -> open.queries().info(id, by), Optional.empty());
    }

    /** Returns the result of a request, or its state while it has none; empty if it is unknown. */
    public Optional<KnownRequest> find(String id, ClientContext caller) {
        return info(id, caller.permissions())
                .map(
                        info ->
                                info.endedAt()
                                        .flatMap(any -> result(id, caller))
                                        .map(KnownRequest::ended)
                                        .orElseGet(
                                                () ->
                                                        new KnownRequest(
                                                                info.state(),
                                                                info.stuck(),
                                                                Optional.empty())));
    }

    /** Yields the state of a request and its commands; empty if the request is unknown. */
    public CompletableFuture<Optional<WorkflowReport>> status(String id, Permissions by) {
        return askIfOpen(open -> open.queries().status(id, by), Optional.empty());
    }

    /** Yields the stages of a workflow; empty if it is unknown. */
    public CompletableFuture<Optional<WorkflowStages>> stages(String id, Permissions by) {
        return askIfOpen(open -> open.queries().stages(id, by), Optional.empty());
    }

    /** Returns the position of a workflow; empty if it is unknown. */
    public Optional<WorkflowPosition> position(String id, Permissions by) {
        return ifOpen(open -> open.queries().position(id, by), Optional.empty());
    }

    /** Lists a page of the requests that a caller may see. */
    public WorkflowOverview list(WorkflowForms.Search search, Permissions by) {
        return ifOpen(
                open -> open.queries().list(search, by), new WorkflowListing(search, by).page());
    }

    /**
     * Cancels a request; yields true once that is stored, and false if none is open under that id.
     */
    public CompletableFuture<Boolean> cancel(String id, Permissions by) {
        return askIfOpen(open -> open.cancel(id, by), false);
    }

    /** Yields true once a decision is stored, and false if there is nothing to decide. */
    public CompletableFuture<Boolean> decide(String id, EncodedDecision decision, Permissions by) {
        Successors stores = successors;
        return askIfOpen(
                open ->
                        open.decide(
                                id,
                                decision,
                                by,
                                store -> stores != null && stores.isForgotten(store)),
                false);
    }

    /** Yields true once a wait has a signal, and false if it comes too early. */
    public CompletableFuture<Boolean> signal(SentSignal signal, Permissions by) {
        return askIfOpen(open -> open.signal(signal, by), false);
    }

    /**
     * Ends the pauses of the signals that wait here for an address, and returns whether there are
     * any.
     */
    public boolean hurrySignals(SignalAddress address) {
        return ifOpen(open -> open.hurrySignals(address), false);
    }

    /** Returns the address of the signal that an open workflow carries. */
    public Optional<SignalAddress> carriedBy(String id) {
        return ifOpen(open -> open.carriedBy(id), Optional.empty());
    }

    /** Returns whether a signal has to follow one that waits here. */
    public boolean keepsEarlier(SentSignal signal, Permissions by) {
        return ifOpen(open -> open.keepsEarlier(signal, by), false);
    }

    /** Returns whether a caller's cancellation of a workflow waits here. */
    public boolean keepsCancellation(String id, Permissions by) {
        return ifOpen(open -> open.keepsCancellation(id, by), false);
    }

    /** Returns the state of a request, and has its end announced. */
    public Optional<WorkflowState> watch(String id, Permissions by) {
        return ifOpen(open -> open.queries().watch(id, by), Optional.empty());
    }

    /** Passes on the ids of the workflows that are not archived. */
    public void forEachId(Consumer<String> sink) {
        this.<Optional<Workflows>>ifOpen(Optional::of, Optional.empty())
                .ifPresent(open -> open.queries().forEachId(sink));
    }

    /** Returns the milliseconds until the last result expires; 0 without any. */
    public long keepsResultsFor() {
        return ifOpen(Workflows::keepsResultsFor, 0L);
    }

    /** Returns the archive, once the workflows have been read. */
    public Optional<ResultArchive> archive() {
        return Optional.ofNullable(workflows).map(Workflows::archive);
    }

    /** Sets the listener for the ids of the requests that move here. */
    public void onArrival(Consumer<String> announcement) {
        arrivals = announcement;
    }

    /** Sets a step that follows each submission and each step of a move, before it is confirmed. */
    public void confirmAfter(Supplier<CompletableFuture<?>> step) {
        confirmation = step;
    }

    /** Returns whether it is known to have no workflow, result or kept signal. */
    public boolean isEmpty() {
        AtomicBoolean hasId = new AtomicBoolean();
        try {
            // A result enters the archive before it leaves the index.
            forEachId(id -> hasId.set(true));
            return !hasId.get() && archive().map(ResultArchive::version).orElse(0L) == 0;
        } catch (MpregException unreadable) {
            return false;
        }
    }

    /** Stops running the requests, which go on at the next start or the next leader. */
    public void close() {
        Workflows open;
        synchronized (this) {
            closed = true;
            open = opening;
        }
        if (open != null) {
            open.close();
        }
    }
}
