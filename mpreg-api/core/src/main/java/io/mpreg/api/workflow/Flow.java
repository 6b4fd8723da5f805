package io.mpreg.api.workflow;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.Literal;
import io.mpreg.api.spi.PlanningCall;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.FlowFields;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.text.LogText;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one workflow. Its steps name methods of {@linkplain
 * io.mpreg.api.rpc.MpregService services}, and run in their order. No method is called while it is
 * defined. Not thread-safe.
 *
 * <pre>{@code
 * Flow flow = mpreg.workflows().define("shipping", order.id());
 * Step<Slot> slot = flow.call(vans::reserve, order).undo(vans::release);
 * flow.call(vans::ship, slot, flow.await(PAID, Duration.ofDays(3)));
 * flow.start();
 * }</pre>
 *
 * @since 0.4
 */
public final class Flow extends PlanningSteps {
    final ResultFields fields;
    private final RpcClient rpc;
    private final @Nullable ValueCodec codec;
    private final Runnable used;
    private final String kind;
    private final String id;
    private final List<Step<?>> steps = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    /** The last number in the names with a base. */
    private final Map<String, Integer> numbers = new HashMap<>();

    /** The terms of a later stage; null for the flow that begins a workflow. */
    private final StepTry.@Nullable Planning planned;

    /** The stage with which it has ended; null while it takes steps. */
    private @Nullable Stage stage;

    private boolean discarded;
    private boolean requested;
    private boolean started;
    private boolean isChild;

    private Optional<EndTarget> onEnd = Optional.empty();
    private Optional<Instant> deadline = Optional.empty();

    Flow(RpcClient rpc, String kind, String id) {
        this.rpc = rpc;
        this.kind = kind;
        this.id = id;
        this.planned = null;
        PlanningCall.watch(id, () -> requested || discarded);
        if (rpc instanceof FlowHost host) {
            codec = host.codec();
            used =
                    host.watchFlow(
                            new UnstartedFlows.Defined(
                                    kind,
                                    id,
                                    place(),
                                    codec.edition().has(EditionOption.STRICT_FLOWS)));
        } else {
            codec = null;
            used = () -> {};
        }
        fields = new ResultFields(codec);
    }

    /** Creates the next stage of the workflow whose planning step runs. */
    Flow(RpcClient rpc, PlanningCall call) {
        FlowHost host = FlowHost.of(rpc);
        StepTry.Planning terms = call.terms();
        ValueCodec own = host.codec();
        this.rpc = rpc;
        this.kind = "";
        this.id = terms.lineage().getFirst();
        this.planned = terms;
        this.codec = own;
        this.used = () -> {};
        this.fields = new ResultFields(own);
        call.add(
                new PlanningCall.Draft() {
                    @Override
                    public boolean yields(Stage returned) {
                        return returned.equals(stage);
                    }

                    @Override
                    public boolean hasSteps() {
                        return !steps.isEmpty() && !discarded;
                    }

                    @Override
                    public Payload checkedPlan() {
                        List<Command> commands = steps.stream().map(Step::command).toList();
                        FlowChecks.checkPaths(commands, own);
                        Payload plan = StagePlan.write(commands, own);
                        host.checkPlan(plan, terms);
                        return plan;
                    }
                });
    }

