package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.concurrent.TransitionTable;
import io.mpreg.engine.queue.spi.LongRetries;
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
import java.util.function.Predicate;

/** Turns the end of a try into a fact, by the table of {@link StepState}. Not thread-safe. */
public final class Verdicts {
    private static final Backoff PAUSES = new Backoff(1_000, 300_000);

    /** The number of failures from which a compensation needs an operator. */
    public static final int STUCK_FAILURES = 5;

    /** The number of crashes from which a call runs beside no other suspect. */
    public static final int SUSPECT_CRASHES = 2;

    private static final int MAX_CRASHES = 5;

    /**
     * An older edition waits for a late try for so many of its timeouts, within the limit below.
     */
    private static final int LATE_TIMEOUTS = 4;

    private static final long MAX_LATE_MS = 300_000;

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
    private final TransitionTable<StepState, Event, StepState.Action> table;
    private final LongRetries retries;
    private final Predicate<String> isListed;
    private final long lifetimeMs;

    /** The time for which a step waits for a provider that is only overloaded. */
    private final long overloadMs;

    private final long maxValueBytes;

    /** The longest message of a failure with which those of all calls fit into the result. */
    private final int maxMessage;

    public Verdicts(
            History history,
            LongRetries retries,
            Predicate<String> isListed,
            long lifetimeMs,
            long overloadMs,
            long maxRecordBytes) {
        this.overloadMs = overloadMs;
        this.history = history;
        this.table = history.onPurpose ? StepState.ON_PURPOSE : StepState.TABLE;
        this.retries = retries;
        this.isListed = isListed;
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
     * A try that has ended.
     *
     * @param from the state of its step when it began
     * @param arguments the start of their JSON
     */
    public record Tried(
            CommandPlan plan,
            StepState from,
            TryEnd end,
            Optional<String> arguments,
            Duration timeout,
            long now) {

        /** Returns this try with another end. */
        public Tried endingWith(CommandEnd other) {
            return new Tried(
                    plan,
                    from,
                    new TryEnd(
                            other,
                            end.node(),
                            end.attempts(),
                            end.durationMs(),
                            end.lost(),
                            end.vanished(),
                            end.hops(),
                            end.usage()),
                    arguments,
                    timeout,
                    now);
        }
    }

    /**
     * Judges a try.
     *
     * @param stopped whether the workflow starts no further step
     */
    public Verdict of(Tried whole, boolean stopped) {
        Tried tried = shortened(whole);
        // One try may lose a provider, and end at the next.
        // A child may run from the first try of its step on.
        StepState state =
                tried.end.lost() || (tried.plan.isChild() && tried.from == StepState.OPEN)
                        ? table.get(tried.from, Event.LOSS).to()
                        : tried.from;
        Verdict verdict = apply(state, event(tried), tried, stopped);
        return tried.end.vanished().isPresent()
                        && verdict.fact instanceof Fact.Pause pause
                        && tried.from.callsFunction()
                ? new Verdict(
                        afterLoss(pause, tried.end.vanished().get(), false, tried.now),
                        Payload.NULL,
                        verdict.stopsRequest)
                : verdict;
    }

    private Event event(Tried tried) {
        CommandEnd end = tried.end.end();
        FailureType type = typeOf(end);
        if (end.succeeded() || type.equals(FailureType.UNSENDABLE_VALUE)) {
            return Event.VALUE;
        }
        if (!tried.from.callsFunction()) {
            return type.refusal()
                    ? Event.REFUSAL
                    : type.isUnknown() ? Event.UNKNOWN : Event.OBSTACLE;
        }
        if (!(end instanceof CommandEnd.Failed failed)) {
            // A time-out costs no attempt if a lost provider has used up a part of the time.
            return tried.end.lost() ? Event.LOSS : Event.SILENCE;
        }
        // The lost provider may outlast the next one's answer, and a breaker may open after the
        // function has had effects.
        if (history.onPurpose && (tried.end.lost() || type.isRefusedCall())) {
            return Event.LOSS;
        }
        if (OBSTACLES.contains(failed.code())
                || type.isRefusedCall()
                || (history.onPurpose && failed.code() == ErrorCode.FORBIDDEN)
                || (type.isUnreadable() && tried.from != StepState.UNDOING)) {
            return Event.OBSTACLE;
        }
        return type.refusal() ? Event.REFUSAL : type.isUncertain() ? Event.SILENCE : Event.FAULT;
    }

    private static FailureType typeOf(CommandEnd end) {
        return end instanceof CommandEnd.Failed failed ? failed.type() : FailureType.NONE;
    }

    private Verdict apply(StepState state, Event event, Tried tried, boolean stopped) {
        var row = table.get(state, event);
        boolean doubt = row.to().isInDoubt() && History.mayHaveEffect(tried.plan);
        Optional<Verdict> verdict =
                switch (row.actions().get(0)) {
                    case SUCCEED -> Optional.of(returned(tried));
                    case RETRY ->
                            nextPause(tried)
                                    .filter(any -> !stopped || settlesOnPurpose(tried))
                                    .map(pause -> new Verdict(paused(tried, pause, doubt)));
                    case REPEAT ->
                            Optional.of(
                                    new Verdict(
                                            paused(
                                                    tried,
                                                    PAUSES.pause(
                                                            history.tries(tried.plan.index())
                                                                    .failures()),
                                                    doubt)));
                    case WAIT ->
                            Optional.of(obstacle(tried, doubt))
                                    .filter(
                                            pause ->
                                                    stopped
                                                            || history.onPurpose
                                                            || tried.plan.isBuiltIn()
                                                            || tried.now - pause.until()
                                                                    < patience(tried.end.end()))
                                    .map(Verdict::new);
                    case STOP ->
                            Optional.of(
                                    new Verdict(obstacle(tried, doubt), Payload.NULL, !stopped));
                    case AWAIT -> awaited(tried).map(Verdict::new);
                    case HOLD ->
                            Optional.of(
                                    new Verdict(
                                            lastFailure(tried)
                                                    .held(
                                                            state == StepState.INQUIRED
                                                                    ? Fact.Hold.VERDICT
                                                                    : Fact.Hold.TRIES,
                                                            tried.now)));
                    case FAIL -> Optional.of(new Verdict(failed(state, tried)));
                };
        return verdict.orElseGet(
                () -> apply(row.to(), endOfPatience(event, tried, stopped), tried, stopped));
    }

    private boolean settlesOnPurpose(Tried tried) {
        return history.onPurpose && tried.from == StepState.SETTLING;
    }

    /** Returns the pause after a failed try; empty if the step has no further one. */
    private Optional<Duration> nextPause(Tried tried) {
        Command step = tried.plan.command();
        int failures = history.tries(tried.plan.index()).failures() + 1;
        return history.onPurpose && step.retry().isEmpty() && !typeOf(tried.end.end()).refusal()
                ? retries.pause(failures, history.since + failures)
                : RetryRules.pause(step, failures, tried.end.end());
    }

    /** Returns the event for a step that may not try or wait as its row says. */
    private Event endOfPatience(Event cause, Tried tried, boolean stopped) {
        if (tried.from == StepState.AWAITED) {
            return Event.UNKNOWN;
        }
        if (!history.onPurpose) {
            return history.isUndoable(tried.plan.index())
                    ? Event.EXHAUSTED
                    : history.awaitsLateValue(tried.plan) ? Event.OVERDUE : Event.ABANDONED;
        }
        if (cause == Event.REFUSAL && nextPause(tried).isEmpty()) {
            return Event.ABANDONED;
        }
        if (stopped && !settlesOnPurpose(tried)) {
            // The stop came during this try, so the settling of the step is still to begin.
            return Event.OBSTACLE;
        }
        return tried.end.end() instanceof CommandEnd.TimedOut ? Event.OVERDUE : Event.EXHAUSTED;
    }

    /** Returns the pause after the last try that has called the function. */
    private Fact.Pause lastFailure(Tried tried) {
        Fact.Pause earlier = history.pause(tried.plan.index());
        return tried.from.callsFunction() || earlier == null || !earlier.doubt()
                ? paused(tried, Duration.ZERO, History.mayHaveEffect(tried.plan))
                : earlier;
    }

    private Optional<Fact.Pause> awaited(Tried tried) {
        Fact.Pause last = lastFailure(tried);
        if (last.hold() != Fact.Hold.ANSWER) {
            return Optional.of(last.held(Fact.Hold.ANSWER, tried.now));
        }
        long patience = Math.min(MAX_LATE_MS, LATE_TIMEOUTS * tried.timeout.toMillis());
        return Optional.of(last)
                .filter(any -> history.onPurpose || tried.now - last.until() < patience);
    }

    private Fact.Outcome failed(StepState state, Tried tried) {
        int call = tried.plan.index();
        Fact.Stop stop = history.stop();
        if (state == StepState.AWAITED) {
            Fact.Pause last = lastFailure(tried);
            return stop != null
                    ? history.stopped(call, stop, tried.now)
                    : Fact.Outcome.failed(call, tried.now, last.error(), last.tries(), true);
        }
        Fact.Tries tries = tries(1, tried);
        FailureType type = typeOf(tried.end.end());
        // A broken exchange may have reached its partner. Only a connection that is refused at the
        // first try has not.
        boolean broken =
                type.is("java.io.IOException")
                        && (tries.failures() > 1 || !type.is("java.net.ConnectException"));
        return Fact.Outcome.failed(
                call,
                tried.now,
                error(tried.end.end()),
                tries,
                type.refusal()
                        ? state.isInDoubt() && !type.isConclusive()
                        : state.isInDoubt() || broken);
    }

    /** Judges a try that a former owner has started, and whose end it has not stored. */
    public Fact.Pause cutShort(int call, long now) {
        boolean crashed = !history.starts.isExcused(call);
        Fact.Tries tries = history.tries(call);
        Fact.Pause pause =
                new Fact.Pause(
                        call,
                        now,
                        false,
                        history.isCommand(call),
                        new CommandOutcome.Error(
                                ErrorCode.PROVIDER_UNREACHABLE.id(),
                                "the workflow's node "
                                        + (crashed ? "was lost" : "has stopped")
                                        + " during the try"),
                        tries.withAttempts(tries.attempts() + 1),
                        history.vanished(call),
                        Fact.Hold.NONE);
        return history.starts
                .provider(call)
                .filter(any -> crashed)
                .map(id -> afterLoss(pause, id, isListed.test(id), now))
                .orElse(pause);
    }

    /**
     * Notes a provider that may have died during a try. The earlier ones that are listed again were
     * only cut off or deposed, and are struck off.
     *
     * @param mayLive whether it is still listed, so that only the next loss can count it
     */
    private Fact.Pause afterLoss(Fact.Pause pause, String provider, boolean mayLive, long now) {
        if (!history.onPurpose) {
            return pause;
        }
        List<String> vanished = new ArrayList<>(pause.vanished());
        vanished.removeIf(isListed.or(provider::equals));
        int crashes = vanished.size() + (mayLive ? 0 : 1);
        vanished.add(provider);
        Fact.Pause noted =
                pause.withVanished(
                        vanished.stream()
                                .skip(Math.max(0, vanished.size() - MAX_CRASHES))
                                .toList());
        return crashes < MAX_CRASHES ? noted : noted.held(Fact.Hold.CRASHES, now);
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
                history.tries(call),
                history.vanished(call),
                Fact.Hold.NONE);
    }

