package io.mpreg.api.cdi.bean;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.client.ClientThreads;
import jakarta.enterprise.inject.spi.BeanManager;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Keeps calls away from EJBs that have not started or are stopping. Open Liberty starts an
 * application's CDI container before its EJBs, and stops it after them. It parks an early call
 * while that holds locks which startup code needs, so the call has to wait here instead. WildFly
 * needs no gate.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EjbGate implements EjbLifecycle {

    private static final Duration POLL = Duration.ofMillis(10);

    private static final Duration DEADLOCK_POLL = Duration.ofMillis(500);

    private final EjbUsers users;
    private final NodeTracker node;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final Queue<Runnable> stops = new ConcurrentLinkedQueue<>();

    public EjbGate(EjbUsers users, NodeTracker node) {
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
        return limits(beanClass) ? new RequestScope(manager, started) : new RequestScope(manager);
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
                        "the application has stopped before its EJBs have started"));
        for (Runnable stop = stops.poll(); stop != null; stop = stops.poll()) {
            stop.run();
        }
    }
}
