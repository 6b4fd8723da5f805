package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.history.WorkflowListing;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
    private final Object submissions = new Object();
    private @Nullable StoreRecovery recovery;

    /**
     * Creates the requests of a store, which do nothing until {@link #open}.
     *
     * @param clock the time by which they age, in milliseconds since 1970
     */
    public Workflows(
            WorkflowServices services,
            RecordQueue records,
            AwaitedTopics topics,
            LongSupplier clock) {
        this.services = services;
        store = new WorkflowStore(services, records, clock);
        open = new Admission(store);
        results = new ResultIndex(store);
        watches = new Watches(topics, services, clock);
        endings = new Endings(store, results, watches, open::remove);
        activations = new Activations(store, watches, endings);
    }

    /** Reads the store and resumes its requests; it blocks. After a failure it may be repeated. */
    public void open(ReleasedResults released) {
        StoreRecovery reading = recovery == null ? new StoreRecovery(store, results) : recovery;
        recovery = reading;
        Collection<Resident> found = reading.read();
        released.drainTo(reading::adopt);
        Map<Resident, Fact.End> ended = new LinkedHashMap<>();
        for (Resident resident : found) {
            Optional<FactRecord> result =
                    results.find(resident.id)
                            .filter(entry -> entry.since() == resident.since)
                            .flatMap(results::read);
            if (result.isPresent() && result.get().fact() instanceof Fact.End end) {
                ended.put(resident, end);
            }
        }
        recovery = null;
        found.forEach(open::add);
        List<Resident> unfinished = found.stream().filter(one -> !ended.containsKey(one)).toList();
        CompletableFuture<Void> listening = Futures.forAll(unfinished, activations::recover);
        results.pinOnly(
                ended.keySet().stream().map(resident -> resident.id).collect(Collectors.toSet()));
        ended.forEach(endings::recovered);
        store.records.reportDepth(() -> open.all().size());
        services.counts().stores.add(this);
        watches.start();
        // A command may cause an event that a request waits for.
        var unused =
                listening.whenComplete(
                        (all, failure) ->
                                unfinished.forEach(resident -> activations.lineUp(resident, null)));
    }

    /**
     * Stores a request, unless it is a repetition. The future completes when it is durable.
     *
     * @param kept runs when a new request is durable, before it starts
     */
    public CompletableFuture<?> submit(StoredCall call, Permissions by, Runnable kept) {
        LoadedCall loaded = LoadedCall.of(call, services);
        Resident resident =
                new Resident(call, store.origin(call.caller().owner(), call.functions()));
        List<Watch> waiting = activations.watchesOf(resident, loaded, any -> true);
        CompletableFuture<Void> stored = new CompletableFuture<>();
        resident.storing = stored;
        synchronized (submissions) {
            Optional<CompletableFuture<Void>> first = first(call.requestId(), call.digest(), by);
            if (first.isPresent()) {
                return first.get();
            }
            open.admit(resident, waiting.stream().mapToLong(Watch::bytes).sum(), by.limits());
        }
        CompletableFuture<Void> listening = watches.begin(resident, waiting);
        Executor appending = listening.isDone() ? Runnable::run : store::onWorker;
        var unused =
                listening
                        .thenComposeAsync(any -> store.append(call.payload()), appending)
                        .whenComplete(
                                (ref, failure) -> {
                                    if (failure == null) {
                                        resident.ref = ref;
                                        resident.storing = null;
                                        kept.run();
                                        activations.lineUp(resident, loaded);
                                        stored.complete(null);
                                    } else {
                                        watches.retain(resident, event -> false);
                                        open.remove(resident);
                                        stored.completeExceptionally(OpenRequest.failure(failure));
                                        resident.takeAwaited()
                                                .ifPresent(
                                                        result ->
                                                                result.completeExceptionally(
                                                                        OpenRequest.failure(
                                                                                failure)));
                                    }
                                });
        return stored;
    }

    /**
     * Checks the repetition of a request, which gets the result of the first and so must have its
     * commands and its owner.
     *
     * @return the storing of the first request; empty if there is none
     */
    public Optional<CompletableFuture<Void>> first(String id, String digest, Permissions by) {
        // A request leaves the open ones only after its result has entered the index.
        Resident resident = open.find(id);
        Optional<ResultIndex.Entry> result = results.find(id);
        requireOpen();
        if (resident == null && result.isEmpty()) {
            return Optional.empty();
        }
        if (Resident.shortDigest(digest)
                != (resident != null ? resident.digest : result.get().digest())) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "another request was submitted with the id '" + id + "'",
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

    /* A store that has closed has forgotten everything, which proves nothing. */
    private void requireOpen() {
        if (store.isClosed()) {
            throw OpenRequests.stopping();
        }
    }

    /** Fails as {@link #submit} would fail now. */
    public void check(StoredCall call, Permissions by) {
        if (first(call.requestId(), call.digest(), by).isEmpty()) {
            open.check(call.payload().size());
        }
    }

    /** Returns whether a request is open or has a result. */
    public boolean has(String id) {
        boolean known = open.find(id) != null || results.find(id).isPresent();
        requireOpen();
        return known;
    }

    /** Returns the result of a request; empty if the request is unknown or has not ended. */
    public Optional<RpcResult> result(String id, ClientContext reader) {
        return end(id, reader.permissions())
                .map(record -> ResultComposer.decode(record.value(), reader.codec()));
    }

    private Optional<FactRecord> end(String id, Permissions reader) {
        Optional<ResultIndex.Entry> entry = results.find(id);
        requireOpen();
        entry.ifPresent(found -> found.origin().authorizeReading(id, reader));
        return entry.flatMap(results::read);
    }

    /** Yields the result of a request that the caller has submitted, when it has ended. */
    public CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller) {
        Resident resident = open.find(id);
        CompletableFuture<Payload> awaited = resident == null ? null : resident.awaitResult();
        if (awaited == null || store.isClosed()) {
            return CompletableFuture.supplyAsync(
                    () ->
                            result(id, caller)
                                    .orElseThrow(
                                            () -> MpregRequestException.notFound("request", id)),
                    store::onWorker);
        }
        return awaited.thenApplyAsync(
                json -> ResultComposer.decode(json, caller.codec()), store::onWorker);
    }

    /** Returns the latest failure of a request whose result is awaited; empty if there is none. */
    public String obstacle(String id) {
        return Optional.ofNullable(open.find(id)).map(Resident::obstacle).orElse("");
    }

    /** Yields the state of a request and its commands; empty if the request is unknown. */
    public CompletableFuture<Optional<WorkflowStatus>> status(String id, Permissions reader) {
        Resident resident = open.find(id);
        CompletableFuture<Optional<WorkflowStatus>> ofOpen =
                CompletableFuture.completedFuture(Optional.empty());
        if (resident != null) {
            resident.origin.authorizeReading(id, reader);
            ofOpen =
                    ask(
                            resident,
                            workflow ->
                                    CompletableFuture.completedFuture(
                                            Optional.of(workflow.status(info(resident)))),
                            Optional.empty());
        }
        return ofOpen.thenApply(known -> known.or(() -> statusOfEnded(id, reader)));
    }

    private Optional<WorkflowStatus> statusOfEnded(String id, Permissions reader) {
        Optional<WorkflowInfo> info = results.find(id).map(this::info);
        if (end(id, reader).map(FactRecord::fact).orElse(null) instanceof Fact.End end) {
            String obstacle = endings.obstacle(id);
            return info.map(
                    known ->
                            new WorkflowStatus(
                                    known,
                                    end.correlationId(),
                                    obstacle.isEmpty() ? end.reason() : obstacle,
                                    end.steps()));
        }
        return Optional.empty();
    }

    /**
     * Returns the summary of a request without reading storage; empty if the request is unknown.
     */
    public Optional<WorkflowInfo> info(String id, Permissions reader) {
        Resident resident = open.find(id);
        Optional<ResultIndex.Entry> result = results.find(id);
        requireOpen();
        result.map(ResultIndex.Entry::origin)
                .or(() -> Optional.ofNullable(resident).map(known -> known.origin))
                .ifPresent(origin -> origin.authorizeReading(id, reader));
        return result.map(this::info).or(() -> Optional.ofNullable(resident).map(this::info));
    }

    private WorkflowInfo info(Resident resident) {
        return new WorkflowInfo(
                resident.id,
                resident.state,
                resident.stuck,
                resident.origin.names(),
                resident.origin.user(),
                services.host().node().node(),
                Instant.ofEpochMilli(resident.since),
                Optional.empty());
    }

    private WorkflowInfo info(ResultIndex.Entry result) {
        return new WorkflowInfo(
                result.id(),
                result.state(),
                isStuck(result.id()),
                result.origin().names(),
                result.origin().user(),
                services.host().node().node(),
                Instant.ofEpochMilli(result.since()),
                Optional.of(Instant.ofEpochMilli(result.endedAt())));
    }

    private boolean isStuck(String id) {
        Resident resident = open.find(id);
        return resident != null && resident.stuck;
    }

    /** Lists a page of the requests that a caller may see. */
    public WorkflowPage list(WorkflowQuery query, Permissions reader) {
        WorkflowListing listing = new WorkflowListing(query, reader);
        List<Resident> residents = List.copyOf(open.all());
        Set<String> ended = new HashSet<>();
        for (ResultIndex.Entry result : results.all()) {
            ended.add(result.id());
            listing.add(
                    new WorkflowCursor(result.since(), result.id()),
                    result.origin(),
                    result.state(),
                    isStuck(result.id()),
                    () -> info(result));
        }
        for (Resident resident : residents) {
            if (resident.ref != 0 && !ended.contains(resident.id)) {
                listing.add(
                        new WorkflowCursor(resident.since, resident.id),
                        resident.origin,
                        resident.state,
                        resident.stuck,
                        () -> info(resident));
            }
        }
        requireOpen();
        return listing.page();
    }

    /**
     * Cancels a request, or gives up the announcement of one that has ended. Yields true once that
     * is stored, and false if there is nothing to cancel.
     */
    public CompletableFuture<Boolean> cancel(String id, Permissions by) {
        return decide(id, by, Workflow::cancel, endings::abandon);
    }

    /** Ends the pauses of a request; yields false if it has none. */
    public CompletableFuture<Boolean> retry(String id, Permissions by) {
        return decide(id, by, Workflow::retry, endings::retry);
    }

    /** Lets a request go on without a call; yields false if the request is not open. */
    public CompletableFuture<Boolean> skip(String id, String command, Permissions by) {
        return decide(id, by, workflow -> workflow.skip(command), ended -> false);
    }

    private CompletableFuture<Boolean> decide(
            String id,
            Permissions by,
            Function<Workflow, CompletableFuture<Boolean>> decision,
            Predicate<String> ifEnded) {
        Resident resident = open.find(id);
        requireOpen();
        if (resident == null) {
            return CompletableFuture.completedFuture(false);
        }
        if (endings.obstacle(id).isEmpty()) {
            return ask(resident, workflow -> decision.apply(workflow.authorize(by)), false);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    StoredCall call = store.request(resident.ref);
                    CallRights.authorizeCancel(by, call.caller(), call.request());
                    return ifEnded.test(id);
                },
                store::onWorker);
    }

    private <T> CompletableFuture<T> ask(
            Resident resident, Function<Workflow, CompletableFuture<T>> question, T ifGone) {
        return resident.stored()
                .handle((stored, refusal) -> refusal == null)
                .thenCompose(
                        stored ->
                                stored
                                        ? activations.ask(resident, question, ifGone)
                                        : CompletableFuture.completedFuture(ifGone));
    }

    Collection<Resident> residents() {
        return open.all();
    }

    /** Returns false while another node may have taken the store over. */
    public boolean isCurrent() {
        return store.records.isCurrent();
    }

    /** Ends the period. Running calls are cancelled, and are made again in the next. */
    public void close() {
        store.close();
        services.counts().stores.remove(this);
        watches.close();
        endings.close();
        List<Resident> residents;
        synchronized (submissions) {
            residents = List.copyOf(open.all());
        }
        activations.close(residents);
        for (Resident resident : residents) {
            watches.retain(resident, event -> false);
            open.remove(resident);
            resident.takeAwaited()
                    .ifPresent(result -> result.completeExceptionally(OpenRequests.stopping()));
        }
        results.close();
    }
}
