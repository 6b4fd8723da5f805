package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.wire.rpc.StagePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A workflow as its records have it: the graph of its round, and the history of that.
 *
 * <p>Each fact names its stage, so one that a crash or an import has left from an earlier round
 * cannot be taken for a step of this one.
 */
record StoredCourse(LoadedCall call, History history) {

    /**
     * The largest value that stays on the heap until the graph is built. A larger one is read
     * again.
     */
    private static final int KEPT_BYTES = 4 << 10;

    /**
     * Reads a workflow, and removes the records of its earlier rounds.
     *
     * @param known spares the building of its graph, if that is still the latest
     */
    static StoredCourse read(
            WorkflowHandle resident, WorkflowStore store, @Nullable LoadedCall known) {
        StoredCall first = known != null ? known.first() : store.request(resident.ref);
        Round round = Round.first(first);
        long[] refs = resident.facts();
        Map<Long, FactRecord> kept = new HashMap<>(known != null ? known.begun() : Map.of());
        LongFunction<FactRecord> facts =
                ref ->
                        kept.containsKey(ref)
                                ? Objects.requireNonNull(kept.get(ref))
                                : store.fact(ref);
        TreeMap<Integer, Long> stages = new TreeMap<>();
        long roundRef = History.UNSTORED;
        if (round.isStaged()) {
            int begin = 1;
            for (long ref : refs) {
                FactRecord record = facts.apply(ref);
                if (record.value().size() <= KEPT_BYTES) {
                    kept.put(ref, record);
                }
                if (record.fact() instanceof Fact.Stage stage) {
                    stages.putIfAbsent(stage.number(), ref);
                    if (stage.round().isPresent() && stage.number() > begin) {
                        begin = stage.number();
                        roundRef = ref;
                    }
                }
            }
            stages.headMap(begin).clear();
        }
        LoadedCall call = known;
        if (call == null
                || call.round().present().number() != (stages.isEmpty() ? 1 : stages.lastKey())) {
            for (long ref : stages.values()) {
                FactRecord record = known == null ? facts.apply(ref) : store.fact(ref);
                round =
                        round.and(
                                (Fact.Stage) record.fact(),
                                StagePlan.read(record.value()),
                                record.value().size());
            }
            call = LoadedCall.of(first, round, store.services);
        }
        StoredCourse course =
                new StoredCourse(
                        call,
                        new History(
                                call.graph(),
                                call.round(),
                                call.stored(),
                                store.services.settings().awaitsLateValues(),
                                ref -> store.fact(ref).value()));
        course.replay(resident, store, refs, roundRef, facts);
        return course;
    }

    private void replay(
            WorkflowHandle resident,
            WorkflowStore store,
            long[] refs,
            long roundRef,
            LongFunction<FactRecord> facts) {
        long shift = 0;
        boolean begun = roundRef == History.UNSTORED;
        List<Long> obsolete = new ArrayList<>();
        for (long ref : refs) {
            FactRecord record = facts.apply(ref);
            begun |= ref == roundRef;
            if (record.fact() instanceof Fact.Shift move) {
                shift += move.millis();
            } else if (counts(record, begun)) {
                history.add(record, ref);
            } else {
                obsolete.add(ref);
            }
        }
        resident.shift = shift;
        for (long ref : obsolete) {
            resident.removeFact(ref);
            store.records.removeLazily(ref);
        }
        describe(resident, store);
    }

    private boolean counts(FactRecord record, boolean afterBeginning) {
        return switch (record.fact()) {
            case Fact.Stop _, Fact.Gap _ -> true;
            // The store writes it without loading the workflow, and so without its stage.
            case Fact.Shutdown _ -> afterBeginning;
            default -> call.round().stage(record.stage()).isPresent();
        };
    }

    private void describe(WorkflowHandle resident, WorkflowStore store) {
        Origin origin = resident.origin;
        if (call.round().present().number() > 1) {
            resident.origin =
                    store.origin(
                            new Origin(
                                    origin.owner(),
                                    StoredCall.functionsOf(call.guarded()),
                                    origin.kind()));
        }
        // Kept signals, children and parents wait for its end.
        if (call.round().isStaged()
                || call.stored().parent().isPresent()
                || call.graph().hasChildren()) {
            resident.watched = true;
        }
    }
}
