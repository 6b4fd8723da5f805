package io.mpreg.api.rpc;

import io.mpreg.api.Value;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The outcome of one command.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param status its final status
 * @param value its result, if it succeeded
 * @param error the error, if it failed, timed out or was cancelled
 * @param skippedBecause the command whose failure kept it from running, if it was skipped; its own
 *     name if the workflow has gone on without the answer of a try, after an operator's skip or a
 *     later refusal
 * @param level its level in the graph, counted from 0
 * @param node the node that ran it; empty if it did not run
 * @param attempt the number of the final attempt, counted from 1; 0 if it did not run
 * @param durationMs its running time in milliseconds
 * @param waitedMs the time it waited for its dependencies, in milliseconds
 * @param usage its cost, if the request asked for a summary and the function ran in a server
 * @since 0.1
 */
public record CommandOutcome(
        CommandStatus status,
        Optional<Value> value,
        Optional<Error> error,
        Optional<String> skippedBecause,
        int level,
        String node,
        int attempt,
        double durationMs,
        double waitedMs,
        Optional<Usage> usage) {

    public CommandOutcome {
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(error, "error");
        Objects.requireNonNull(skippedBecause, "skippedBecause");
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(usage, "usage");
    }

    /** Creates an outcome without usage. */
    public CommandOutcome(
            CommandStatus status,
            Optional<Value> value,
            Optional<Error> error,
            Optional<String> skippedBecause,
            int level,
            String node,
            int attempt,
            double durationMs,
            double waitedMs) {
        this(
                status,
                value,
                error,
                skippedBecause,
                level,
                node,
                attempt,
                durationMs,
                waitedMs,
                Optional.empty());
    }

    /**
     * The error of a command.
     *
     * @param code the stable code, such as {@code MPREG-1003}
     * @param message the description of the error
     * @param type the type of the function's failure, such as the name of its exception's class;
     *     empty if the function did not fail
     * @param refusal whether the function has refused the call for a business reason
     */
    @SuppressWarnings("JavaLangClash") // released name
    public record Error(String code, String message, String type, boolean refusal) {

        /**
         * The type for a step that was invoked, and is known to have had no effect.
         *
         * @since 0.5
         */
        public static final String NOT_DONE = "mpreg.NotDone";

        /** Creates an error that is no failure of a function. */
        public Error(String code, String message) {
            this(code, message, "", false);
        }
    }

    /**
     * The resources that a function used on the thread that called it.
     *
     * @param cpuMs the processor time in milliseconds
     * @param allocatedBytes the allocated heap, if the JVM counts it
     */
    public record Usage(double cpuMs, OptionalLong allocatedBytes) {}
}
