package io.mpreg.api.workflow;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's decision about a workflow that cannot go on by itself.
 *
 * <pre>{@code
 * mpreg.rpc().decide("order-17", Decision.done("pay", receipt));
 * mpreg.rpc().decide("order-18", Decision.argument("pay", 2, "EUR").forCompensation());
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if its values are.
 *
 * @param step the name of the step; empty for {@link Kind#TRY_NOW}
 * @param compensation whether it concerns the call that undoes the step
 * @param value the value of a step that is done
 * @param args the new positional arguments, all of them
 * @param setArgs single new arguments, by their names or their positions from 0
 * @since 0.5
 */
public record Decision(
        Kind kind,
        String step,
        boolean compensation,
        @Nullable Object value,
        Optional<List<@Nullable Object>> args,
        Map<String, @Nullable Object> setArgs) {

    /** The kinds of decisions. {@link #DONE} and {@link #NOT_DONE} are the <i>verdicts</i>. */
    public enum Kind {
        TRY_NOW,
        EDIT,
        DONE,
        NOT_DONE,
        SKIP
    }

    public Decision {
        args = args.map(given -> given.stream().toList());
        setArgs = Collections.unmodifiableMap(new LinkedHashMap<>(setArgs));
    }

    /** Makes the calls now that wait for their next try. */
    public static Decision tryNow() {
        return of(Kind.TRY_NOW, "", null);
    }

    /**
     * Says that a step has had its effect. The workflow goes on as if the function had returned the
     * value, and compensates the step if it is undone.
     */
    public static Decision done(String step, @Nullable Object value) {
        return of(Kind.DONE, step, value);
    }

    /**
     * Says that a step has had no effect and is not to be tried again, so that the workflow is
     * undone. For a compensation, it says that the step stays done.
     */
    public static Decision notDone(String step) {
        return of(Kind.NOT_DONE, step, null);
    }

    /**
     * Goes on without a step, which succeeds with null and is never undone. While the workflow is
     * being undone, it gives up undoing the step.
     */
    public static Decision skip(String step) {
        return of(Kind.SKIP, step, null);
    }

    /** Replaces the positional arguments of a step that has not ended, and ends its pause. */
    public static Decision arguments(String step, @Nullable Object... values) {
        return new Decision(
                Kind.EDIT, step, false, null, Optional.of(Arrays.asList(values)), Map.of());
    }

    /** Replaces the argument at a position from 0, or adds one at the end. The others stay. */
    public static Decision argument(String step, int position, @Nullable Object value) {
        return argument(step, Integer.toString(position), value);
    }

    /** Replaces or adds a named argument. The others stay. */
    public static Decision argument(String step, String name, @Nullable Object value) {
        return new Decision(
                Kind.EDIT,
                step,
                false,
                null,
                Optional.empty(),
                Collections.singletonMap(name, value));
    }

    /** Returns this verdict or edit for the compensation of its step. */
    public Decision forCompensation() {
        return new Decision(kind, step, true, value, args, setArgs);
    }

    private static Decision of(Kind kind, String step, @Nullable Object value) {
        return new Decision(kind, step, false, value, Optional.empty(), Map.of());
    }
}
