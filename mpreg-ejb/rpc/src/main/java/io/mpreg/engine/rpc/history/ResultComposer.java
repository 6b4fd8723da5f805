package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.run.GraphResult;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result of a complete workflow, made to fit into one record. If the values are too large
 * together, those of inner commands give way first, and the largest before the others. Not
 * thread-safe.
 */
public final class ResultComposer {

    /**
     * A result in all its forms.
     *
     * @param json the result as callers get it
     * @param record the stored form of the end with that JSON
     */
    public record Composed(RpcResult result, Payload json, Fact.End end, Payload record) {}

    /** The node of a step that is done by a verdict, and of which no try has answered. */
    private static final String UNKNOWN_NODE = "unknown";

    private final StoredCall stored;
    private final Origin origin;
    private final ValueCodec codec;
    private final History history;
    private final Graph graph;

    public ResultComposer(StoredCall stored, Origin origin, History history, ValueCodec codec) {
        this.origin = origin;
        this.stored = stored;
        this.history = history;
        this.graph = history.graph;
        this.codec = codec;
    }

    /**
     * Composes the result.
     *
     * @param limit the largest size of a record
     */
    public Composed compose(WorkflowView view, Optional<Ulid> announcement, long now, long limit) {
        List<WorkflowStatus.Step> steps = view.finalSteps(now);
        Optional<WorkflowStages> stages =
                history.round.isStaged() || stored.parent().isPresent() || graph.hasChildren()
                        ? Optional.of(view.stages())
                        : Optional.empty();
        Function<List<WorkflowStatus.Step>, Fact.End> endOf =
                shown ->
                        new Fact.End(
                                now,
                                history.finalState(),
                                stored.digest(),
                                stored.caller().owner(),
                                origin.functions(),
                                stored.correlationId(),
                                view.reason(),
                                announcement.map(Ulid::toString),
                                shown,
                                view.cause(),
                                stored.keepsResult(),
                                stored.request().kind(),
                                stages,
                                history.round.past().signals(),
                                stored.carried());
        // The details of the steps give way before any value.
        Composed composed = compose(endOf.apply(steps), limit);
        for (long room = limit;
                composed.record.size() > limit && room >= 0;
                room = room == 0 ? -1 : room / 2) {
            composed = compose(endOf.apply(Previews.withoutDetails(steps)), room);
        }
        return composed;
    }

    private Composed compose(Fact.End end, long room) {
        RpcResult result = result(fitting(room), end.state());
        Payload json = encode(result);
        Payload record = new FactRecord(stored.requestId(), stored.since(), end, json).encode();
        return new Composed(result, json, end, record);
    }

    public static Payload encode(RpcResult result) {
        return Payload.json(Json.write(ResultForm.withState(result)));
    }

    public static RpcResult decode(Payload json, ValueCodec codec) {
        return new ResultForm(codec)
                .result(Fields.of(Json.message(json.bytes(), ResultForm.VALUES)));
    }

    /** Returns the calls whose values fit into a number of bytes. */
    private BitSet fitting(long room) {
        List<CommandPlan> succeeded =
                Stream.concat(graph.commands().stream(), graph.compensations().values().stream())
                        .filter(plan -> history.hasValue(plan.index()))
                        .sorted(
                                Comparator.comparing(
                                                (CommandPlan plan) -> !plan.dependants().isEmpty())
                                        .thenComparingInt(
                                                plan -> history.value(plan.index()).size()))
                        .toList();
        BitSet fitting = new BitSet();
        long left = room;
        for (CommandPlan plan : succeeded) {
            int size = history.value(plan.index()).size();
            if (size <= left) {
                fitting.set(plan.index());
                left -= size;
            }
        }
        return fitting;
    }

    private RpcResult result(BitSet fitting, WorkflowState state) {
        List<CommandOutcome> outcomes = new ArrayList<>(graph.commands().size());
        Map<String, CommandOutcome> undone = new LinkedHashMap<>();
        int hops = 0;
        for (CommandPlan command : graph.commands()) {
            outcomes.add(outcome(command, fitting));
            hops += Objects.requireNonNull(history.outcome(command.index())).tries().hops();
            CommandPlan undo = graph.compensations().get(command.index());
            if (undo != null && history.outcome(undo.index()) != null) {
                undone.put(command.name(), outcome(undo, fitting));
            }
        }
        RpcResult plain = GraphResult.replay(stored.request(), graph, outcomes, hops, codec);
        return new RpcResult(
                plain.requestId(),
                plain.correlationId(),
                resultsOf(plain),
                plain.outcomes(),
                plain.successRate(),
                plain.intermediate(),
                plain.summary(),
                state,
                undone);
    }

