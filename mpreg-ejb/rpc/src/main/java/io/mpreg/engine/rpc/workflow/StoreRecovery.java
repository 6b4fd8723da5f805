package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.archive.EndedWorkflow;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.ResultComposer;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.wire.rpc.EndIds;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The reading of a store at the beginning of a period: its results, and its open requests with
 * their facts. Not thread-safe.
 */
final class StoreRecovery {

    private static final Logger LOG = System.getLogger(StoreRecovery.class.getName());

    private final WorkflowStore store;
    private final ResultIndex results;
    private final Map<String, WorkflowHandle> requests = new LinkedHashMap<>();

    /** The later requests under an id that is taken. */
    private final List<WorkflowHandle> doubles = new ArrayList<>();

    /** The records of moves that were under way, by their references. */
    final Map<Long, FactRecord> departures = new LinkedHashMap<>();

    final Map<Long, FactRecord> receipts = new LinkedHashMap<>();

    /** The facts without a request so far. One that has moved here follows its facts. */
    private final Map<Key, List<Long>> ahead = new LinkedHashMap<>();

    private record Key(String id, long since) {}

    private final long[] refs;
    private int next;

    StoreRecovery(WorkflowStore store, ResultIndex results) {
        this.store = store;
        this.results = results;
        this.refs = store.records.recovered();
    }

    /**
     * Reads all records, and returns the requests in the order of their submission. After a failure
     * it goes on where it was.
     */
    Collection<WorkflowHandle> read() {
        for (; next < refs.length; next++) {
            long ref = refs[next];
            Payload record = store.records.read(ref).payload();
            if (FactRecord.isFact(record)) {
                add(FactRecord.decode(record), ref, record.size());
            } else if (ArchiveBlock.isBlock(record)) {
                results.archive.add(ArchiveBlock.decode(record), ref, record.size());
            } else {
                add(record, ref);
            }
        }
        ahead.values().forEach(litter -> litter.forEach(store::discard));
        ahead.clear();
        doubles.removeIf(this::discardIfRepeated);
        return requests.values();
    }

    /** Returns the requests that {@link #read} has left out, because their ids are taken. */
    List<WorkflowHandle> doubles() {
        for (WorkflowHandle later : doubles) {
            store.services
                    .counts()
                    .warn(
                            later.id,
                            "exists twice after a merge of clusters; the second goes on when the first has ended, and its result replaces that of the first");
        }
        return doubles;
    }

