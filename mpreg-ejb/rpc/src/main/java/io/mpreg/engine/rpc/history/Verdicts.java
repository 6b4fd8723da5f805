package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.graph.RetryRules;
import io.mpreg.engine.rpc.run.TryEnd;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The rules that turn the end of a try into facts. Not thread-safe.
 *
 * <pre>
 * the try ends with     a command                          a compensation
 * a value               succeeds                           succeeds
 * a failure             pauses by its rule, or fails       pauses
 * an obstacle           pauses for durable-time, or fails  pauses
 * its time-out          as a failure, and is in doubt      pauses
 * </pre>
 *
 * <p>A command with a compensation never fails while it is in doubt. It stops its request instead,
 * and is asked until it answers.
 */
public final class Verdicts {
    private static final Backoff PAUSES = new Backoff(1_000, 300_000);

    /** The number of failures from which a compensation needs an operator. */
    public static final int STUCK_FAILURES = 5;

    /** The room in a record for the fact beside its value. */
    private static final int FACT_BYTES = 4 << 10;

    /**
     * The room for a character of a message, which JSON may escape, and for the rest of a result.
     */
    private static final int CHARACTER_BYTES = 12;

    private static final int MIN_MESSAGE = 200;

    private static final Set<ErrorCode> OBSTACLES =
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
    private final long maxValueBytes;

    /** The longest message of a failure with which those of all calls fit into the result. */
    private final int maxMessage;

    public Verdicts(History history, long lifetimeMs, long maxRecordBytes) {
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
     * Judges a try that was not cancelled.
     *
     * @param doubt whether an earlier try may have had its effect
     * @param stopped whether the request starts no further command
     */
    public Verdict of(CommandPlan plan, TryEnd whole, boolean doubt, boolean stopped, long now) {
        TryEnd tried = shortened(whole);
        CommandEnd end = tried.end();
        int call = plan.index();
        if (end instanceof CommandEnd.Succeeded success
                && success.payload().size() <= maxValueBytes) {
            return new Verdict(returned(call, end, tried, now), success.payload(), false);
        }
        if (end.succeeded()
                || (end instanceof CommandEnd.Failed failed
                        && failed.type().equals(FailureType.UNSENDABLE_VALUE))) {
            return new Verdict(returned(call, withoutValue(plan, end), tried, now));
        }
        boolean silent = end instanceof CommandEnd.TimedOut;
        // A time-out costs no attempt if a lost provider has used up a part of the time.
        boolean obstacle =
                end instanceof CommandEnd.Failed failed
                        ? OBSTACLES.contains(failed.code())
                                || failed.type().isRefusedCall()
                                || (failed.type().isUnreadable() && history.isCommand(call))
                        : tried.lost();
        boolean inDoubt = silent || (obstacle && (doubt || tried.lost()));
        if (obstacle || (silent && stopped && history.isCommand(call))) {
            Fact.Pause pause = obstacle(call, tried, inDoubt, now);
            boolean goesOn = stopped || now - pause.until() < lifetimeMs;
            return goesOn ? new Verdict(pause) : failed(plan, tried, inDoubt, now);
        }
        int failures = history.tries(call).failures() + 1;
        Optional<Duration> pause =
                history.isCommand(call)
                        ? RetryRules.pause(plan.command(), failures, end).filter(any -> !stopped)
                        : Optional.of(PAUSES.pause(failures - 1L));
        return pause.isPresent()
                ? new Verdict(
                        new Fact.Pause(
                                call,
                                Waits.after(now, pause.get()),
                                false,
                                inDoubt,
                                error(end),
                                tries(failures, tried)))
                : failed(plan, tried, inDoubt, now);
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

    private Fact.Outcome returned(int call, CommandEnd end, TryEnd tried, long now) {
        return new Fact.Outcome(
                call,
                now,
                end.status(),
                end.error().map(Fact::shortened),
                Optional.empty(),
                true,
                false,
                tries(history.tries(call).failures(), tried));
    }

    private Fact.Pause obstacle(int call, TryEnd tried, boolean doubt, long now) {
        return new Fact.Pause(
                call,
                obstacleSince(call, now),
                true,
                doubt,
                error(tried.end()),
                tries(history.tries(call).failures(), tried));
    }

    private Verdict failed(CommandPlan plan, TryEnd tried, boolean doubt, long now) {
        int call = plan.index();
        if (doubt && plan.command().compensation().isPresent()) {
            return new Verdict(obstacle(call, tried, true, now), Payload.NULL, true);
        }
        return new Verdict(
                Fact.Outcome.of(
                        call, now, tried.end(), tries(history.tries(call).failures() + 1, tried)));
    }

    private static CommandOutcome.Error error(CommandEnd end) {
        return Fact.shortened(end.error().orElseThrow());
    }

    private static Fact.Tries tries(int failures, TryEnd tried) {
        return new Fact.Tries(
                failures,
                tried.attempts(),
                tried.node(),
                tried.durationMs(),
                tried.hops(),
                tried.usage());
    }
}