    private long obstacleSince(int call, long now) {
        Fact.Pause earlier = history.pause(call);
        return earlier != null && earlier.obstacle() ? earlier.until() : now;
    }

    /** Judges a call whose arguments cannot be made, which no further try will change. */
    public Fact unresolvable(CommandPlan plan, CommandEnd end, boolean doubt, long now) {
        int call = plan.index();
        if (history.onPurpose) {
            return new Fact.Pause(
                    call,
                    now,
                    false,
                    doubt,
                    error(end),
                    history.tries(call),
                    history.vanished(call),
                    Fact.Hold.ARGUMENTS);
        }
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

    private Tried shortened(Tried tried) {
        return tried.end.end() instanceof CommandEnd.Failed failed
                        && failed.message().length() > maxMessage
                ? tried.endingWith(
                        new CommandEnd.Failed(
                                failed.code(),
                                failed.message().substring(0, maxMessage) + "...",
                                failed.type()))
                : tried;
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
                                        "step '"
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
                        history.onPurpose ? CommandStatus.SUCCEEDED : end.status(),
                        end.error().map(Fact::shortened),
                        Optional.empty(),
                        true,
                        false,
                        tries(0, tried)),
                end.value().orElse(Payload.NULL),
                false);
    }

    private Fact.Pause paused(Tried tried, Duration pause, boolean doubt) {
        int call = tried.plan.index();
        boolean answered = tried.end.end() instanceof CommandEnd.Failed && !tried.end.lost();
        return new Fact.Pause(
                call,
                Waits.after(tried.now, pause),
                false,
                doubt,
                error(tried.end.end()),
                tries(1, tried),
                answered ? List.of() : history.vanished(call),
                Fact.Hold.NONE);
    }

    private Fact.Pause obstacle(Tried tried, boolean doubt) {
        int call = tried.plan.index();
        return new Fact.Pause(
                call,
                obstacleSince(call, tried.now),
                true,
                doubt,
                error(tried.end.end()),
                tries(0, tried),
                history.vanished(call),
                Fact.Hold.NONE);
    }

    private static CommandOutcome.Error error(CommandEnd end) {
        return Fact.shortened(end.error().orElseThrow());
    }

    private Fact.Tries tries(int moreFailures, Tried tried) {
        Fact.Tries earlier = history.tries(tried.plan.index());
        TryEnd end = tried.end;
        List<WorkflowStatus.Try> log = new ArrayList<>(earlier.log());
        // A check that finds an earlier try still running has called nothing.
        boolean onlyChecked =
                end.node().isEmpty()
                        && end.end() instanceof CommandEnd.Failed failed
                        && failed.code() == ErrorCode.PROVIDER_UNREACHABLE;
        if (!onlyChecked && (!tried.plan.isBuiltIn() || end.end().succeeded())) {
            if (log.size() == LOGGED_TRIES) {
                log.remove(1);
            }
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
