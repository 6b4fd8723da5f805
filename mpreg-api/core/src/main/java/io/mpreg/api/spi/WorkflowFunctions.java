package io.mpreg.api.spi;

import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The functions that a node runs itself as steps of a workflow, and the kinds of workflows that
 * serve other ones. As workflows, these are stored, replicated, moved and saved like any other.
 *
 * @since 0.4
 */
public final class WorkflowFunctions {
    /** Returns its first argument. */
    public static final String VALUE = "mpreg.workflow.value";

    /** Waits for the end of the workflow of an id, and returns its state. */
    public static final String AWAIT = "mpreg.workflow.await";

    /**
     * Gives the workflow of an id a signal with a name, a payload and perhaps an id, as soon as it
     * exists.
     */
    public static final String SIGNAL = "mpreg.workflow.signal";

    /**
     * The position of the signal's id among the arguments of {@link #SIGNAL}.
     *
     * @since 0.5
     */
    public static final int SIGNAL_ID = 3;

    /**
     * Cancels the workflow of an id, as soon as it exists.
     *
     * @since 0.6
     */
    public static final String CANCEL = "mpreg.workflow.cancel";

    /**
     * The kind of a cancellation on its way.
     *
     * @since 0.6
     */
    public static final String CANCELLATION = "mpreg.cancellation";

    /**
     * Returns the value of the first step that was not skipped, among those that its arguments
     * name.
     *
     * @since 0.6
     */
    public static final String EITHER = "mpreg.workflow.either";

    /**
     * Starts the workflow of an id and a request as a child, and waits until its steps are done.
     *
     * @since 0.6
     */
    public static final String CHILD = "mpreg.workflow.child";

    /**
     * Undoes the child of an id. It is the compensation of {@link #CHILD}.
     *
     * @since 0.6
     */
    public static final String UNDO_CHILD = "mpreg.workflow.undo-child";

    /**
     * Waits until a child's parent cannot undo it any more. Only the node adds this step.
     *
     * @since 0.6
     */
    public static final String AWAIT_PARENT = "mpreg.workflow.await-parent";

    /** The kind of a signal on its way. */
    public static final String CARRIER = "mpreg.signal";

    /**
     * The kind that collects the events of a workflow whose transaction has not reached the node.
     */
    public static final String LISTENER = "mpreg.listener";

    private static final Duration LISTENING = Duration.ofDays(14);

    private static final Set<String> ALL =
            Set.of(VALUE, AWAIT, SIGNAL, CANCEL, EITHER, CHILD, UNDO_CHILD, AWAIT_PARENT);

    private WorkflowFunctions() {}

    /** Returns whether a function is one of these. */
    public static boolean includes(String function) {
        return ALL.contains(function);
    }

    /** Returns whether the workflows of a kind serve others, and so keep no result. */
    public static boolean serves(String kind) {
        return carries(kind) || kind.equals(LISTENER);
    }

    /**
     * Returns whether the workflows of a kind bring another a signal or its cancellation.
     *
     * @since 0.6
     */
    public static boolean carries(String kind) {
        return kind.equals(CARRIER) || kind.equals(CANCELLATION);
    }

    /**
     * Returns the workflow that cancels another.
     *
     * @since 0.6
     */
    public static RpcRequest cancellation(String requestId) {
        return RpcRequest.of(Command.of("cancel", CANCEL, requestId)).kind(CANCELLATION);
    }

    /** Returns the workflow that delivers a signal. */
    public static RpcRequest carrier(String requestId, String signal, @Nullable Object payload) {
        return RpcRequest.of(
                        Command.of("deliver", SIGNAL, requestId, signal, Literal.ofSignal(payload)))
                .kind(CARRIER);
    }

    /**
     * Returns the workflow that delivers a signal, which may have an id.
     *
     * @since 0.5
     */
    public static RpcRequest carrier(
            String requestId, String signal, @Nullable Object payload, Optional<String> signalId) {
        return signalId.map(
                        id ->
                                RpcRequest.of(
                                                Command.of(
                                                        "deliver",
                                                        SIGNAL,
                                                        requestId,
                                                        signal,
                                                        Literal.ofSignal(payload),
                                                        id))
                                        .kind(CARRIER))
                .orElseGet(() -> carrier(requestId, signal, payload));
    }

    /** Returns the id of the listener of a deferred submission. */
    public static String listenerId(Ulid operation) {
        return "listener-" + operation;
    }

    /**
     * Returns a workflow that has the waits of another, and ends before any of its steps starts.
     */
    public static RpcRequest listener(RpcRequest of, Ulid operation) {
        Instant end = Instant.ofEpochMilli(operation.millis()).plus(LISTENING);
        List<Command> steps = new ArrayList<>();
        for (Command step : of.commands()) {
            steps.add(
                    new Command(
                            step.name(),
                            VALUE,
                            step.args(),
                            step.kwargs(),
                            Set.of(),
                            "",
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            step.after(),
                            step.follows(),
                            Duration.ZERO,
                            Optional.of(end),
                            Optional.empty(),
                            Optional.empty(),
                            step.conditions()));
        }
        RpcRequest listener =
                RpcRequest.of(steps).requestId(listenerId(operation)).kind(LISTENER).deadline(end);
        return of.timeout().map(listener::timeout).orElse(listener);
    }
}
