package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Value;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.FunctionOwner;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Measurement;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one command, in a single call or a graph. It selects a provider, invokes it,
 * fails over where that is safe, and ends exactly once.
 *
 * <pre>
 * state    event                                  next     effect or outcome
 * WAITING  start, a provider fits                 RUNNING  first attempt
 * WAITING  start, no provider fits                ENDED    failed (MPREG-1001)
 * WAITING  a dependency or a reference fails      ENDED    skipped, failed or timed out
 * RUNNING  progress                               RUNNING  progress event
 * RUNNING  attempt returned, or result is cached  ENDED    succeeded
 * RUNNING  attempt raised                         ENDED    failed
 * RUNNING  arguments unreadable, another provider RUNNING  next attempt
 * RUNNING  attempt refused or lost, fail-over     RUNNING  next attempt
 * RUNNING  attempt refused or lost, no fail-over  ENDED    failed (MPREG-1429, MPREG-1006)
 * either   timeout, cancellation, abort           ENDED    the attempt is cancelled
 * ENDED    any                                    ENDED    none
 * </pre>
 *
 * <p>A command that is tried again gets a new run for each try.
 *
 * <p><b>Threads.</b> In a graph, every event except progress runs on the request's serial executor.
 * A single call has no such executor: its attempts follow each other, and they race with the
 * timeout and cancellation. The thread that sets {@code ENDED} decides the outcome.
 */
final class CommandRun implements Attempt.Listener {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final AtomicReferenceFieldUpdater<CommandRun, State> STATE =
            AtomicReferenceFieldUpdater.newUpdater(CommandRun.class, State.class, "state");

    private enum State {
        WAITING,
        RUNNING,
        ENDED
    }

    private final OpenRequest owner;
    private final RequestServices services;
    private final CommandPlan plan;
    private final @Nullable SerialExecutor<Runnable> serial;
    private final List<Provider> tried = new ArrayList<>(1);

    private volatile State state = State.WAITING;
    private volatile @Nullable Attempt attempt;
    private volatile Timers.@Nullable Timer timer;
    private volatile ReportedProgress progress = ReportedProgress.NONE;

    private boolean started;
    private boolean cached;
    private boolean lost;
    private @Nullable String vanished;

    /**
     * Whether a step has waited at a provider, so that the deadline of its invocation is outdated.
     */
    private boolean hasWaited;

    private int earlierAttempts;
    private Optional<StepTry> terms = Optional.empty();

    /**
     * The providers that do not use up the attempts: those that could not read the arguments, and
     * those that have refused stored work, or else several idle ones would starve a busy one.
     */
    private int passedOver;

    private int sampleWeight;
    private long startedAt;
    private long endedAt;
    private @Nullable Provider provider;
    private @Nullable FunctionMeter meter;
    private ResultCache.@Nullable Place reservation;
    private @Nullable CommandEnd outcome;
    private Optional<ExceptionText> thrown = Optional.empty();

    /** The failure of the last provider that was full or lost. */
    private @Nullable CommandEnd trouble;

    /**
     * Creates a waiting command.
     *
     * @param serial the serial executor of its graph; null for a single call
     */
    CommandRun(OpenRequest owner, CommandPlan plan, @Nullable SerialExecutor<Runnable> serial) {
        this.owner = owner;
        this.services = owner.services;
        this.plan = plan;
        this.serial = serial;
    }

    /** Makes the outcome count the attempts of earlier tries. */
    CommandRun after(int attempts) {
        earlierAttempts = attempts;
        return this;
    }

    /** Makes it a try of a workflow's step. */
    CommandRun on(StepTry given) {
        terms = Optional.of(given);
        return this;
    }

    /* A later try of a step may get the value of its row, which other arguments may have made. */
    private boolean acceptsCached() {
        return owner.request.cacheable()
                && (terms.isEmpty() || (earlierAttempts == 0 && !terms.get().isInquiry()));
    }

    /** Starts the timeout and makes the first attempt. */
    void start(CallArguments arguments, long now) {
        RequestIdentity identity = owner.identity;
        long deadline = scheduleTimeout(now);
        sampleWeight =
                owner.request.summary()
                        ? 1
                        : services.meters().sample(plan.requirements().function(), now);
        tryNextProvider(
                new Invocation(
                        identity.requestId(),
                        plan.name(),
                        plan.requirements().function(),
                        identity.correlationId(),
                        identity.principal(),
                        owner.caller.caller().roles(),
                        identity.chosen(),
                        acceptsCached(),
                        arguments.args(),
                        arguments.kwargs(),
                        owner.request.priority(),
                        deadline,
                        owner.headers,
                        sampleWeight > 0,
                        owner.isSubmitted(),
                        owner.isQueued(),
                        terms),
                null);
        if (isEnded()) {
            // A cancellation may have come before the timer existed.
            release();
        }
    }