    private static String place() {
        String own = Flow.class.getPackageName() + ".";
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.filter(frame -> !frame.getClassName().startsWith(own))
                                        .findFirst())
                .map(Object::toString)
                .orElse("an unknown place");
    }

    /** Adds a call of a service. */
    public <R> Step<R> call(Methods.Function0<R> method) {
        return add(method);
    }

    /** Adds a call of a service. */
    public <A, R> Step<R> call(Methods.Function1<A, R> method, A a) {
        return add(method, Input.of(a));
    }

    /** Adds a call of a service. */
    public <A, R> Step<R> call(Methods.Function1<A, R> method, Input<A> a) {
        return add(method, a);
    }

    /** Adds a call of a service. */
    public <A, B, R> Step<R> call(Methods.Function2<A, B, R> method, A a, B b) {
        return add(method, Input.of(a), Input.of(b));
    }

    /** Adds a call of a service. */
    public <A, B, R> Step<R> call(Methods.Function2<A, B, R> method, A a, Input<B> b) {
        return add(method, Input.of(a), b);
    }

    /** Adds a call of a service. */
    public <A, B, R> Step<R> call(Methods.Function2<A, B, R> method, Input<A> a, B b) {
        return add(method, a, Input.of(b));
    }

    /** Adds a call of a service. */
    public <A, B, R> Step<R> call(Methods.Function2<A, B, R> method, Input<A> a, Input<B> b) {
        return add(method, a, b);
    }

    /** Adds a call of a service; {@link Input#of} makes a constant. */
    public <A, B, C, R> Step<R> call(
            Methods.Function3<A, B, C, R> method, Input<A> a, Input<B> b, Input<C> c) {
        return add(method, a, b, c);
    }

    /** Adds a call of a service; {@link Input#of} makes a constant. */
    public <A, B, C, D, R> Step<R> call(
            Methods.Function4<A, B, C, D, R> method,
            Input<A> a,
            Input<B> b,
            Input<C> c,
            Input<D> d) {
        return add(method, a, b, c, d);
    }

    /** Adds a call without a result. */
    public Step<Void> run(Methods.Action0 method) {
        return add(method);
    }

    /** Adds a call without a result. */
    public <A> Step<Void> run(Methods.Action1<A> method, A a) {
        return add(method, Input.of(a));
    }

    /** Adds a call without a result. */
    public <A> Step<Void> run(Methods.Action1<A> method, Input<A> a) {
        return add(method, a);
    }

    /** Adds a call without a result. */
    public <A, B> Step<Void> run(Methods.Action2<A, B> method, A a, B b) {
        return add(method, Input.of(a), Input.of(b));
    }

    /** Adds a call without a result. */
    public <A, B> Step<Void> run(Methods.Action2<A, B> method, A a, Input<B> b) {
        return add(method, Input.of(a), b);
    }

    /** Adds a call without a result. */
    public <A, B> Step<Void> run(Methods.Action2<A, B> method, Input<A> a, B b) {
        return add(method, a, Input.of(b));
    }

    /** Adds a call without a result. */
    public <A, B> Step<Void> run(Methods.Action2<A, B> method, Input<A> a, Input<B> b) {
        return add(method, a, b);
    }

    /** Adds a call without a result; {@link Input#of} makes a constant. */
    public <A, B, C> Step<Void> run(
            Methods.Action3<A, B, C> method, Input<A> a, Input<B> b, Input<C> c) {
        return add(method, a, b, c);
    }

    /** Adds a call without a result; {@link Input#of} makes a constant. */
    public <A, B, C, D> Step<Void> run(
            Methods.Action4<A, B, C, D> method, Input<A> a, Input<B> b, Input<C> c, Input<D> d) {
        return add(method, a, b, c, d);
    }

    /**
     * Adds a wait for a signal. The workflow fails if none has come this long after the step
     * before.
     */
    public <T> Step<T> await(Signal<T> signal, Duration within) {
        return await(signal, wait -> wait.timeout(within));
    }

    /** Adds a wait that ends with a value if no signal has come in time. */
    public <T> Step<T> await(Signal<T> signal, Duration within, T otherwise) {
        return await(signal, wait -> wait.timeout(within).orElse(otherwise));
    }

    private <T> Step<T> await(Signal<T> signal, UnaryOperator<EventDependency> terms) {
        String step = unique(signal.name());
        String wait = unique(step + "-signal");
        Function<Map<String, String>, Command> withShape =
                shape ->
                        Command.of(step, WorkflowFunctions.VALUE, Ref.to(wait))
                                .after(
                                        terms.apply(
                                                EventDependency.on(
                                                                wait,
                                                                EventDependency.Type.SIGNAL,
                                                                signal.name())
                                                        .filter(shape)));
        return append(
                withShape.apply(codec == null ? signal.shape() : signal.shape(codec)),
                withShape.apply(signal.shape()));
    }

    /** Adds a wait for the end of another workflow. */
    public Step<WorkflowState> awaitEnd(String workflow) {
        return append(Command.awaiting(unique("await"), workflow));
    }

    /**
     * Adds a pause.
     *
     * @since 0.6
     */
    public Step<Void> sleep(Duration time) {
        return append(Command.of(unique("sleep"), WorkflowFunctions.VALUE).delay(time));
    }

    /**
     * Adds a pause until a time, which may have passed.
     *
     * @since 0.6
     */
    public Step<Void> sleepUntil(Instant time) {
        return append(Command.of(unique("sleep"), WorkflowFunctions.VALUE).notBefore(time));
    }

    /**
     * Returns the results of some steps as one argument, in their order.
     *
     * @since 0.6
     */
    public <T> Input<List<T>> all(List<? extends Input<T>> results) {
        return Input.listOf(this, own(results.toArray(Input<?>[]::new)));
    }

    /**
     * Adds a step with the result of whichever path has run, or of the first if several have. If
     * none has, the workflow is stuck.
     *
     * @since 0.6
     */
    @SafeVarargs
    public final <T> Step<T> either(
            Step<? extends T> one, Step<? extends T> other, Step<? extends T>... more) {
        List<Step<?>> paths = new ArrayList<>(Arrays.<Step<?>>asList(one, other));
        for (Step<?> further : more) {
            paths.add(further);
        }
        Object[] names = Stream.of(own(paths.toArray(Step<?>[]::new))).map(Step::name).toArray();
        return append(Command.of(unique("either"), WorkflowFunctions.EITHER, names));
    }

    /**
     * Adds a step that starts another workflow, which must have a new id, and waits for its steps.
     * If the child does not succeed, this step refuses. If this workflow stops, the child is
     * cancelled and undone, even after its last step. So a child with compensations ends only when
     * the round of this step does.
     *
     * @param child a flow from {@link WorkflowClient#define} that is not started
     * @since 0.6
     */
    public Step<Void> child(Flow child) {
        if (child.planned != null || child.started || child.isChild || child.id.equals(id)) {
            throw MpregRequestException.field(
                    "child",
                    "workflow '"
                            + LogText.of(child.id)
                            + "' exists already; define a flow with a new id, and do not start it");
        }
        ValueCodec own = stagingCodec("child");
        Payload request = Payload.json(Json.write(new CallWriter(own).of(child.request())));
        child.isChild = true;
        return append(
                Command.of(
                                unique(child.kind),
                                WorkflowFunctions.CHILD,
                                child.id,
                                new Literal(request))
                        .compensate(WorkflowFunctions.UNDO_CHILD, child.id));
    }

    @Override
    Stage plan(String resource, Serializable method, @Nullable Input<?>... given) {
        var unused = stagingCodec("method");
        Input<?>[] inputs = Stream.of(given).map(Input::of).toArray(Input<?>[]::new);
        MethodReference reference = new MethodReference(method);
        Command call =
                reference.command(unique(reference.name()), input -> input.argument, own(inputs));
        String[] resources =
                Stream.concat(call.resources().stream(), Stream.of(resource))
                        .toArray(String[]::new);
        stage = new Stage(append(call.resources(resources))::changed);
        return stage;
    }

    /**
     * Returns this flow as the last stage, without a planning step.
     *
     * @since 0.6
     */
    public Stage last() {
        if (planned == null) {
            throw MpregRequestException.field(
                    "last", "it is for a flow from workflows().next(); start this one");
        }
        requireOpen();
        stage = new Stage(null);
        return stage;
    }

    private ValueCodec stagingCodec(String field) {
        ValueCodec own = FlowHost.of(rpc).codec();
        if (!own.edition().has(EditionOption.UNDO_ON_PURPOSE)) {
            throw MpregRequestException.field(
                    field,
                    "stages and children need edition 0.5 or later, or "
                            + EditionOption.UNDO_ON_PURPOSE.key()
                            + "=true");
        }
        return own;
    }

    private void requireOpen() {
        if (stage != null || isChild) {
            throw MpregRequestException.field(
                    "steps",
                    isChild
                            ? "the flow is a child already; define it whole before child(...)"
                            : "the stage has ended with then, repeat or last; add its steps before that");
        }
    }

    private void requireWhole(String method) {
        if (planned != null || isChild) {
            throw MpregRequestException.field(
                    method,
                    isChild
                            ? "the flow is a child already, which its parent starts"
                            : "a later stage is part of its workflow, which has the id, the deadline and onEnd; return the stage from the planning step");
        }
    }

    /** Sends the result to a queue or topic. */
    public Flow onEnd(EndTarget target) {
        requireWhole("onEnd");
        onEnd = Optional.of(target);
        return this;
    }

    /** Stops and undoes the workflow unless it has ended by a time. */
    public Flow deadline(Instant end) {
        requireWhole("deadline");
        deadline = Optional.of(end);
        return this;
    }

    /** Returns the request, for further options. */
    public RpcRequest request() {
        requireWhole("start");
        used.run();
        requested = true;
        RpcRequest request = request(Step::command);
        if (codec != null) {
            FlowChecks.checkPaths(request.commands(), codec);
        }
        if (stage != null) {
            // Later stages may use the fields of results.
            return request.headers(FlowFields.withAbsentIsNull(Headers.NONE));
        }
        RpcRequest former = request(Step::formerCommand);
        Headers headers =
                fields.absentIsNull() ? FlowFields.withAbsentIsNull(Headers.NONE) : Headers.NONE;
        if (codec != null && !former.commands().equals(request.commands())) {
            try {
                // A repeated start must find the workflow that release 0.4.0 has stored for this
                // code.
                headers =
                        FlowFields.withDigest(
                                headers, CallWriter.digest(new CallWriter(codec).of(former)));
            } catch (MpregException unwritable) {
                // That release could not start it, so the usual digest does.
            }
        }
        return request.headers(headers);
    }

    private RpcRequest request(Function<Step<?>, Command> form) {
        RpcRequest request =
                RpcRequest.of(steps.stream().map(form).toList()).requestId(id).kind(kind);
        request = onEnd.map(request::onEnd).orElse(request);
        return deadline.map(request::deadline).orElse(request);
    }

    /**
     * {@linkplain RpcClient#submit Submits} the workflow, and returns its id. It is safe to repeat.
     */
    public String start() {
        RpcRequest request = request();
        started = true;
        return rpc.submit(request);
    }

    /**
     * Gives up a flow that is not started. Without this, {@link #start} or {@link #request}, the
     * log reports the flow as forgotten.
     *
     * @since 0.5
     */
    public void discard() {
        discarded = true;
        used.run();
    }

    private <R> Step<R> add(Serializable method, Input<?>... inputs) {
        MethodReference reference = new MethodReference(method);
        if (reference.returnsStage()) {
            throw MpregRequestException.field(
                    "method", reference + " returns a Stage; add it with then or repeat");
        }
        String name = unique(reference.name());
        return append(
                reference.command(name, input -> input.argument, own(inputs)),
                reference.command(name, input -> input.former, inputs));
    }

    private <R> Step<R> append(Command command) {
        return append(command, command);
    }

    private <R> Step<R> append(Command command, Command former) {
        requireOpen();
        if (planned != null && steps.size() >= planned.room()) {
            throw StagePlan.tooLong(planned.room());
        }
        Step<R> step =
                new Step<>(
                        this,
                        command,
                        former,
                        steps.isEmpty() ? List.of() : List.of(steps.get(steps.size() - 1)));
        steps.add(step);
        return step;
    }

    private String unique(String wanted) {
        String base =
                StagePlan.prefix(planned == null ? 1 : planned.stage())
                        + wanted.replace('.', '-').replace('$', '-');
        String name = base;
        while (!names.add(name)) {
            name = base + "-" + numbers.merge(base, 2, (last, first) -> last + 1);
        }
        return name;
    }

    /** Returns inputs, or refuses the step of another workflow. */
    <I extends Input<?>> I[] own(I[] inputs) {
        for (Input<?> input : inputs) {
            if (input == null || (input.flow != null && input.flow != this)) {
                throw MpregRequestException.field(
                        "input",
                        input == null
                                ? "write Input.of(null) for null"
                                : "it is a step of another workflow");
            }
        }
        return inputs;
    }
}
