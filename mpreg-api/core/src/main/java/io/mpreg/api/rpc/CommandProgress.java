package io.mpreg.api.rpc;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The progress of a command.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param requestId its request
 * @param command its name in the request
 * @param function the function that it calls
 * @param node the node that runs or ran it; empty if it did not run
 * @param status its final status; empty while it runs
 * @param percent the progress reported by the function, 0 to 100
 * @param step the step reported by the function; empty if there is none
 * @param runningMs its running time so far, in milliseconds
 * @param estimatedLeftMs the time that it will still run, from its percentage or else from the
 *     function's earlier calls; empty if there is neither, or it has ended
 * @since 0.1
 */
public record CommandProgress(
        String requestId,
        String command,
        String function,
        String node,
        Optional<CommandStatus> status,
        double percent,
        String step,
        double runningMs,
        OptionalDouble estimatedLeftMs) {

    public CommandProgress {
        Objects.requireNonNull(requestId, "requestId");
        Objects.requireNonNull(command, "command");
        Objects.requireNonNull(function, "function");
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(step, "step");
    }

    /** Creates a snapshot without an estimate. */
    public CommandProgress(
            String requestId,
            String command,
            String function,
            String node,
            Optional<CommandStatus> status,
            double percent,
            String step,
            double runningMs) {
        this(
                requestId,
                command,
                function,
                node,
                status,
                percent,
                step,
                runningMs,
                OptionalDouble.empty());
    }

    /** Returns the command's id as used in topics and by {@link RpcClient#progress}. */
    public String commandId() {
        return commandId(requestId, command);
    }

    /** Returns the id of a command of a request. */
    public static String commandId(String requestId, String command) {
        return requestId + ":" + command;
    }
}
