package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.Literal;
import org.jspecify.annotations.Nullable;

/**
 * An argument of a step: a constant, or the result of an earlier step.
 *
 * @param <T> its type
 * @since 0.4
 */
public sealed class Input<T> permits Step {
    final @Nullable Object argument;

    /** The workflow of the step; null for a constant. */
    final @Nullable Flow flow;

    Input(@Nullable Object argument, @Nullable Flow flow) {
        this.argument = argument;
        this.flow = flow;
    }

    /** Returns a constant. Nothing in its JSON is taken for a reference. */
    public static <T> Input<T> of(@Nullable T value) {
        if (value instanceof Input<?> input) {
            return new Input<>(input.argument, input.flow);
        }
        return new Input<>(new Literal(value), null);
    }

    /** Returns a part of a result, as in {@code slot.field(Slot::van)}. */
    public <F> Input<F> field(Methods.Function1<T, F> accessor) {
        return new Input<>(ref().field(new MethodReference(accessor).property()), flow);
    }

    Ref ref() {
        if (argument instanceof Ref ref) {
            return ref;
        }
        throw MpregRequestException.field(
                "input", "it is a constant, and should be the result of a step");
    }
}
