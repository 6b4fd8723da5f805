package io.mpreg.engine.rpc.provider;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.concurrent.Gatherer;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.rpc.spi.ProviderOptions;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.rpc.StepHandler;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The provider of a function that is registered on this node.
 *
 * <p><b>Threads.</b> Thread-safe. The function runs on the executor of the client that registered
 * it.
 */
final class LocalProvider implements Provider {

    static final AttemptEnd UNREGISTERED =
            new AttemptEnd.Lost("the provider was unregistered", false);

    private static final long MIN_RENEWAL_NANOS = 5_000_000;

    private final String id;
    private final FunctionDescriptor descriptor;
    private final NodeInfo node;
    private final RpcHost host;
    final ClientContext owner;
    final FunctionHandler handler;
    final Clock clock;
    final Monitor monitor;
    private final Bulkhead<FunctionRun> bulkhead;
    private final IdempotencyWindow window;
    final FunctionFailureLog failures;
    private final ProviderHealth health;
    final Gatherer<FunctionRun.Successors> successors;
    final RunningSteps steps;
    final Timers timers;
    private final boolean retries;
    private final String privateTo;
    private final Predicate<Attempt> diversion;
    private volatile boolean closed;

    LocalProvider(
            FunctionDescriptor descriptor,
            ClientContext owner,
            FunctionHandler handler,
            RpcHost host,
            Gatherer<FunctionRun.Successors> successors,
            RunningSteps steps,
            ProviderOptions options,
            Predicate<Attempt> diversion) {
        this.retries = options.longRetries();
        this.privateTo = options.isPrivate() ? CallRights.applicationOf(owner.permissions()) : "";
        this.diversion = diversion;
        this.steps = steps;
        this.timers = host.platform().timers();
        this.id = "fn-" + host.ulids().next();
        this.descriptor = descriptor;
        this.owner = owner;
        this.handler = handler;
        this.node = host.node();
        this.host = host;
        this.monitor = host.monitor();
        this.clock = host.platform().clock();
        RpcSettings settings = host.settings();
        int own = descriptor.spec().concurrency();
        this.bulkhead =
                new Bulkhead<>(own == 0 ? settings.concurrency() : own, settings.maxWaiting());
        this.window =
                new IdempotencyWindow(
                        clock, settings.keyWindow(), settings.keyTime(), host.idempotencyMemory());
        this.health = new ProviderHealth(clock);
        this.successors = successors;
        this.failures = new FunctionFailureLog(descriptor.name(), clock);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public FunctionDescriptor descriptor() {
        return descriptor;
    }

    @Override
    public String node() {
        return node.node();
    }

    @Override
    public String cluster() {
        return node.cluster();
    }

    @Override
    public int outstanding() {
        return bulkhead.outstanding();
    }

    @Override
    public ProviderHealth health() {
        return health;
    }

    @Override
    public boolean isClient() {
        return owner.caller().origin() == Caller.Origin.REMOTE;
    }

    @Override
    public boolean retries() {
        return retries;
    }

    @Override
    public String privateTo() {
        return privateTo;
    }

    @Override
    public void invoke(Attempt attempt) {
        boolean inquiry = attempt.invocation().isInquiry();
        if (inquiry && !(handler instanceof StepHandler)) {
            attempt.end(
                    AttemptEnd.unknown(
                            "the provider of '" + descriptor.name() + "' keeps no rows of steps"));
            return;
        }
        if (inquiry || !attempt.invocation().repeatable()) {
            enter(new FunctionRun(this, attempt, attempt::end));
            return;
        }
        if (diversion.test(attempt)) {
            return;
        }
        IdempotencyWindow.Claim claim = window.claim(attempt.invocation());
        if (!claim.first()) {
            claim.end().thenAccept(attempt::end);
            return;
        }
        Runnable over = attempt.invocation().step() ? steps.begin(attempt.invocation()) : () -> {};
        enter(
                new FunctionRun(
                        this,
                        attempt,
                        end -> {
                            if (attempt.isCancelled() && end instanceof AttemptEnd.Returned late) {
                                returnedLate(attempt.invocation(), late.value());
                            }
                            over.run();
                            window.ended(claim, end);
                            attempt.end(end);
                        }));
    }

    /** Calls the handler, with the terms of a step if it takes them. */
    @Nullable Object call(FunctionContext context, Invocation invocation) throws Exception {
        return invocation.terms().isPresent() && handler instanceof StepHandler ofSteps
                ? ofSteps.step(
                        context, invocation.terms().get().forProvider(owner.gate().maxPayload()))
                : handler.invoke(context);
    }

    void returnedLate(Invocation invocation, Payload value) {
        steps.late().keep(invocation, value, host);
    }

    private void enter(FunctionRun run) {
        switch (bulkhead.enter(run, run.attempt().invocation().priority())) {
            case RUN -> submit(run);
            case WAIT -> {
                run.attempt().onCancel(() -> withdraw(run));
                if (run.attempt().invocation().step()) {
                    keepWaiting(run, bulkhead.departures(), clock.nanos());
                }
                if (closed) {
                    evictAll();
                }
            }
            case REFUSED ->
                    run.notStarted(
                            new AttemptEnd.Refused(
                                    "function '"
                                            + descriptor.name()
                                            + "' is at its capacity: "
                                            + bulkhead.concurrency()
                                            + " invocations run and "
                                            + bulkhead.maxWaiting()
                                            + " wait"));
        }
    }

    /** Submits a run that holds a bulkhead slot to the owner's executor. */
    void submit(FunctionRun run) {
        FunctionRun next = run;
        while (next != null) {
            FunctionRun.Successors gathering = successors.current();
            if (gathering != null && gathering.take(owner.callbacks(), next)) {
                return;
            }
            try {
                owner.callbacks().execute(next);
                return;
            } catch (RejectedExecutionException e) {
                next.notStarted(
                        new AttemptEnd.Lost(
                                "the provider takes no more work: it is stopping", false));
                next = bulkhead.leave();
            }
        }
    }

    /**
     * Keeps a waiting step from its timeout for as long as calls end here. Otherwise it goes back,
     * to another provider or to its operator.
     *
     * @param movedAt the time at which that number of departures was first seen
     */
    private void keepWaiting(FunctionRun run, long departures, long movedAt) {
        long timeout = run.timeout();
        run.waitWith(
                timers.schedule(
                        Duration.ofNanos(Math.max(MIN_RENEWAL_NANOS, timeout / 3)),
                        () -> {
                            long now = clock.nanos();
                            boolean moved = bulkhead.departures() != departures;
                            if (!moved && now - movedAt > 2 * timeout && bulkhead.withdraw(run)) {
                                run.notStarted(
                                        new AttemptEnd.Refused(
                                                "all "
                                                        + bulkhead.concurrency()
                                                        + " running calls of function '"
                                                        + descriptor.name()
                                                        + "' are overdue"));
                            } else if (run.renewIfWaiting()) {
                                keepWaiting(run, bulkhead.departures(), moved ? now : movedAt);
                            }
                        }));
    }

    private void withdraw(FunctionRun run) {
        if (bulkhead.withdraw(run)) {
            run.notStarted(new AttemptEnd.Lost("the call was cancelled before it ran", false));
        }
    }

    /** Frees a bulkhead slot and starts the next waiting run. */
    void releaseSlot() {
        FunctionRun next = bulkhead.leave();
        if (next != null) {
            submit(next);
        }
    }

    @Override
    public void sweep() {
        window.sweep();
    }

    @Override
    public void close() {
        closed = true;
        evictAll();
        window.close();
    }

    private void evictAll() {
        for (FunctionRun run = bulkhead.evict(); run != null; run = bulkhead.evict()) {
            run.notStarted(UNREGISTERED);
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public String ownerName() {
        return owner.caller().owner();
    }
}