    private void tryNextProvider(Invocation invocation, @Nullable CommandEnd lastFailure) {
        Optional<Provider> next =
                attempts() - passedOver < services.settings().maxAttempts()
                        ? services.selector()
                                .choose(
                                        plan.requirements(),
                                        invocation.priority(),
                                        tried,
                                        this::mayCall)
                        : Optional.empty();
        if (next.isPresent()) {
            invoke(next.get(), invocation);
        } else if (lastFailure != null) {
            end(lastFailure);
        } else {
            end(withoutProvider(invocation.priority()));
        }
    }

    /* A publisher needs no right to call the functions of its topic. */
    private boolean mayCall(Provider candidate) {
        return (CallRights.mayCall(
                                owner.caller.permissions(),
                                plan.requirements().function(),
                                candidate.privateTo())
                        || owner.isTriggered())
                && mayPlan(candidate);
    }

    private boolean mayPlan(Provider candidate) {
        return !plan.plans()
                || CallRights.mayPlan(
                        owner.caller.permissions(),
                        plan.requirements().function(),
                        new FunctionOwner(
                                candidate.ownerName(), "", !candidate.reach().cluster().isEmpty()));
    }

    private CommandEnd withoutProvider(Priority priority) {
        Optional<Provider> closed =
                services.selector()
                        .choose(plan.requirements(), priority, tried, other -> !mayCall(other));
        if (closed.isEmpty()) {
            return new CommandEnd.Failed(
                    ErrorCode.UNKNOWN_FUNCTION,
                    services.selector().noProviderMessage(plan.requirements(), priority));
        }
        MpregException denial =
                !mayPlan(closed.get())
                        ? CallRights.denyPlanning(
                                owner.caller.permissions(), plan.requirements().function())
                        : CallRights.denyPrivate(
                                owner.caller.permissions(),
                                plan.requirements().function(),
                                closed.get().privateTo());
        return new CommandEnd.Failed(ErrorCode.FORBIDDEN, String.valueOf(denial.getMessage()));
    }

    private void invoke(Provider next, Invocation invocation) {
        tried.add(next);
        provider = next;
        attempt = null;
        if (attempts() == 1 && !enterRunning()) {
            return;
        }
        owner.attemptStarted(this, next);
        owner.events.commandStarted(this);
        if (invocation.acceptsCached() && endFromCache(next, invocation)) {
            return;
        }
        Attempt fresh = new Attempt(invocation, this);
        attempt = fresh;
        if (!isEnded()) {
            next.invoke(fresh);
        }
    }

    /** Moves from WAITING to RUNNING; returns false if the command has ended meanwhile. */
    private boolean enterRunning() {
        startedAt = services.clock().nanos();
        meter = services.meters().started(plan.requirements().function());
        if (!STATE.compareAndSet(this, State.WAITING, State.RUNNING)) {
            meter.undoStart();
            return false;
        }
        started = true;
        return true;
    }

    @Override
    public void attemptEnded(Invocation invocation, AttemptEnd end) {
        if (serial != null) {
            serial.offerHere(() -> endOrFailOver(invocation, end));
            return;
        }
        try {
            endOrFailOver(invocation, end);
        } catch (RuntimeException e) {
            owner.abort(e);
        }
    }

    private void endOrFailOver(Invocation invocation, AttemptEnd end) {
        if (isEnded()) {
            return;
        }
        Provider last = Objects.requireNonNull(provider);
        thrown = end.exception();
        if (reservation != null && end instanceof AttemptEnd.Returned returned) {
            reservation.keep(returned.value());
        }
        if (end instanceof AttemptEnd.Denied denied) {
            var unused =
                    owner.caller
                            .permissions()
                            .deny(Action.CALL, invocation.function(), denied.message());
        }
        if (end instanceof AttemptEnd.Lost loss) {
            lost |= loss.started();
            vanished = loss.crashed() ? last.id() : vanished;
            last.health().failed();
        } else {
            last.health().answered();
        }
        if (end.allowsFailOver(last.descriptor().spec().idempotent())) {
            // The next provider may offer another version, which has another cache key.
            releaseReservation();
            if (end instanceof AttemptEnd.Raised) {
                passedOver++;
            } else {
                boolean stored = owner.isSubmitted() || owner.isQueued();
                passedOver += stored && end instanceof AttemptEnd.Refused ? 1 : 0;
                trouble = end.outcome();
            }
            if (hasWaited) {
                last.health().failed();
                Timers.cancel(timer);
            }
            // A provider that was lost may have run the function, which the caller has to learn.
            tryNextProvider(
                    hasWaited
                            ? invocation.until(scheduleTimeout(services.clock().nanos()))
                            : invocation,
                    trouble == null ? end.outcome() : trouble);
        } else {
            end(end.outcome());
        }
    }