    /* The wait for the parent follows the last steps of a child, whose values are its results. */
    private Map<String, Value> resultsOf(RpcResult plain) {
        if (graph.commands().isEmpty()
                || !graph.commands().getLast().is(WorkflowFunctions.AWAIT_PARENT)) {
            return plain.results();
        }
        Map<String, Value> results = new LinkedHashMap<>();
        for (int step : graph.commands().getLast().dependencies()) {
            String name = history.plan(step).name();
            Objects.requireNonNull(plain.outcomes().get(name))
                    .value()
                    .ifPresent(value -> results.put(name, value));
        }
        return results;
    }

    private CommandOutcome outcome(CommandPlan plan, BitSet fitting) {
        Fact.Outcome fact = Objects.requireNonNull(history.outcome(plan.index()));
        CommandStatus status = fact.status();
        Optional<CommandOutcome.Error> error = fact.error();
        Optional<Value> value = Optional.empty();
        Fact.Stop stop = history.stop();
        if (stop != null
                && fact.succeeded()
                && stop.command().filter(plan.name()::equals).isPresent()) {
            // Its answer came after it had failed, and served only its compensation.
            status = Fact.statusOf(stop.error());
            error = Optional.of(stop.error());
        } else if (fitting.get(plan.index())) {
            value = Optional.of(new Value(history.read(history.value(plan.index())), codec));
        } else if (fact.succeeded()) {
            error = error.or(() -> Optional.of(leftOut(plan.name())));
        } else if (hasNotRun(plan, fact)) {
            error =
                    error.map(
                            one ->
                                    one.type().isEmpty()
                                            ? new CommandOutcome.Error(
                                                    one.code(),
                                                    one.message(),
                                                    CommandOutcome.Error.NOT_DONE,
                                                    one.refusal())
                                            : one);
        }
        Fact.Tries tries = fact.tries();
        return new CommandOutcome(
                status,
                value,
                error,
                lacksAnswer(fact) ? Optional.of(plan.name()) : fact.skippedBecause(),
                plan.level(),
                fact.verdict() && fact.effect() && tries.node().isEmpty()
                        ? UNKNOWN_NODE
                        : tries.node(),
                tries.attempts(),
                tries.durationMs(),
                Math.max(0, fact.at() - history.since - tries.durationMs()),
                tries.usage());
    }

    /** Returns whether a skip or a refusal has ended a step of which a try has no known outcome. */
    private static boolean lacksAnswer(Fact.Outcome fact) {
        return fact.succeeded()
                ? fact.decided() && fact.tries().attempts() > 0
                : fact.isRefusedInDoubt();
    }

    /** Returns whether a step was invoked, but none of its tries can have had an effect. */
    private boolean hasNotRun(CommandPlan plan, Fact.Outcome fact) {
        Fact.Pause pause = history.pause(plan.index());
        boolean denied =
                fact.error()
                        .filter(error -> error.code().equals(ErrorCode.FORBIDDEN.id()))
                        .isPresent();
        return fact.tries().attempts() > 0
                && history.isCommand(plan.index())
                && !fact.doubt()
                && (pause == null || !pause.doubt())
                && (history.onPurpose
                        || plan.isBuiltIn()
                        || fact.tries().failures() == (denied ? 1 : 0));
    }

    private static CommandOutcome.Error leftOut(String command) {
        return new CommandOutcome.Error(
                ErrorCode.PAYLOAD_TOO_LARGE.id(),
                "step '"
                        + command
                        + "' has succeeded, but its value is left out: the result would be too large");
    }

    /** Returns a result without any value, for a receiver that refuses the whole. */
    public static RpcResult withoutValues(RpcResult result) {
        return new RpcResult(
                result.requestId(),
                result.correlationId(),
                Map.of(),
                withoutValues(result.outcomes()),
                result.successRate(),
                List.of(),
                result.summary(),
                result.state(),
                withoutValues(result.compensations()));
    }

    private static Map<String, CommandOutcome> withoutValues(Map<String, CommandOutcome> outcomes) {
        Map<String, CommandOutcome> bare = new LinkedHashMap<>();
        outcomes.forEach(
                (name, one) ->
                        bare.put(
                                name,
                                one.value().isEmpty()
                                        ? one
                                        : new CommandOutcome(
                                                one.status(),
                                                Optional.empty(),
                                                Optional.of(leftOut(name)),
                                                one.skippedBecause(),
                                                one.level(),
                                                one.node(),
                                                one.attempt(),
                                                one.durationMs(),
                                                one.waitedMs(),
                                                one.usage())));
        return bare;
    }
}
