package io.mpreg.api.cdi.bean;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.Receiver;
import io.mpreg.wire.rpc.TriggeredCalls;
import jakarta.enterprise.inject.spi.BeanManager;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the calls of receivers until the observers of {@code Startup} have ended, unless
 * {@linkplain StartupThread startup code waits} for them.
 *
 * <p>It also keeps calls away from EJBs that have not started or are stopping. Open Liberty starts
 * an application's CDI container before its EJBs, and stops it after them. It parks an early call
 * while that holds locks which startup code needs, so the call has to wait here instead. WildFly
 * needs no such help.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StartGate implements EjbLifecycle {

    private static final Duration POLL = Duration.ofMillis(10);

    private static final Duration DEADLOCK_POLL = Duration.ofMillis(500);

    /** A function passes sooner, because its caller has a timeout. */
    private static final Duration FUNCTION_PATIENCE = Duration.ofMillis(20);

    private static final Duration PATIENCE = Duration.ofMillis(500);

    /** It ends a wait that no thread state shows, before WildFly gives a deployment up. */
    private static final Duration LONGEST_HOLD = Duration.ofMinutes(4);

    private final EjbUsers users;
    private final RequestScope.Around cleanUp;
    private final NodeTracker node;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final Queue<Runnable> stops = new ConcurrentLinkedQueue<>();

    private volatile boolean hasObservers;
    private volatile boolean overdue;
    private volatile @Nullable StartupThread startup;

    /** Creates a gate whose scopes run each call within a clean-up. */
    public StartGate(EjbUsers users, NodeTracker node, RequestScope.Around cleanUp) {
        this.cleanUp = cleanUp;
        this.node = node;
        this.users = users;
    }

    @Override
    public boolean limits(Class<?> beanClass) {
        return node.host().startsEjbsLate() && users.contains(beanClass);
    }

    @Override
    public CompletionStage<Void> started() {
        return started;
    }

    @Override
    public void beforeStop(Runnable action) {
        stops.add(action);
    }

    /**
     * Returns the scope for the calls of a bean class, which waits at this gate if the class has
     * to.
     */
    public RequestScope scopeFor(Class<?> beanClass, BeanManager manager) {
        return scope(beanClass, manager, () -> {});
    }

    /** Returns the scope for the calls of one receiver, which also waits for startup code. */
    public RequestScope scopeFor(Receiver.Kind kind, Class<?> beanClass, BeanManager manager) {
        Object receiver = new Object();
        return scope(
                beanClass,
                manager,
                kind == Receiver.Kind.FUNCTION
                        ? () -> holdCall(receiver)
                        : () -> awaitStartup(receiver));
    }

    /* A call must not time out here. After half its time it returns to its queue, or passes if it has none. */
    void holdCall(Object function) {
        if (!isStarting()) {
            return;
        }
        RpcContext call = CurrentCall.context();
        Duration half = call.timeLeft().dividedBy(2);
        boolean awaited =
                awaitStartup(
                        function,
                        FUNCTION_PATIENCE,
                        () -> isStarting() && call.timeLeft().compareTo(half) > 0);
        if (!awaited
                && isStarting()
                && TriggeredCalls.message(call.requestId(), call.function()).isPresent()) {
            throw MpregException.of(
                    ErrorCode.PROVIDER_UNREACHABLE, "its startup code has not ended");
        }
    }

    private RequestScope scope(Class<?> beanClass, BeanManager manager, Runnable hold) {
        boolean limited = limits(beanClass);
        return new RequestScope(
                manager,
                call -> {
                    hold.run();
                    if (limited || (hasObservers && started.isCompletedExceptionally())) {
                        started.get();
                    }
                    return cleanUp.call(call);
                });
    }

    /** Notes that the application observes {@code Startup}. No other one is held. */
    public void expectObserver() {
        hasObservers = true;
    }

    /** Notes that the calling thread runs the startup code from now on. */
    public void enterStartup() {
        if (hasObservers && !started.isDone()) {
            startup = new StartupThread();
        }
    }

    /** Returns whether startup code may still be preparing what the receivers need. */
    public boolean isStarting() {
        return startup != null && !overdue && !started.isDone();
    }

    @Override
    public void awaitStartup(Object receiver) {
        awaitStartup(receiver, PATIENCE, this::isStarting);
    }

    /**
     * Waits while a condition holds, and returns whether startup code has ended that wait early.
     */
    private boolean awaitStartup(Object receiver, Duration patience, BooleanSupplier holds) {
        try {
            while (holds.getAsBoolean()) {
                StartupThread current = Objects.requireNonNull(startup);
                if (current.awaitDemand(
                        receiver, patience, () -> holds.getAsBoolean() && startup == current)) {
                    return true;
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Begins the longest time for which receivers are held. */
    public void limitHold(ClientThreads threads) {
        if (isStarting()) {
            started.thenRun(threads.after(LONGEST_HOLD, () -> overdue = true));
        }
    }

    /**
     * Opens after the event {@code Startup} of one module, as soon as the other modules have had
     * theirs.
     */
    public void open() {
        if (node.host().startsEjbsLate()
                && !started.isDone()
                && ServerRuntime.isStarting(node.application().name())) {
            node.executeLater(POLL, this::open);
        } else {
            openNow();
        }
    }

    public void openNow() {
        started.complete(null);
    }

    /** Ends the deadlocks of calls that bypass this gate, until it has opened. */
    public void watchStart(ClientThreads threads) {
        if (node.host().startsEjbsLate() && !started.isDone()) {
            // On the timer's thread, because the application's context may wait for the start too.
            threads.after(
                    DEADLOCK_POLL,
                    () -> {
                        if (new StartDeadlock().resolve()) {
                            watchStart(threads);
                        }
                    });
        }
    }

    /** Fails the calls that still wait, and runs the actions that end the others. */
    public void close() {
        started.completeExceptionally(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the application has stopped before it has started"));
        for (Runnable stop = stops.poll(); stop != null; stop = stops.poll()) {
            stop.run();
        }
    }
}
