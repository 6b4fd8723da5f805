package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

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
     * @param verdict whether an operator has said that the call is done, or is not
     * @param doubt whether a step has been given up although it may have had its effect
     */
    record Outcome(
            int call,
            long at,
            CommandStatus status,
            Optional<CommandOutcome.Error> error,
            Optional<String> skippedBecause,
            boolean effect,
            boolean decided,
            Tries tries,
            boolean verdict,
            boolean doubt)
            implements Fact {

        /** Creates an end without a verdict or doubt. */
        public Outcome(
                int call,
                long at,
                CommandStatus status,
                Optional<CommandOutcome.Error> error,
                Optional<String> skippedBecause,
                boolean effect,
                boolean decided,
                Tries tries) {
            this(call, at, status, error, skippedBecause, effect, decided, tries, false, false);
        }

        /** Creates the end of a step that has failed or was stopped. */
        static Outcome failed(
                int call, long at, CommandOutcome.Error error, Tries tries, boolean doubt) {
            return new Outcome(
                    call,
                    at,
                    statusOf(error),
                    Optional.of(error),
                    Optional.empty(),
                    false,
                    false,
                    doubt ? tries.withAttempts(Math.max(1, tries.attempts())) : tries,
                    false,
                    doubt);
        }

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

        /** Returns whether the step has refused, but an earlier try may have had its effect. */
        boolean isRefusedInDoubt() {
            return doubt && error.filter(CommandOutcome.Error::refusal).isPresent();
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

        Tries withAttempts(int number) {
            return new Tries(failures, number, node, durationMs, hops, usage, log, arguments);
        }
    }

    /**
     * The reasons for which a paused call is not made. Their names are part of the stored format.
     */
    enum Hold {
        NONE(""),
        /** Its last try may still run, and return a value. */
        ANSWER(""),
        TRIES("it has no try left; mend the cause and retry it, or give a verdict"),
        CRASHES(
                "its server was lost in several tries, so it is not called any more; mend the cause and retry it, or give a verdict"),
        LOOP(
                "if the loop is meant, retry it to allow as many stages again, and let it sleep for a second now and then; otherwise cancel it"),
        ARGUMENTS("its arguments cannot be made; edit them, or give a verdict"),
        VERDICT(
                "it may have had its effect and cannot be undone, so it is not called again; find out, and give a verdict");

        private final String advice;

        Hold(String advice) {
            this.advice = advice;
        }

        public boolean needsOperator() {
            return !advice.isEmpty();
        }

        /** Returns the cause and the remedy. */
        public String advice() {
            return advice;
        }
    }

    /**
     * A call that will be tried again. It replaces the call's earlier pause.
     *
     * @param until the time of the next try after a failure; the beginning of an obstacle
     * @param obstacle whether the function has given no answer, which costs no attempt
     * @param doubt whether the function may have had its effect
     * @param vanished the ids of the providers that may have died during its tries since the
     *     function last answered
     */
    record Pause(
            int call,
            long until,
            boolean obstacle,
            boolean doubt,
            CommandOutcome.Error error,
            Tries tries,
            List<String> vanished,
            Hold hold)
            implements Fact {

        /** Creates a pause without crashes, which ends by itself. */
        public Pause(
                int call,
                long until,
                boolean obstacle,
                boolean doubt,
                CommandOutcome.Error error,
                Tries tries) {
            this(call, until, obstacle, doubt, error, tries, List.of(), Hold.NONE);
        }

        /** Returns the pause after which the call gets a try at once. */
        public Pause ended(long now) {
            return new Pause(
                    call, Math.min(until, now), false, doubt, error, tries, vanished, Hold.NONE);
        }

        Pause withVanished(List<String> providers) {
            return new Pause(call, until, obstacle, doubt, error, tries, providers, hold);
        }

        Pause held(Hold reason, long since) {
            return new Pause(
                    call, since, !reason.needsOperator(), doubt, error, tries, vanished, reason);
        }
    }

    /**
     * The start of a try, which lasts until the call's next pause or outcome. It replaces the
     * call's earlier start. Most starts need no fact, because they are part of the record that
     * makes their step ready.
     *
     * @param withdrawn true if it takes back a start after which no call was made
     * @param provider the id of the call's provider, if that shares the process of the workflow
     */
    record Start(int call, boolean withdrawn, Optional<String> provider) implements Fact {
        /** Creates one that names no provider. */
        public Start(int call, boolean withdrawn) {
            this(call, withdrawn, Optional.empty());
        }
    }

    /** The tries that have started may be cut short by an orderly stop. */
    record Shutdown(long at) implements Fact {}

    /**
     * The steps that were due until a time may have begun without a stored start. All later starts
     * are stored.
     */
    record Gap(long until) implements Fact {}

    /**
     * An operator's edit. Its record carries the {@link ArgumentEdits}, and replaces the call's
     * earlier one.
     */
    record Edit(int call, long at) implements Fact {}

    /** A message for an awaited event. Its record carries the value. */
    record Arrival(int event, long at, String messageId) implements Fact {}

    /** The end of another workflow, for which a later step waits. */
    record OtherEnd(String workflow, WorkflowState state) implements Fact {}

    /** The end of a wait by its time, or by a message that lacks the wanted field. */
    record WaitEnd(int event, long at, Optional<CommandOutcome.Error> error) implements Fact {}

    /**
     * The decision that no further command starts.
     *
     * @param command the command whose failure is the cause; empty for a cause of the whole request
     * @param unsettled the steps that may have run, and stay open until they are settled
     * @param interrupted the steps that may have run, and may be given up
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
     * The beginning of a later stage, in place of the outcome of its planning step. Its record
     * carries the plan.
     *
     * @param withoutWait the number of stages in a row before it that have not waited
     * @param round present if it begins a round, so that earlier facts are obsolete
     */
    record Stage(int number, Outcome planned, int withoutWait, Optional<Past> round)
            implements Fact {}

    /**
     * All that a round keeps of the rounds before it.
     *
     * @param number that of the new round
     * @param earliest the time from which a lost node may have run it
     * @param progress the measure by which copies of the workflow are compared
     * @param signals a {@link Round#signalMark} for each of the latest signals
     */
    record Past(
            int number,
            long earliest,
            long progress,
            List<String> signals,
            List<WorkflowStages.Summary> trail) {}

    /**
     * The end of a request, which outlives its other records. It carries the result.
     *
     * @param functions the called functions, with blanks between them; empty if they are too many
     * @param announcement the id of the message for {@code onEnd}
     * @param keepResult whether the result lasts as long as the id
     * @param stages present if it has had a planning step, a parent or children
     * @param signals the marks of the latest signals of its earlier rounds
     * @param carried the {@linkplain StoredCall#carried text} of its carried values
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
            Optional<StopCause> cause,
            boolean keepResult,
            Optional<String> kind,
            Optional<WorkflowStages> stages,
            List<String> signals,
            String carried)
            implements Fact {

        /**
         * Creates an end. Releases before 0.5 have stored no cause, and only one state tells it.
         */
        public End {
            cause = state == WorkflowState.CANCELLED ? Optional.of(StopCause.CANCELLED) : cause;
        }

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
                    cause,
                    keepResult,
                    kind,
                    stages,
                    signals,
                    carried);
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

    /** Returns a fact with other indexes of calls. */
    static Fact renumbered(Fact fact, IntUnaryOperator index) {
        return switch (fact) {
            case Outcome one ->
                    new Outcome(
                            index.applyAsInt(one.call),
                            one.at,
                            one.status,
                            one.error,
                            one.skippedBecause,
                            one.effect,
                            one.decided,
                            one.tries,
                            one.verdict,
                            one.doubt);
            case Pause one ->
                    new Pause(
                            index.applyAsInt(one.call),
                            one.until,
                            one.obstacle,
                            one.doubt,
                            one.error,
                            one.tries,
                            one.vanished,
                            one.hold);
            case Start one -> new Start(index.applyAsInt(one.call), one.withdrawn, one.provider);
            case Edit one -> new Edit(index.applyAsInt(one.call), one.at);
            default -> fact;
        };
    }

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
