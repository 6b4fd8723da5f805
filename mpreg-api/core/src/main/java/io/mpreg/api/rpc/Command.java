package io.mpreg.api.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.Retry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of a function within a request.
 *
 * <pre>{@code
 * Command.of("tax", "prices.tax", Ref.to("order").field("total")).kwarg("country", "DE")
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if the arguments are.
 *
 * @param name its name within the request: at most 100 letters, digits, {@code _} and {@code -}
 * @param function the function to call
 * @param args the positional arguments; may hold nulls and {@link Ref}s at any depth
 * @param kwargs the named arguments; likewise
 * @param resources the resources that the provider must have
 * @param version the version constraint, such as {@code >=1.2,<2}; empty for any version
 * @param functionId the id that the function must have, if any
 * @param targetCluster the cluster id that the provider must have, if any. Another cluster needs a
 *     federation rule
 * @param timeout the timeout; empty for the node's default
 * @param after events that it waits for
 * @param follows the commands that must succeed first, besides those that its arguments refer to
 * @param delay the time that it waits after all its commands and events
 * @param notBefore the earliest time of its start
 * @param retry the rule by which it is tried again after a failure
 * @param compensation the call that undoes it if its request fails or is cancelled; only in a
 *     submitted request
 * @param conditions those under which a workflow calls it; each field is the path of a {@link Ref}
 * @since 0.1
 */
public record Command(
        String name,
        String function,
        List<@Nullable Object> args,
        Map<String, @Nullable Object> kwargs,
        Set<String> resources,
        String version,
        Optional<String> functionId,
        Optional<String> targetCluster,
        Optional<Duration> timeout,
        List<EventDependency> after,
        List<String> follows,
        Duration delay,
        Optional<Instant> notBefore,
        Optional<Retry> retry,
        Optional<Compensation> compensation,
        List<EventDependency.Condition> conditions) {

    /** Creates a command without conditions. */
    public Command(
            String name,
            String function,
            List<@Nullable Object> args,
            Map<String, @Nullable Object> kwargs,
            Set<String> resources,
            String version,
            Optional<String> functionId,
            Optional<String> targetCluster,
            Optional<Duration> timeout,
            List<EventDependency> after,
            List<String> follows,
            Duration delay,
            Optional<Instant> notBefore,
            Optional<Retry> retry,
            Optional<Compensation> compensation) {
        this(
                name,
                function,
                args,
                kwargs,
                resources,
                version,
                functionId,
                targetCluster,
                timeout,
                after,
                follows,
                delay,
                notBefore,
                retry,
                compensation,
                List.of());
    }

    public Command {
        conditions = List.copyOf(conditions);
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(function, "function");
        args = Collections.unmodifiableList(new ArrayList<>(args));
        kwargs = Collections.unmodifiableMap(new LinkedHashMap<>(kwargs));
        resources = Set.copyOf(resources);
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(functionId, "functionId");
        Objects.requireNonNull(targetCluster, "targetCluster");
        Objects.requireNonNull(timeout, "timeout");
        after = List.copyOf(after);
        follows = List.copyOf(follows);
        Objects.requireNonNull(delay, "delay");
        Objects.requireNonNull(notBefore, "notBefore");
        Objects.requireNonNull(retry, "retry");
        Objects.requireNonNull(compensation, "compensation");
    }

    /** Creates a command that starts as soon as it can, is tried once and is never undone. */
    public Command(
            String name,
            String function,
            List<@Nullable Object> args,
            Map<String, @Nullable Object> kwargs,
            Set<String> resources,
            String version,
            Optional<String> functionId,
            Optional<String> targetCluster,
            Optional<Duration> timeout,
            List<EventDependency> after) {
        this(
                name,
                function,
                args,
                kwargs,
                resources,
                version,
                functionId,
                targetCluster,
                timeout,
                after,
                List.of(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Creates a call with positional arguments. */
    public static Command of(String name, String function, @Nullable Object... args) {
        return new Command(
                name,
                function,
                Arrays.asList(args),
                Map.of(),
                Set.of(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /**
     * Creates a step that waits for the end of another workflow. Its value is the name of that
     * one's final state.
     *
     * @since 0.4
     */
    public static Command awaiting(String name, String requestId) {
        return of(name, WorkflowFunctions.AWAIT, requestId);
    }

    /** Returns a copy with one more named argument. */
    public Command kwarg(String key, @Nullable Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(kwargs);
        more.put(key, value);
        return kwargs(more);
    }

    /** Returns a copy with all named arguments replaced. */
    public Command kwargs(Map<String, @Nullable Object> all) {
        return with(next -> next.kwargs = all);
    }

    /** Returns a copy that requires a provider with all these resources. */
    public Command resources(String... required) {
        return with(next -> next.resources = Set.of(required));
    }

    /**
     * Returns a copy with a version constraint such as {@code >=1.2,<2}. The highest matching
     * version is called.
     */
    public Command version(String constraint) {
        return with(next -> next.version = constraint);
    }

    /** Returns a copy that requires a function with this id. */
    public Command functionId(String id) {
        return with(next -> next.functionId = Optional.of(id));
    }

    /**
     * Returns a copy that requires a provider with this cluster id. Only the node's own id matches.
     */
    public Command targetCluster(String cluster) {
        return with(next -> next.targetCluster = Optional.of(cluster));
    }

    /** Returns a copy with a timeout. The request's timeout applies as well. */
    public Command timeout(Duration time) {
        return with(next -> next.timeout = Optional.of(time));
    }

    /** Returns a copy that waits for one more event before it starts. */
    public Command after(EventDependency event) {
        List<EventDependency> more = new ArrayList<>(after);
        more.add(event);
        return with(next -> next.after = more);
    }

    /** Returns a copy that starts only after one more command has succeeded. */
    public Command follows(String command) {
        List<String> more = new ArrayList<>(follows);
        more.add(command);
        return with(next -> next.follows = more);
    }

    /** Returns a copy that waits for a time after all its commands and events. */
    public Command delay(Duration time) {
        return with(next -> next.delay = time);
    }

    /** Returns a copy that starts at this time at the earliest. */
    public Command notBefore(Instant start) {
        return with(next -> next.notBefore = Optional.of(start));
    }

    /** Returns a copy that is tried again after a failure. */
    public Command retry(Retry rule) {
        return with(next -> next.retry = Optional.of(rule));
    }

    /** Returns a copy that this function undoes if its request fails or is cancelled. */
    public Command compensate(String undoing, @Nullable Object... arguments) {
        return compensate(Compensation.of(undoing, arguments));
    }

    /** Returns a copy that this call undoes if its request fails or is cancelled. */
    public Command compensate(Compensation call) {
        return with(next -> next.compensation = Optional.of(call));
    }

    /**
     * Lets a workflow call this step only if an earlier result meets a condition. Otherwise the
     * step is skipped with the value null, as are the steps whose arguments refer to it. Steps that
     * only follow it go on.
     *
     * @since 0.4
     */
    public Command when(Ref result, EventDependency.Operator operator, @Nullable Object operand) {
        if (result.event().isPresent()) {
            throw MpregRequestException.field("when", "it must refer to the result of a step");
        }
        List<EventDependency.Condition> all = new ArrayList<>(conditions);
        all.add(new EventDependency.Condition(result.path(), operator, operand));
        return with(next -> next.conditions = all);
    }

    /**
     * Returns whether it waits for nothing but its references, is tried once and is never undone.
     */
    public boolean isPlain() {
        return after.isEmpty()
                && follows.isEmpty()
                && delay.isZero()
                && notBefore.isEmpty()
                && retry.isEmpty()
                && compensation.isEmpty()
                && conditions.isEmpty();
    }

    private Command with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new Command(
                name,
                function,
                args,
                next.kwargs,
                next.resources,
                next.version,
                next.functionId,
                next.targetCluster,
                next.timeout,
                next.after,
                next.follows,
                next.delay,
                next.notBefore,
                next.retry,
                next.compensation,
                next.conditions);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Map<String, @Nullable Object> kwargs = kwargs();
        Set<String> resources = resources();
        String version = version();
        Optional<String> functionId = functionId();
        Optional<String> targetCluster = targetCluster();
        Optional<Duration> timeout = timeout();
        List<EventDependency> after = after();
        List<String> follows = follows();
        Duration delay = delay();
        Optional<Instant> notBefore = notBefore();
        Optional<Retry> retry = retry();
        Optional<Compensation> compensation = compensation();
        List<EventDependency.Condition> conditions = conditions();
    }
}
