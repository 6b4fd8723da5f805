package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.Literal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An argument of a step: a constant, or the result of an earlier step.
 *
 * @param <T> its type
 * @since 0.4
 */
public sealed class Input<T> permits Step {
    final Object argument;

    /** The argument with the {@linkplain NamesOf040 names of 0.4.0}, for the digest. */
    final Object former;

    /** The workflow of the step; null for a constant. */
    final @Nullable Flow flow;

    /** Its field in a result; null if it is none, or the codec cannot tell. */
    final @Nullable WrittenField written;

    Input(Object argument, @Nullable Flow flow) {
        this(argument, argument, flow, null);
    }

    private Input(
            Object argument, Object former, @Nullable Flow flow, @Nullable WrittenField written) {
        this.argument = argument;
        this.former = former;
        this.flow = flow;
        this.written = written;
    }

    /** Returns the list of some inputs. */
    static <T> Input<List<T>> listOf(Flow flow, Input<?>... items) {
        return new Input<>(
                Stream.of(items).map(item -> item.argument).toList(),
                Stream.of(items).map(item -> item.former).toList(),
                flow,
                null);
    }

    /** Returns a constant. Nothing in its JSON is taken for a reference. */
    public static <T> Input<T> of(@Nullable T value) {
        if (value instanceof Input<?> input) {
            return new Input<>(input.argument, input.former, input.flow, input.written);
        }
        return new Input<>(new Literal(value), null);
    }

    /**
     * Returns a part of a result, as in {@code slot.field(Slot::van)}. It is null if the result
     * lacks it, or is null itself.
     *
     * @throws MpregRequestException if the application's codec does not write it
     */
    public <F> Input<F> field(Methods.Function1<T, F> accessor) {
        Ref whole = ref();
        MethodReference method = new MethodReference(accessor);
        Optional<WrittenField> found =
                Objects.requireNonNull(flow)
                        .fields
                        .find(method, written != null && written.converted());
        Optional<String> formerName = method.formerField();
        String name = found.map(WrittenField::name).orElseGet(formerName::orElseThrow);
        return new Input<>(
                whole.field(name),
                ((Ref) former).field(formerName.orElse(name)),
                flow,
                found.orElse(null));
    }

    Ref ref() {
        if (argument instanceof Ref ref) {
            return ref;
        }
        throw MpregRequestException.field(
                "input", "it is a constant, and should be the result of a step");
    }
}
