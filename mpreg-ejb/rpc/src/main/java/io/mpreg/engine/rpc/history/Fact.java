package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.List;
import java.util.Optional;

/**
 * A stored step in the course of a request. The state of a request is its facts, in their order.
 * The names of the records' components are part of the stored format.
 *
 * <p>A {@code call} is the index of a command or compensation, and times are in milliseconds since
 * 1970.
 */
public sealed interface Fact {

    /** The longest message of an error that is stored. */
    int MAX_MESSAGE = 8_192;

    /**
     * The end of a call. Its record carries the value.
     *
     * @param effect whether the function has returned, so that there is something to undo
     * @param decided whether an operator has skipped the call
     */
    record Outcome(
            int call,
            long at,
            CommandStatus status,
            Optional<CommandOutcome.Error> error,
            Optional<String> skippedBecause,
            boolean effect,
            boolean decided,
            Tries tries)
            implements Fact {

        /** Creates the end of a call whose function has not answered. */
        public static Outcome of(int call, long at, CommandEnd end, Tries tries) {
            return new Outcome(
                    call,
                    at,
                    end.status(),
                    end.error().map(Fact::shortened),
                    end.skippedBecause(),
                    false,
                    false,
                    tries);
        }

        /** Creates the end of a step that is left out because of the result of another. */
        public static Outcome omitted(int call, long at, String because) {
            return new Outcome(
                    call,
                    at,
                    CommandStatus.SUCCEEDED,
                    Optional.empty(),
                    Optional.of(because),
                    false,
                    false,
                    Tries.NONE);
        }

        public boolean isOmitted() {
            return succeeded() && skippedBecause.isPresent();
        }

        public boolean succeeded() {
            return status == CommandStatus.SUCCEEDED;
        }
    }

    /**
     * The tries of a call so far.
     *
     * @param failures the number of those that count as attempts of its retry rule
     * @param attempts the number of invocations
     * @param hops the number of the last try's invocations in other clusters
     * @param log the first try and the latest ones
     * @param arguments the start of their JSON
     */
    record Tries(
            int failures,
            int attempts,
            String node,
            double durationMs,
            int hops,
            Optional<CommandOutcome.Usage> usage,
            List<WorkflowStatus.Try> log,
            Optional<String> arguments) {

        /** Creates tries without their details. */
        public Tries(
                int failures,
                int attempts,
                String node,
                double durationMs,
                int hops,
                Optional<CommandOutcome.Usage> usage) {
            this(failures, attempts, node, durationMs, hops, usage, List.of(), Optional.empty());
        }

        public static final Tries NONE = new Tries(0, 0, "", 0, 0, Optional.empty());
    }

    /**
     * A call that will be tried again. It replaces the call's earlier pause.
     *
     * @param until the time of the next try after a failure; the beginning of an obstacle
     * @param obstacle whether the function has given no answer, which costs no attempt
     * @param doubt whether the function may have had its effect
     */
    record Pause(
            int call,
            long until,
            boolean obstacle,
            boolean doubt,
            CommandOutcome.Error error,
            Tries tries)
            implements Fact {}

    /** A message for an awaited event. Its record carries the value. */
    record Arrival(int event, long at, String messageId) implements Fact {}

    /** The end of a wait by its time, or by a message that lacks the wanted field. */
    record WaitEnd(int event, long at, Optional<CommandOutcome.Error> error) implements Fact {}

    /**
     * The decision that no further command starts.
     *
     * @param command the command whose failure is the cause; empty for a cause of the whole request
     * @param unsettled the commands with a compensation that may have run, and so have to answer
     * @param interrupted the other commands that ran
     */
    record Stop(
            long at,
            Optional<String> command,
            CommandOutcome.Error error,
            List<Integer> unsettled,
            List<Integer> interrupted)
            implements Fact {

        public boolean isCancellation() {
            return command.isEmpty() && error.code().equals(ErrorCode.CANCELLED.id());
        }
    }

    /**
     * The end of a request, which outlives its other records. It carries the result.
     *
     * @param functions the called functions, with blanks between them; empty if they are too many
     * @param announcement the id of the message for {@code onEnd}
     */
    record End(
            long at,
            WorkflowState state,
            String digest,
            String owner,
            String functions,
            String correlationId,
            String reason,
            Optional<String> announcement,
            List<WorkflowStatus.Step> steps,
            Optional<String> kind)
            implements Fact {

        /** Returns this end for a store whose clock is ahead by some milliseconds. */
        public End shifted(long millis) {
            return new End(
                    at + millis,
                    state,
                    digest,
                    owner,
                    functions,
                    correlationId,
                    reason,
                    announcement,
                    steps,
                    kind);
        }
    }

    /** The request may have moved to another store. It is no part of its history. */
    record Departure(long at, String to) implements Fact {}

    /** The request has come from a store that may still have it. It is no part of its history. */
    record Receipt(long at, String from) implements Fact {}

    /**
     * The request has moved to a store whose clock is ahead by some milliseconds, and keeps its own
     * time. It is no part of its history.
     */
    record Shift(long at, long millis) implements Fact {}

    static CommandOutcome.Error shortened(CommandOutcome.Error error) {
        return error.message().length() <= MAX_MESSAGE
                ? error
                : new CommandOutcome.Error(
                        error.code(),
                        error.message().substring(0, MAX_MESSAGE) + "...",
                        error.type(),
                        error.refusal());
    }

    /** Returns the status of a command that has ended with an error. */
    static CommandStatus statusOf(CommandOutcome.Error error) {
        if (error.code().equals(ErrorCode.CANCELLED.id())) {
            return CommandStatus.CANCELLED;
        }
        return error.code().equals(ErrorCode.CALL_TIMED_OUT.id())
                ? CommandStatus.TIMED_OUT
                : CommandStatus.FAILED;
    }
}