    private void add(Payload record, long ref) {
        StoredCall call;
        try {
            call = StoredCall.read(record);
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "a record among the workflows is no workflow, and is left alone: {0}",
                    LogText.of(e.getMessage()));
            return;
        }
        WorkflowHandle resident = new WorkflowHandle(call, store.origin(call.origin()));
        resident.ref = ref;
        Optional.ofNullable(ahead.remove(new Key(resident.id, resident.since)))
                .ifPresent(facts -> facts.forEach(resident::addFact));
        if (requests.putIfAbsent(resident.id, resident) != null) {
            doubles.add(resident);
        }
    }

    /* A repeated submission that has done nothing goes. One that has may have something to undo. */
    private boolean discardIfRepeated(WorkflowHandle later) {
        boolean repeated =
                Objects.requireNonNull(requests.get(later.id)).digest == later.digest
                        && later.facts().length == 0;
        if (repeated) {
            store.discard(later.ref);
        }
        return repeated;
    }

    private Optional<WorkflowHandle> requestOf(FactRecord record) {
        return Stream.concat(Stream.ofNullable(requests.get(record.requestId())), doubles.stream())
                .filter(one -> one.since == record.since() && one.id.equals(record.requestId()))
                .findFirst();
    }

    private void add(FactRecord record, long ref, int size) {
        if (record.fact() instanceof Fact.End end) {
            if (losesAgainstOtherEnd(record, end)) {
                store.discard(ref);
                return;
            }
            store.services.unknown().add(record.requestId(), end);
            results.add(record.requestId(), record.since(), end, ref, size);
        } else if (record.fact() instanceof Fact.Departure) {
            departures.put(ref, record);
        } else if (record.fact() instanceof Fact.Receipt) {
            receipts.put(ref, record);
        } else {
            Key key = new Key(record.requestId(), record.since());
            requestOf(record)
                    .ifPresentOrElse(
                            resident -> resident.addFact(ref),
                            () -> ahead.computeIfAbsent(key, any -> new ArrayList<>()).add(ref));
        }
    }

    /* Of two ends, a success stays, because the other may deny steps that have had their effects. */
    private boolean losesAgainstOtherEnd(FactRecord record, Fact.End end) {
        Optional<WorkflowState> other =
                results.find(record.requestId())
                        .filter(ended -> ended.since() == record.since())
                        .map(EndedWorkflow::state)
                        .filter(state -> EndIds.differ(state, end.state()));
        boolean loses = other.equals(Optional.of(WorkflowState.SUCCEEDED));
        other.ifPresent(
                state ->
                        warn(
                                record.requestId(),
                                "has ended as %s and as %s, on both sides of a recovery. Its result is %s; check the effects of its steps"
                                        .formatted(
                                                state, end.state(), loses ? state : end.state())));
        return loses;
    }

    /**
     * Warns if an ended request has calls that its result lacks. An import has then brought the
     * records of another course.
     */
    void compare(WorkflowHandle resident, Fact.End end) {
        List<WorkflowStatus.Step> steps = end.steps();
        List<String> lacking = new ArrayList<>();
        int last = end.stages().map(stages -> stages.present().number()).orElse(1);
        for (long ref : resident.facts()) {
            FactRecord record = store.fact(ref);
            if (record.fact() instanceof Fact.Stage stage && stage.number() == last + 1) {
                lacking.add("the planning of stage " + stage.number());
            } else if (record.stage() == last
                    && record.fact() instanceof Fact.Outcome outcome
                    && outcome.succeeded()
                    && !outcome.isOmitted()) {
                if (outcome.call() >= steps.size()) {
                    if (end.state() == WorkflowState.SUCCEEDED && !steps.isEmpty()) {
                        lacking.add("a compensation");
                    }
                } else if (steps.get(outcome.call()).call().state()
                        != WorkflowStatus.CallState.SUCCEEDED) {
                    lacking.add("step '" + steps.get(outcome.call()).name() + "'");
                }
            }
        }
        if (!lacking.isEmpty()) {
            warn(
                    resident.id,
                    "has ended as %s on one side of a recovery, while the other has done %s. Nothing undoes or repeats that; check its effects"
                            .formatted(end.state(), String.join(", ", lacking)));
        }
    }

    /* Each of these needs a person, so none is left out for the rate of warnings. */
    private static void warn(String id, String text) {
        LOG.log(
                Logger.Level.WARNING,
                "workflow ''{0}'' {1}",
                LogText.of(id),
                LogText.message(text));
    }

    /**
     * Copies a result from the queue in which a released version has kept it.
     *
     * @return a future that completes when the copy is durable
     */
    CompletableFuture<?> adopt(WaitingMessage released) {
        Headers headers = released.headers();
        String id = headers.get("mpreg-request").orElse("");
        if (id.isEmpty() || results.find(id).isPresent()) {
            return CompletableFuture.completedFuture(true);
        }
        RpcResult result = ResultComposer.decode(released.payload(), store.services.own().codec());
        List<WorkflowStatus.Step> steps = new ArrayList<>();
        result.outcomes()
                .forEach(
                        (name, outcome) ->
                                steps.add(
                                        new WorkflowStatus.Step(
                                                name,
                                                outcome.level(),
                                                List.of(),
                                                List.of(),
                                                new WorkflowStatus.Call(
                                                        "",
                                                        WorkflowView.stateOf(outcome.status()),
                                                        0,
                                                        false,
                                                        outcome.error().map(WorkflowView::text),
                                                        Optional.empty()),
                                                Optional.empty())));
        long at = released.timestamp().toEpochMilli();
        WorkflowHandle open = requests.get(id);
        long since = open == null ? at : open.since;
        Fact.End end =
                new Fact.End(
                        at,
                        result.state(),
                        headers.get("mpreg-digest").orElse(""),
                        headers.get("mpreg-owner").orElse(""),
                        headers.get("mpreg-functions").orElse(""),
                        result.correlationId(),
                        "",
                        Optional.empty(),
                        steps,
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        "");
        Payload whole = new FactRecord(id, since, end, released.payload()).encode();
        Payload record =
                whole.size() <= store.records.maxBytes()
                        ? whole
                        : new FactRecord(
                                        id,
                                        since,
                                        end,
                                        ResultComposer.encode(ResultComposer.withoutValues(result)))
                                .encode();
        return store.append(record)
                .thenAccept(ref -> results.add(id, since, end, ref, record.size()));
    }
}
