package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.WorkflowFunctions;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A step of a {@link Flow}, which stands for its result in later steps. Its methods change it. Not
 * thread-safe.
 *
 * @param <T> the type of its result
 * @since 0.4
 */
public final class Step<T> extends Input<T> {
    private final Flow owner;
    private Command command;

    /** The command as release 0.4.0 has written it, for the digest. */
    private Command formerCommand;

    private List<Step<?>> predecessors;

    Step(Flow flow, Command command, Command formerCommand, List<Step<?>> predecessors) {
        super(Ref.to(command.name()), flow);
        this.owner = flow;
        this.command = command;
        this.formerCommand = formerCommand;
        this.predecessors = predecessors;
    }

    /**
     * Returns its name in results and tools: that of its method or signal, numbered from the second
     * use on.
     */
    public String name() {
        return command.name();
    }

    /** Undoes it with a method that takes its result. */
    public Step<T> undo(Methods.Action1<T> method) {
        return compensate(method, this);
    }

    /** Undoes it with a method that takes a constant. */
    public <A> Step<T> undo(Methods.Action1<A> method, A a) {
        return compensate(method, Input.of(a));
    }

    /** Undoes it with a method that takes a part of its result, or an earlier one. */
    public <A> Step<T> undo(Methods.Action1<A> method, Input<A> a) {
        return compensate(method, a);
    }

    /** Undoes it with a method of two parameters. */
    public <A, B> Step<T> undo(Methods.Action2<A, B> method, Input<A> a, Input<B> b) {
        return compensate(method, a, b);
    }

    private Step<T> compensate(Serializable method, Input<?>... inputs) {
        refuseForChild("undo", "its own compensations undo it");
        MethodReference undo = new MethodReference(method);
        command =
                undoneBy(command, undo.command(name(), input -> input.argument, owner.own(inputs)));
        formerCommand =
                undoneBy(formerCommand, undo.command(name(), input -> input.former, inputs));
        return this;
    }

    private static Command undoneBy(Command step, Command call) {
        return step.compensate(new Compensation(call.function(), call.args(), call.kwargs()));
    }

    /** Tries it again after failures. */
    public Step<T> retry(Retry rule) {
        refuseForChild("retry", "give its steps the rule");
        return changed(step -> step.retry(rule));
    }

    /** Limits the time of each try. */
    public Step<T> timeout(Duration time) {
        refuseForChild("timeout", "give it a deadline");
        return changed(step -> step.timeout(time));
    }

    /** Lets it start some time after its predecessors. */
    public Step<T> delay(Duration time) {
        return changed(step -> step.delay(time));
    }

    /** Lets it follow these steps and its arguments, instead of the step before it. */
    public Step<T> after(Step<?>... steps) {
        predecessors = List.of(owner.own(steps));
        return this;
    }

    /** Skips it unless an earlier result has a value; see {@link Command#when}. */
    public <V> Step<T> when(Input<V> result, V value) {
        return when(result, EventDependency.Operator.EQUALS, value);
    }

    /** Skips it unless an earlier result compares with a value in this way. */
    public <V> Step<T> when(Input<V> result, EventDependency.Operator operator, V value) {
        Ref tested = owner.own(new Input<?>[] {result})[0].ref();
        command =
                command.when(
                        tested, operator, owner.fields.operand(result.written, operator, value));
        formerCommand = formerCommand.when((Ref) result.former, operator, value);
        return this;
    }

    private void refuseForChild(String option, String remedy) {
        if (command.function().equals(WorkflowFunctions.CHILD)) {
            throw MpregRequestException.field(option, "a child takes none; " + remedy);
        }
    }

    Step<T> changed(UnaryOperator<Command> change) {
        command = change.apply(command);
        formerCommand = change.apply(formerCommand);
        return this;
    }

    Command command() {
        return linked(command);
    }

    Command formerCommand() {
        return linked(formerCommand);
    }

    private Command linked(Command alone) {
        Command whole = alone;
        for (Step<?> predecessor : predecessors) {
            whole = whole.follows(predecessor.name());
        }
        return whole;
    }
}
