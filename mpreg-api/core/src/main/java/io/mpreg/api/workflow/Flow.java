package io.mpreg.api.workflow;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.UnstartedFlows;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.FlowFields;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
public final class Flow {
    final ResultFields fields;
    private final RpcClient rpc;
    private final @Nullable ValueCodec codec;
    private final Runnable used;
    private final String kind;
    private final String id;
    private final List<Step<?>> steps = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private Optional<EndTarget> onEnd = Optional.empty();
    private Optional<Instant> deadline = Optional.empty();

    Flow(RpcClient rpc, String kind, String id) {
        this.rpc = rpc;
        this.kind = kind;
        this.id = id;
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

    /** Sends the result to a queue or topic. */
    public Flow onEnd(EndTarget target) {
        onEnd = Optional.of(target);
        return this;
    }

    /** Stops and undoes the workflow unless it has ended by a time. */
    public Flow deadline(Instant end) {
        deadline = Optional.of(end);
        return this;
    }

    /** Returns the request, for further options. */
    public RpcRequest request() {
        used.run();
        RpcRequest request = request(Step::command);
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
        return rpc.submit(request());
    }

    /**
     * Gives up a flow that is not started. Without this, {@link #start} or {@link #request}, the
     * log reports the flow as forgotten.
     *
     * @since 0.5
     */
    public void discard() {
        used.run();
    }

    private <R> Step<R> add(Serializable method, Input<?>... inputs) {
        MethodReference reference = new MethodReference(method);
        String name = unique(reference.name());
        return append(
                reference.command(name, input -> input.argument, own(inputs)),
                reference.command(name, input -> input.former, inputs));
    }

    private <R> Step<R> append(Command command) {
        return append(command, command);
    }

    private <R> Step<R> append(Command command, Command former) {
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
        String base = wanted.replaceAll("[.$]", "-");
        String name = base;
        for (int number = 2; !names.add(name); number++) {
            name = base + "-" + number;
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