    /** Ends the command with an outcome and notifies its request, unless it has ended already. */
    void end(CommandEnd end) {
        State before = STATE.getAndSet(this, State.ENDED);
        if (before == State.ENDED) {
            return;
        }
        started = before == State.RUNNING;
        endedAt = services.clock().nanos();
        outcome = end;
        release();
        if (started) {
            count(Objects.requireNonNull(meter), end);
        }
        boolean last = owner.isLastTry(this, end);
        if (last) {
            announce(end);
        }
        if (started && !cached) {
            TopicName topic =
                    services.meters()
                            .topics(Objects.requireNonNull(meter), plan.requirements().function())
                            .wanted(end.succeeded());
            if (topic != null) {
                owner.events.functionEnded(topic, this, end);
            }
        }
        if (last) {
            owner.commandEnded(this, end);
        } else {
            owner.tryEnded(this, end);
        }
    }

    /** Returns the exception of its last attempt, if it is a queued try. */
    Optional<ExceptionText> thrown() {
        return thrown;
    }

    /** Returns whether its last provider wants a failed message to be tried again. */
    boolean isRetried() {
        return provider != null && provider.retries();
    }

    /** Reports the end of the command to the monitor and to its topics. */
    void announce(CommandEnd end) {
        if (owner.request.progress()) {
            services.recent().ended(progress(endedAt), owner.caller.caller().owner());
        }
        owner.events.commandEnded(this, end);
    }

    /** Gives a command that does not run the outcome from storage, without any effect. */
    void restore(CommandEnd end) {
        state = State.ENDED;
        outcome = end;
    }

    private void count(FunctionMeter counts, CommandEnd end) {
        long ran = endedAt - startedAt;
        long waited = startedAt - owner.submittedAt();
        counts.ended(end, ran, waited);
        if (end.succeeded() && !cached) {
            counts.succeeded(ran);
        }
        if (serial != null) {
            counts.costs().resolved(plan);
        }
        Measurement taken = measurement();
        if (taken != null) {
            counts.costs().add(taken, sampleWeight, waited, ran);
        }
        services.host().router().measured(TrafficClass.RPC, ran / NANOS_PER_MILLI);
    }

    /** Ends the command without an outcome, after an internal error of its request. */
    void abort() {
        if (STATE.getAndSet(this, State.ENDED) == State.RUNNING) {
            Objects.requireNonNull(meter).aborted();
        }
        release();
    }

    private void release() {
        Timers.cancel(timer);
        Attempt current = attempt;
        if (current != null) {
            current.cancel();
        }
        releaseReservation();
    }

    // ---- timeouts

    /**
     * Schedules the earlier of the command's and the request's timeout, and returns that deadline.
     * A graph has its own timer for the request's timeout.
     */
    private long scheduleTimeout(long now) {
        long requestDeadline = owner.deadline(now);
        Duration own = owner.timeOf(plan.command());
        if (own.toNanos() < requestDeadline - now) {
            timer = services.timeouts().schedule(own, () -> owner.post(() -> timedOut(own)));
            return now + own.toNanos();
        }
        if (serial == null) {
            timer =
                    services.timeouts()
                            .schedule(owner.timeout, () -> owner.post(this::requestTimedOut));
        }
        return requestDeadline;
    }

    @Override
    public void renewed() {
        owner.post(
                () -> {
                    if (isRunning() && owner.isSubmitted()) {
                        Timers.cancel(timer);
                        startedAt = services.clock().nanos();
                        scheduleTimeout(startedAt);
                        hasWaited = true;
                    }
                });
    }

    private void timedOut(Duration own) {
        if (state == State.RUNNING) {
            Objects.requireNonNull(provider).health().failed();
        }
        end(new CommandEnd.TimedOut("command '" + plan.name() + "' did not end within " + own));
    }

