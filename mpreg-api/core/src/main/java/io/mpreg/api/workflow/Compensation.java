package io.mpreg.api.workflow;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The call that undoes a command of a submitted request. It may run more than once, always with the
 * same idempotency key.
 *
 * <p><b>Threads.</b> Immutable if the arguments are.
 *
 * @param function the function to call, at any version, with the resources and in the cluster of
 *     its command
 * @param args the positional arguments. They may refer to the value of the command, and to all
 *     values that the command has waited for, directly or not
 * @param kwargs the named arguments; likewise
 * @since 0.3
 */
public record Compensation(
        String function, List<@Nullable Object> args, Map<String, @Nullable Object> kwargs) {

    public Compensation {
        Objects.requireNonNull(function, "function");
        args = Collections.unmodifiableList(new ArrayList<>(args));
        kwargs = Collections.unmodifiableMap(new LinkedHashMap<>(kwargs));
    }

    /** Creates a call with positional arguments. */
    public static Compensation of(String function, @Nullable Object... args) {
        return new Compensation(function, Arrays.asList(args), Map.of());
    }

    /** Returns a copy with one more named argument. */
    public Compensation kwarg(String key, @Nullable Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(kwargs);
        more.put(key, value);
        return new Compensation(function, args, more);
    }
}
