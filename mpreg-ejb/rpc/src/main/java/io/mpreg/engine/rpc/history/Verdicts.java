package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.graph.RetryRules;
import io.mpreg.engine.rpc.history.StepState.Event;
import io.mpreg.engine.rpc.run.TryEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the end of a try into a fact, by the table of {@link StepState}. Not thread-safe. */
public final class Verdicts {
    private static final Backoff PAUSES = new Backoff(1_000, 300_000);

    /** The number of failures from which a compensation needs an operator. */
    public static final int STUCK_FAILURES = 5;

    /** The room in a record for the fact beside its value. */
    public static final int FACT_BYTES = 4 << 10;

    /**
     * The room for a character of a message, which JSON may escape, and for the rest of a result.
     */
    private static final int CHARACTER_BYTES = 12;

    private static final int MIN_MESSAGE = 200;
    private static final int LOGGED_TRIES = 10;
    private static final int DETAIL_BYTES = 24 << 10;

    /** The failures of a try that say nothing about its call. */
    public static final Set<ErrorCode> OBSTACLES =
            Set.of(
                    ErrorCode.UNKNOWN_FUNCTION,
                    ErrorCode.PROVIDER_UNREACHABLE,
                    ErrorCode.LIMIT_REACHED);

    /**
     * The consequence of a try.
     *
     * @param stopsRequest whether the pause is that of a command which has failed in doubt
     */
    public record Verdict(Fact fact, Payload value, boolean stopsRequest) {
        Verdict(Fact fact) {
            this(fact, Payload.NULL, false);
        }
    }

    private final History history;
    private final long lifetimeMs;

    /** The time for which a step waits for a provider that is only overloaded. */
    private final long overloadMs;

    private final long maxValueBytes;

    /** The longest message of a failure with which those of all calls fit into the result. */
    private final int maxMessage;

    public Verdicts(History history, long lifetimeMs, long overloadMs, long maxRecordBytes) {
        this.overloadMs = overloadMs;
        this.history = history;
        this.lifetimeMs = lifetimeMs;
        this.maxValueBytes = maxRecordBytes - FACT_BYTES;
        this.maxMessage =
                (int)
                        Math.min(
                                Fact.MAX_MESSAGE,
                                Math.max(
                                        MIN_MESSAGE,
                                        maxRecordBytes
                                                / CHARACTER_BYTES
                                                / Math.max(1, history.graph.calls())));
    }

    /**
     * A try that has ended and was not cancelled.
     *
     * @param from the state of its step when it began
     * @param arguments the start of their JSON
     */
    public record Tried(
            CommandPlan plan, StepState from, TryEnd end, Optional<String> arguments, long now) {}

    /**
     * Judges a try.
     *
     * @param stopped whether the workflow starts no further step
     */
    public Verdict of(Tried whole, boolean stopped) {
        Tried tried =
                new Tried(whole.plan, whole.from, shortened(whole.end), whole.arguments, whole.now);
        // One try may lose a provider, and end at the next.
        StepState state =
                tried.end.lost() ? StepState.TABLE.get(tried.from, Event.LOSS).to() : tried.from;
        return apply(state, event(tried), tried, stopped);
    }

    private Event event(Tried tried) {
        CommandEnd end = tried.end.end();
        if (!(end instanceof CommandEnd.Failed failed)) {
            // A time-out costs no attempt if a lost provider has used up a part of the time.
            return end.succeeded() ? Event.VALUE : tried.end.lost() ? Event.LOSS : Event.SILENCE;
        }
        FailureType type = failed.type();
        if (type.equals(FailureType.UNSENDABLE_VALUE)) {
            return Event.VALUE;
        }
        if (OBSTACLES.contains(failed.code())
                || type.isRefusedCall()
                || (type.isUnreadable() && tried.from != StepState.UNDOING)) {
            return Event.OBSTACLE;
        }
        return type.refusal() ? Event.REFUSAL : type.isUncertain() ? Event.SILENCE : Event.FAULT;
    }

    private Verdict apply(StepState state, Event event, Tried tried, boolean stopped) {
        var row = StepState.TABLE.get(state, event);
        CommandPlan plan = tried.plan;
        CommandEnd end = tried.end.end();
        boolean doubt = row.to().isInDoubt();
        int failures = history.tries(plan.index()).failures() + 1;
        Optional<Verdict> verdict =
                switch (row.actions().get(0)) {
                    case SUCCEED -> Optional.of(returned(tried));
                    case RETRY ->
                            RetryRules.pause(plan.command(), failures, end)
                                    .filter(any -> !stopped)
                                    .map(pause -> paused(tried, pause, doubt));
                    case REPEAT -> Optional.of(paused(tried, PAUSES.pause(failures - 1L), doubt));
                    case WAIT ->
                            Optional.of(obstacle(tried, doubt))
                                    .filter(
                                            pause ->
                                                    stopped
                                                            || plan.isBuiltIn()
                                                            || tried.now - pause.until()
                                                                    < patience(end))
                                    .map(Verdict::new);
                    case STOP ->
                            Optional.of(
                                    new Verdict(obstacle(tried, doubt), Payload.NULL, !stopped));
                    case FAIL ->
                            Optional.of(
                                    new Verdict(
                                            Fact.Outcome.of(
                                                    plan.index(),
                                                    tried.now,
                                                    end,
                                                    tries(1, tried))));
                };
        return verdict.orElseGet(
                () ->
                        apply(
                                row.to(),
                                plan.command().compensation().isPresent()
                                        ? Event.EXHAUSTED
                                        : Event.ABANDONED,
                                tried,
                                stopped));
    }

