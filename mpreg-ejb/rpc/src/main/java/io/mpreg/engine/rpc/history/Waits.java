package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.PayloadTrees;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.rpc.WorkflowOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules of a request's waits for events and times, applied to its history. A wait for an event
 * begins with the submission, and the time of one for a signal when its step is reached. Not
 * thread-safe.
 */
public final class Waits {

    /** The time of something that is not due yet. */
    public static final long NEVER = Long.MAX_VALUE;

    private final History history;
    private final RpcRequest request;

    public Waits(History history, RpcRequest request) {
        this.history = history;
        this.request = request;
    }

    public static long after(long time, Duration pause) {
        return time + RpcSettings.bounded(pause).toMillis();
    }

    private EventPlan plan(int event) {
        return history.graph.events().get(event);
    }

    /** Returns whether so many messages of this size complete an event. */
    public static boolean isFull(EventPlan event, int count, long bytes) {
        return event.isBatch() ? event.isFullBatch(count, bytes) : count > 0;
    }

    public long bytes(int event) {
        return history.arrivals(event).stream().mapToLong(one -> one.value().size()).sum();
    }

    /** Returns the time at which a wait has ended, before its delay. */
    long closedAt(int event) {
        List<History.Arrived> arrived = history.arrivals(event);
        if (isFull(plan(event), arrived.size(), bytes(event))) {
            return arrived.get(arrived.size() - 1).fact().at();
        }
        Fact.WaitEnd end = history.waitEnd(event);
        return end == null ? NEVER : end.at();
    }

    /** Returns whether a wait has not ended, and a command still needs it. */
    public boolean isOpen(int event) {
        return history.stop() == null && closedAt(event) == NEVER && history.isAwaited(event);
    }

    /** Returns the time at which an open wait ends by itself. */
    public long expiry(int event) {
        if ((plan(event).isSignal() || isCompatible()) && !isCollecting(event)) {
            CommandPlan command = history.plan(plan(event).command());
            return (plan(event).spec().timeout().isPresent() || !plan(event).isSignal())
                            && isReached(command)
                    ? after(reachedAt(command), timeout(event))
                    : NEVER;
        }
        return isCollecting(event)
                ? after(history.arrivals(event).get(0).fact().at(), plan(event).spec().batchTime())
                : after(history.since, timeout(event));
    }

    /* 0.2.0 began a request anew when a provider was away, so that time counted against nothing. */
    private boolean isCompatible() {
        return isCompatible(request);
    }

    private static boolean isCompatible(RpcRequest request) {
        return !WorkflowOptions.has(request, EditionOption.STEP_TIMEOUTS);
    }

    /**
     * Returns the patterns to collect for an event. In 0.2.0, a leading wildcard also matched the
     * node's events.
     */
    public static Stream<TopicPattern> patterns(EventPlan event, RpcRequest request) {
        return Stream.concat(
                Stream.of(event.pattern()),
                isCompatible(request) ? event.pattern().controlPart().stream() : Stream.empty());
    }

    /**
     * Returns the part of the request's timeout that a command has left, where that limits all its
     * commands together.
     */
    public Optional<Duration> timeLeft(CommandPlan command) {
        if (!isCompatible() || !history.isCommand(command.index())) {
            return Optional.empty();
        }
        Map<Integer, Long> used = new HashMap<>();
        history.ended().stream()
                .sorted(Comparator.comparingInt(CommandPlan::level))
                .forEach(
                        done ->
                                used.put(
                                        done.index(),
                                        usedBefore(done, used)
                                                + (long)
                                                        Objects.requireNonNull(
                                                                        history.outcome(
                                                                                done.index()))
                                                                .tries()
                                                                .durationMs()));
        return request.timeout()
                .map(
                        whole ->
                                Duration.ofMillis(
                                        Math.max(
                                                1,
                                                RpcSettings.bounded(whole).toMillis()
                                                        - usedBefore(command, used))));
    }

    private static long usedBefore(CommandPlan command, Map<Integer, Long> used) {
        return command.dependencies().stream()
                .mapToLong(other -> used.getOrDefault(other, 0L))
                .max()
                .orElse(0);
    }

    private Duration timeout(int event) {
        Duration own = plan(event).timeout();
        return request.timeout()
                .filter(bound -> bound.compareTo(own) < 0 && !plan(event).isSignal())
                .orElse(own);
    }

    /** Returns whether a batch has its first message, so that its end is no time-out. */
    public boolean isCollecting(int event) {
        return !plan(event).spec().batchTime().isZero() && !history.arrivals(event).isEmpty();
    }

    private boolean hasMessages(int event) {
        return isCollecting(event)
                || isFull(plan(event), history.arrivals(event).size(), bytes(event));
    }