    void requestTimedOut() {
        end(
                new CommandEnd.TimedOut(
                        "the request's timeout of "
                                + owner.timeout
                                + " expired "
                                + (isRunning()
                                        ? "while the command ran"
                                        : "before the command could start")));
    }

    // ---- cached results

    /**
     * Ends the command with a cached result, or else reserves the cache entry and returns false.
     */
    private boolean endFromCache(Provider next, Invocation invocation) {
        Optional<Cacheability> rules = next.descriptor().spec().cacheable();
        if (rules.isEmpty()) {
            return false;
        }
        ResultCache cache = services.resultCache();
        ResultCache.Key key = next.descriptor().cacheKey(invocation);
        Optional<Payload> cached = cache.find(key);
        if (cached.isEmpty()) {
            reservation = cache.reserve(key, rules.get()).orElse(null);
            return false;
        }
        this.cached = true;
        end(new CommandEnd.Succeeded(cached.get()));
        return true;
    }

    private void releaseReservation() {
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }

    // ---- progress

    /** Runs on the function's thread, so that its steps are published in order. */
    @Override
    public void progressed(double percent, String step) {
        progress = new ReportedProgress(percent, step, services.clock().nanos());
        owner.events.commandProgressed(this, percent, step);
    }

    /** Repeats the latest progress if the running function has reported none since a given time. */
    void heartbeat(long silentSince) {
        ReportedProgress latest = progress;
        if (isRunning() && latest.isOlderThan(silentSince)) {
            owner.events.publishProgress(this, latest.percent(), latest.step());
        }
    }

    /** Counts an event about this command. */
    void published() {
        if (meter != null) {
            meter.costs().published();
        }
    }

    /** Returns the expected running time, from the function's earlier calls. */
    OptionalDouble estimatedMs() {
        FunctionMeter known = meter;
        return known == null ? OptionalDouble.empty() : known.estimatedMs();
    }

    /** Returns the expected remaining time of a running function. */
    OptionalDouble estimatedLeftMs(long now) {
        return isRunning()
                ? progress.leftMs(startedAt, now, estimatedMs())
                : OptionalDouble.empty();
    }

    // ---- queries

    @Nullable Measurement measurement() {
        Attempt last = attempt;
        return last == null ? null : last.measurement();
    }

    CommandPlan plan() {
        return plan;
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    boolean isEnded() {
        return state == State.ENDED;
    }

    /** Returns whether the command has ever been in the state RUNNING. */
    boolean started() {
        return started;
    }

    int attempts() {
        return tried.size();
    }

    /** Returns whether a provider was lost while it may have run the function. */
    boolean wasLost() {
        return lost;
    }

    Optional<String> vanished() {
        return Optional.ofNullable(vanished);
    }

    long startedAt() {
        return startedAt;
    }

    long endedAt() {
        return endedAt;
    }

    @Nullable CommandEnd outcome() {
        return outcome;
    }

    /** Returns the node of the latest attempt; empty if there was no attempt. */
    String node() {
        Provider latest = provider;
        Attempt last = attempt;
        String chosen = last == null ? null : last.node();
        if (chosen != null) {
            return chosen;
        }
        return latest == null ? "" : latest.node();
    }

    /** Returns a snapshot for display. Any thread may call this, so parts may be stale. */
    CommandProgress progress(long now) {
        ReportedProgress latest = progress;
        CommandEnd ended = outcome;
        return new CommandProgress(
                owner.identity.requestId(),
                plan.name(),
                plan.requirements().function(),
                node(),
                Optional.ofNullable(ended).map(CommandEnd::status),
                latest.percent(),
                latest.step(),
                started ? ((ended == null ? now : endedAt) - startedAt) / NANOS_PER_MILLI : 0,
                estimatedLeftMs(now));
    }

    /** Returns the outcome in the caller's form. */
    CommandOutcome report() {
        CommandEnd ended = Objects.requireNonNull(outcome);
        long start = started ? startedAt : endedAt;
        return new CommandOutcome(
                ended.status(),
                ended.value().map(payload -> new Value(payload, owner.caller.codec())),
                ended.error(),
                ended.skippedBecause(),
                plan.level(),
                node(),
                earlierAttempts + attempts(),
                started ? (endedAt - startedAt) / NANOS_PER_MILLI : 0,
                (start - owner.acceptedAt) / NANOS_PER_MILLI,
                owner.request.summary()
                        ? Optional.ofNullable(measurement()).flatMap(Measurement::usage)
                        : Optional.empty());
    }
}