    private long patience(CommandEnd end) {
        return isOverload(end) ? overloadMs : lifetimeMs;
    }

    private static boolean isOverload(CommandEnd end) {
        return end instanceof CommandEnd.Failed failed
                && (failed.code() == ErrorCode.LIMIT_REACHED || failed.type().isRefusedCall());
    }

    /**
     * Judges a call that its author may not make now. It costs no attempt, and waits for as long as
     * that lasts.
     */
    public Fact.Pause denied(CommandPlan plan, MpregException denial, boolean doubt, long now) {
        int call = plan.index();
        return new Fact.Pause(
                call,
                obstacleSince(call, now),
                true,
                doubt,
                new CommandOutcome.Error(denial.code().id(), String.valueOf(denial.getMessage())),
                history.tries(call));
    }

    private long obstacleSince(int call, long now) {
        Fact.Pause earlier = history.pause(call);
        return earlier != null && earlier.obstacle() ? earlier.until() : now;
    }

    /** Judges a call whose arguments cannot be made, which no further try will change. */
    public Fact unresolvable(CommandPlan plan, CommandEnd end, long now) {
        int call = plan.index();
        return history.isCommand(call)
                ? Fact.Outcome.of(call, now, end, history.tries(call))
                : new Fact.Pause(
                        call,
                        now + PAUSES.longestMs(),
                        false,
                        false,
                        error(end),
                        new Fact.Tries(STUCK_FAILURES, 0, "", 0, 0, Optional.empty()));
    }

    private TryEnd shortened(TryEnd tried) {
        if (!(tried.end() instanceof CommandEnd.Failed failed)
                || failed.message().length() <= maxMessage) {
            return tried;
        }
        return new TryEnd(
                new CommandEnd.Failed(
                        failed.code(),
                        failed.message().substring(0, maxMessage) + "...",
                        failed.type()),
                tried.node(),
                tried.attempts(),
                tried.durationMs(),
                tried.lost(),
                tried.hops(),
                tried.usage());
    }

    /* Nobody needs the value of a compensation. */
    private CommandEnd withoutValue(CommandPlan plan, CommandEnd end) {
        if (!history.isCommand(plan.index())) {
            return new CommandEnd.Succeeded(Payload.NULL);
        }
        return end.value()
                .<CommandEnd>map(
                        value ->
                                new CommandEnd.Failed(
                                        ErrorCode.PAYLOAD_TOO_LARGE,
                                        "command '"
                                                + plan.name()
                                                + "' has run, but its result cannot be stored: it has "
                                                + value.size()
                                                + " bytes, and "
                                                + maxValueBytes
                                                + " fit with this mpreg.journal.segment-size and mpreg.queue.max-bytes",
                                        FailureType.UNSENDABLE_VALUE))
                .orElse(end);
    }

    private Verdict returned(Tried tried) {
        CommandEnd whole = tried.end.end();
        CommandEnd end =
                whole.value().filter(value -> value.size() <= maxValueBytes).isPresent()
                        ? whole
                        : withoutValue(tried.plan, whole);
        return new Verdict(
                new Fact.Outcome(
                        tried.plan.index(),
                        tried.now,
                        end.status(),
                        end.error().map(Fact::shortened),
                        Optional.empty(),
                        true,
                        false,
                        tries(0, tried)),
                end.value().orElse(Payload.NULL),
                false);
    }

    private Verdict paused(Tried tried, Duration pause, boolean doubt) {
        return new Verdict(
                new Fact.Pause(
                        tried.plan.index(),
                        Waits.after(tried.now, pause),
                        false,
                        doubt,
                        error(tried.end.end()),
                        tries(1, tried)));
    }

    private Fact.Pause obstacle(Tried tried, boolean doubt) {
        int call = tried.plan.index();
        return new Fact.Pause(
                call,
                obstacleSince(call, tried.now),
                true,
                doubt,
                error(tried.end.end()),
                tries(0, tried));
    }

    private static CommandOutcome.Error error(CommandEnd end) {
        return Fact.shortened(end.error().orElseThrow());
    }

    private Fact.Tries tries(int moreFailures, Tried tried) {
        Fact.Tries earlier = history.tries(tried.plan.index());
        TryEnd end = tried.end;
        List<WorkflowStatus.Try> log = new ArrayList<>(earlier.log());
        if (log.size() == LOGGED_TRIES) {
            log.remove(1);
        }
        if (!tried.plan.isBuiltIn() || end.end().succeeded()) {
            log.add(
                    new WorkflowStatus.Try(
                            Instant.ofEpochMilli(tried.now - (long) end.durationMs()),
                            Optional.of(Instant.ofEpochMilli(tried.now)),
                            end.node(),
                            end.end().error().map(WorkflowView::text)));
        }
        // The record of a value that only just fits has no room for details.
        boolean room =
                end.end().value().map(Payload::size).orElse(0) <= maxValueBytes - DETAIL_BYTES;
        return new Fact.Tries(
                earlier.failures() + moreFailures,
                end.attempts(),
                end.node(),
                end.durationMs(),
                end.hops(),
                end.usage(),
                room ? log : List.of(),
                tried.arguments.filter(any -> room));
    }
}