    /** Returns the end of a command for which an event will never have a value. */
    public Optional<CommandEnd> failure(CommandPlan command) {
        for (int event : command.events()) {
            Fact.WaitEnd end = history.waitEnd(event);
            if (end != null && end.error().isPresent()) {
                if (history.onPurpose) {
                    // The step waits for an operator when its arguments are made.
                    continue;
                }
                return Optional.of(
                        new CommandEnd.Failed(
                                ErrorCode.UNRESOLVABLE_REFERENCE, end.error().get().message()));
            }
            if (end != null && !hasMessages(event) && plan(event).fallback().isEmpty()) {
                return Optional.of(plan(event).missed(timeout(event)));
            }
        }
        return Optional.empty();
    }

    /** Returns the value of an event whose wait has ended without a failure. */
    public Payload value(int event) {
        if (!hasMessages(event)) {
            return plan(event).fallback().orElseThrow();
        }
        List<History.Arrived> arrived = history.arrivals(event);
        return plan(event).isBatch()
                ? PayloadTrees.payload(
                        arrived.stream()
                                .map(one -> Payloads.toFrame(history.read(one.value())))
                                .toList())
                : history.read(arrived.get(0).value());
    }

    /** Returns whether all commands have succeeded that a command follows. */
    public boolean isReached(CommandPlan command) {
        for (int other : command.dependencies()) {
            Fact.Outcome outcome = history.outcome(other);
            if (outcome == null || !outcome.succeeded()) {
                return false;
            }
        }
        return true;
    }

    private long reachedAt(CommandPlan command) {
        long ready = history.since;
        for (int other : command.dependencies()) {
            ready = Math.max(ready, Objects.requireNonNull(history.outcome(other)).at());
        }
        return ready;
    }

    /** Returns the earliest time of a command's first try; {@link #NEVER} while it is unknown. */
    public long startAt(CommandPlan command) {
        return isReached(command) ? startAt(command, reachedAt(command)) : NEVER;
    }

    /** Returns the same for a command whose dependencies succeed at a given time. */
    public long startAt(CommandPlan command, long reached) {
        long ready = reached;
        for (int event : command.events()) {
            long closed = closedAt(event);
            if (closed == NEVER) {
                return NEVER;
            }
            ready =
                    Math.max(
                            ready,
                            hasMessages(event)
                                    ? after(closed, plan(event).spec().delay())
                                    : closed);
        }
        return Math.max(
                after(ready, command.command().delay()),
                command.command().notBefore().map(Waits::millis).orElse(0L));
    }

    /** Returns whether a command waits for a time at all; otherwise no clock can hold it back. */
    public boolean isTimed(CommandPlan command) {
        return !command.command().delay().isZero()
                || command.command().notBefore().isPresent()
                || command.events().stream()
                        .anyMatch(event -> !plan(event).spec().delay().isZero());
    }

    /** Returns the request's deadline; {@link #NEVER} if it has none. */
    public long deadline() {
        return request.deadline()
                .filter(any -> history.awaitedParent().isEmpty())
                .map(Waits::millis)
                .orElse(NEVER);
    }

    /**
     * Returns whether a step that is reached has taken a signal, or has had to wait for some time.
     */
    public boolean hasWaited(CommandPlan step, long millis) {
        Fact.Outcome outcome = history.outcome(step.index());
        if (outcome != null && outcome.isOmitted()) {
            return false;
        }
        long start = outcome != null && step.isBuiltIn() ? outcome.at() : startAt(step);
        return start - reachedAt(step) >= millis
                || step.events().stream().anyMatch(this::hasMessages);
    }

    /**
     * Returns a time before which only an event or an operator gives the request anything to do. It
     * is 0 for a request that has met a failure.
     */
    public long quietUntil() {
        if (history.stop() != null
                || history.firstFailure() != null
                || history.openCommands() == 0) {
            return 0;
        }
        long until = deadline();
        for (CommandPlan command : history.graph.commands()) {
            if (history.outcome(command.index()) == null) {
                long start = startAt(command);
                if (history.pause(command.index()) != null
                        || failure(command).isPresent()
                        || (isReached(command) && history.omittedBy(command).isPresent())
                        || (start != NEVER && !isTimed(command))) {
                    return 0;
                }
                until = Math.min(until, start);
            }
        }
        for (int event = 0; event < history.graph.events().size(); event++) {
            until = isOpen(event) ? Math.min(until, expiry(event)) : until;
        }
        return until;
    }

    /** Converts any instant, even one beyond the range of milliseconds. */
    private static long millis(Instant time) {
        if (time.isBefore(Instant.EPOCH)) {
            return 0;
        }
        return time.isBefore(Instant.ofEpochMilli(NEVER - 1)) ? time.toEpochMilli() : NEVER - 1;
    }
}
