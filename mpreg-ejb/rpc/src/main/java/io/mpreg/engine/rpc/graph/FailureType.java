package io.mpreg.engine.rpc.graph;

import io.mpreg.api.MpregRpcException;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThrownFailures;
import io.mpreg.wire.rpc.UnreadableArguments;
import java.util.List;

/**
 * The kind of a function's failure.
 *
 * @param names its type, followed by the types that include it; empty if it has none
 * @param refusal whether the function has refused the call for a business reason
 */
public record FailureType(List<String> names, boolean refusal) {

    /** The kind of an error that no function has raised. */
    public static final FailureType NONE = new FailureType(List.of(), false);

    /** The function has returned, and so has had its effect, but its value cannot be passed on. */
    public static final FailureType UNSENDABLE_VALUE =
            new FailureType(List.of(MpregRpcException.UNSENDABLE_VALUE), false);

    public FailureType {
        names = List.copyOf(names);
    }

    /** Returns the kind of a provider's answer. */
    public static FailureType of(FunctionFailure failure) {
        return failure.kind() == FunctionFailure.Kind.UNSENDABLE
                ? UNSENDABLE_VALUE
                : new FailureType(failure.types(), failure.kind() == FunctionFailure.Kind.REFUSAL);
    }

    /** Returns whether the function has not run, because the arguments do not fit it. */
    public boolean isUnreadable() {
        return names.contains(UnreadableArguments.TYPE);
    }

    /**
     * Returns whether Fault Tolerance has refused the call, and the function has not made an answer
     * of that.
     */
    public boolean isRefusedCall() {
        return !refusal && names.contains(ThrownFailures.CALL_REFUSED);
    }

    /**
     * Returns this kind for a function that answers for the refusals of the beans that it calls.
     */
    public FailureType asOwn() {
        return new FailureType(
                names.stream().filter(name -> !name.equals(ThrownFailures.CALL_REFUSED)).toList(),
                refusal);
    }

    /** Returns whether it is a refusal that holds for all tries of its step. */
    public boolean isConclusive() {
        return refusal && names.contains(StepTry.NOT_DONE);
    }

    /**
     * Returns whether the function has itself given up waiting, and so does not know whether it has
     * had its effect.
     */
    public boolean isUncertain() {
        return !refusal && names.contains(ThrownFailures.UNCERTAIN);
    }

    /** Returns whether an inquiry has found nothing that settles its step. */
    public boolean isUnknown() {
        return !refusal && names.contains(StepTry.UNKNOWN);
    }

    /** Returns the most specific type; empty if there is none. */
    public String name() {
        return names.isEmpty() ? "" : names.get(0);
    }

    /**
     * Returns whether one of the types has this name, with or without its package and outer class.
     */
    public boolean is(String type) {
        return FunctionFailure.includes(names, type);
    }
}
