package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.LatestStep;
import io.mpreg.engine.rpc.history.Previews;
import io.mpreg.engine.rpc.history.ResultComposer;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.StepEnd;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.history.WorkflowListing;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.text.LogText;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The questions about the requests of one store, open and ended.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future may read storage.
 */
public final class WorkflowQueries {

    private static final String DROPPED =
            "its result has made room for newer ones (mpreg.rpc.durable-results, "
                    + EditionOption.KEEP_RESULTS.key()
                    + ")";

    private final WorkflowStore store;
    private final Admission open;
    private final ResultIndex results;
    private final Endings endings;
    private final Activations activations;

    WorkflowQueries(Admission open, ResultIndex results, Activations activations) {
        this.store = activations.store;
        this.open = open;
        this.results = results;
        this.endings = activations.endings;
        this.activations = activations;
    }

    /** Returns whether a request is open or has a result. */
    public boolean has(String id) {
        boolean known = open.findOwn(id) != null || results.find(id).isPresent();
        store.requireOpen();
        return known;
    }

    /** Returns the result of a request; empty if the request is unknown or has not ended. */
    public Optional<RpcResult> result(String id, ClientContext reader) {
        return end(id, reader.permissions())
                .map(record -> ResultComposer.decode(record.value(), reader.codec()));
    }

    private Optional<FactRecord> end(String id, Permissions reader) {
        return ended(id, reader).flatMap(results::read);
    }

    private Optional<EndedWorkflow> ended(String id) {
        Optional<EndedWorkflow> entry = results.find(id);
        store.requireOpen();
        return entry;
    }

    private Optional<EndedWorkflow> ended(String id, Permissions reader) {
        Optional<EndedWorkflow> entry = ended(id);
        entry.ifPresent(found -> found.origin().authorizeReading(id, reader));
        return entry;
    }

    /** Yields the result of a request that the caller has submitted, when it has ended. */
    public CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller) {
        WorkflowHandle resident = open.find(id);
        CompletableFuture<Payload> awaited = resident == null ? null : resident.awaitResult();
        if (awaited == null || store.isClosed()) {
            return CompletableFuture.supplyAsync(
                    () -> result(id, caller).orElseThrow(() -> withoutResult(id)), store::onWorker);
        }
        return awaited.thenApplyAsync(
                json -> ResultComposer.decode(json, caller.codec()), store::onWorker);
    }

    private MpregException withoutResult(String id) {
        return results.find(id)
                .map(
                        ended ->
                                MpregException.of(
                                        ErrorCode.NOT_FOUND,
                                        "workflow '"
                                                + LogText.of(id)
                                                + "' has ended as "
                                                + ended.state()
                                                + ", and "
                                                + DROPPED,
                                        Map.of("requestId", id)))
                .orElseGet(() -> MpregRequestException.notFound("request", id));
    }

    /** Returns the latest failure of a request whose result is awaited; empty if there is none. */
    public String obstacle(String id) {
        return Optional.ofNullable(open.findOwn(id)).map(WorkflowHandle::obstacle).orElse("");
    }

    /** Yields the state of a request and its commands; empty if the request is unknown. */
    public CompletableFuture<Optional<WorkflowReport>> status(String id, Permissions reader) {
        WorkflowHandle resident = open.findOwn(id);
        CompletableFuture<Optional<WorkflowReport>> ofOpen =
                CompletableFuture.completedFuture(Optional.empty());
        if (resident != null) {
            resident.origin.authorizeReading(id, reader);
            ofOpen =
                    activations.read(resident, workflow -> workflow.reports.report(info(resident)));
        }
        boolean payloads =
                Optional.ofNullable(resident)
                        .map(one -> one.origin)
                        .or(() -> results.find(id).map(EndedWorkflow::origin))
                        .filter(origin -> origin.showsPayloadsTo(reader))
                        .isPresent();
        return ofOpen.thenApply(known -> known.or(() -> statusOfEnded(id, reader)))
                .thenApply(
                        known ->
                                payloads
                                        ? known
                                        : known.map(report -> report.withoutArguments(true)));
    }

    /** Yields the stages of a workflow; empty if it is unknown. */
    public CompletableFuture<Optional<WorkflowStages>> stages(String id, Permissions reader) {
        WorkflowHandle resident = open.findOwn(id);
        CompletableFuture<Optional<WorkflowStages>> ofOpen =
                CompletableFuture.completedFuture(Optional.empty());
        if (resident != null) {
            resident.origin.authorizeReading(id, reader);
            ofOpen = activations.read(resident, workflow -> workflow.reports.stages());
        }
        return ofOpen.thenApply(
                known ->
                        known.or(
                                        () ->
                                                end(id, reader)
                                                        .flatMap(
                                                                record ->
                                                                        ((Fact.End) record.fact())
                                                                                .stages()))
                                .or(
                                        () ->
                                                statusOfEnded(id, reader)
                                                        .map(
                                                                report ->
                                                                        Round.single(
                                                                                report.status()))));
    }

    /** Returns the position of a workflow; empty if it is unknown. */
    public Optional<WorkflowPosition> position(String id, Permissions reader) {
        WorkflowHandle resident = open.findOwn(id);
        if (resident == null) {
            return ended(id, reader)
                    .map(
                            one ->
                                    new WorkflowPosition(
                                            one.state(),
                                            one.digest(),
                                            0,
                                            Optional.empty(),
                                            carried(one)));
        }
        resident.origin.authorizeReading(id, reader);
        return Optional.of(resident.position());
    }

    private String carried(EndedWorkflow ended) {
        return ended.carried().isEmpty() && results.isArchived(ended.id())
                ? results.read(ended).map(record -> ((Fact.End) record.fact()).carried()).orElse("")
                : ended.carried();
    }

    /**
     * Returns true for a verdict that an ended workflow agrees with, and refuses any other on it.
     */
    boolean hasEndedWith(String id, EncodedDecision verdict, Permissions by) {
        RpcResult result =
                end(id, by)
                        .map(
                                record ->
                                        ResultComposer.decode(
                                                record.value(), store.services.own().codec()))
                        .orElse(null);
        CommandOutcome outcome =
                result == null
                        ? null
                        : (verdict.compensation() ? result.compensations() : result.outcomes())
                                .get(
                                        LatestStep.resolve(
                                                verdict.step(),
                                                result.outcomes().keySet().stream()));
        if (outcome != null) {
            StepEnd.of(
                            outcome.error(),
                            outcome.value()
                                    .filter(any -> outcome.skippedBecause().isEmpty())
                                    .map(Value::payload))
                    .confirm(id, verdict);
        }
        return outcome != null;
    }

    /** Returns whether a workflow that has ended took a signal, and refuses any other for it. */
    boolean hasEndedWith(SentSignal signal, Permissions by) {
        EndedWorkflow ended =
                (CallRights.isGranted(by, signal.name())
                                ? ended(signal.requestId())
                                : ended(signal.requestId(), by))
                        .orElse(null);
        if (ended == null) {
            return false;
        }
        if (!ended.signals().contains(EndedWorkflow.signal(signal.name(), signal.key()))
                && !ended.signals().contains(Round.signalMark(signal.name(), signal.key()))) {
            throw signal.conflict("it has ended as " + ended.state());
        }
        return true;
    }

    /** Returns the state of a request, and has its end announced. */
    public Optional<WorkflowState> watch(String id, Permissions reader) {
        Optional.ofNullable(open.findOwn(id)).ifPresent(resident -> resident.watched = true);
        return info(id, reader).map(WorkflowInfo::state);
    }

    /**
     * Passes on the ids of the open workflows and the addresses of their signals, and then those of
     * the results.
     */
    public void forEachId(Consumer<String> sink) {
        open.all()
                .forEach(
                        resident -> {
                            sink.accept(resident.id);
                            if (resident.signal != null) {
                                sink.accept(resident.signal.line().to().asId());
                            }
                        });
        results.all().forEach(result -> sink.accept(result.id()));
        store.requireOpen();
    }

    private Optional<WorkflowReport> statusOfEnded(String id, Permissions reader) {
        Optional<EndedWorkflow> ended = ended(id, reader);
        Optional<WorkflowInfo> info = ended.map(this::info);
        FactRecord record = ended.flatMap(results::read).orElse(null);
        if (record != null && record.fact() instanceof Fact.End end) {
            RpcResult result = ResultComposer.decode(record.value(), store.services.own().codec());
            List<WorkflowStatus.Step> steps =
                    Previews.withResults(
                            end.steps(),
                            step ->
                                    Optional.ofNullable(result.outcomes().get(step))
                                            .flatMap(CommandOutcome::value)
                                            .map(Value::payload));
            String obstacle = endings.obstacle(id);
            Optional<String> trouble = Optional.of(obstacle).filter(any -> isStuck(id));
            return info.map(
                    known ->
                            new WorkflowReport(
                                    new WorkflowStatus(
                                            known,
                                            end.correlationId(),
                                            obstacle.isEmpty() ? end.reason() : obstacle,
                                            steps),
                                    end.cause(),
                                    end.state() == WorkflowState.SUCCEEDED
                                            ? List.of()
                                            : result.stepsDone(),
                                    List.of(),
                                    trouble,
                                    trouble.map(
                                            any ->
                                                    "mend the target of onEnd, or cancel the workflow to give up the message"),
                                    List.of()));
        }
        return ended.filter(any -> results.find(id).isPresent())
                .map(
                        one ->
                                new WorkflowReport(
                                        new WorkflowStatus(info(one), "", DROPPED, List.of()),
                                        one.cause(),
                                        List.of(),
                                        List.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        List.of()));
    }

    /** Returns the summary of a request; empty if the request is unknown. */
    public Optional<WorkflowInfo> info(String id, Permissions reader) {
        WorkflowHandle resident = open.findOwn(id);
        Optional<EndedWorkflow> result = results.find(id);
        store.requireOpen();
        result.map(EndedWorkflow::origin)
                .or(() -> Optional.ofNullable(resident).map(known -> known.origin))
                .ifPresent(origin -> origin.authorizeReading(id, reader));
        return result.map(this::info).or(() -> Optional.ofNullable(resident).map(this::info));
    }

    private WorkflowInfo info(WorkflowHandle resident) {
        return new WorkflowInfo(
                resident.id,
                resident.state,
                resident.stuck,
                resident.origin.names(),
                resident.origin.user(),
                store.services.host().node().node(),
                Instant.ofEpochMilli(resident.since),
                Optional.empty(),
                resident.origin.givenKind());
    }

    private WorkflowInfo info(EndedWorkflow result) {
        return new WorkflowInfo(
                result.id(),
                result.state(),
                isStuck(result.id()),
                result.origin().names(),
                result.origin().user(),
                store.services.host().node().node(),
                Instant.ofEpochMilli(result.since()),
                Optional.of(Instant.ofEpochMilli(result.endedAt())),
                result.origin().givenKind());
    }

    private boolean isStuck(String id) {
        WorkflowHandle resident = open.findOwn(id);
        return resident != null && resident.stuck;
    }

    /** Lists a page of the requests that a caller may see. */
    public WorkflowOverview list(WorkflowForms.Search search, Permissions reader) {
        WorkflowListing listing = new WorkflowListing(search, reader);
        List<WorkflowHandle> residents = open.all().stream().filter(one -> !one.offered).toList();
        Set<String> ended = new HashSet<>();
        for (EndedWorkflow result : results.all()) {
            ended.add(result.id());
            listing.add(
                    new WorkflowCursor(result.since(), result.id()),
                    result.origin(),
                    result.carried(),
                    result.state(),
                    result.cause().orElse(null),
                    isStuck(result.id()),
                    () -> info(result));
        }
        for (WorkflowHandle resident : residents) {
            if (resident.ref != 0 && !ended.contains(resident.id)) {
                listing.add(
                        new WorkflowCursor(resident.since, resident.id),
                        resident.origin,
                        resident.carried,
                        resident.state,
                        resident.cause,
                        resident.stuck,
                        () -> info(resident));
            }
        }
        store.requireOpen();
        return listing.page();
    }
}
