package io.mpreg.api.cdi.node;

import io.mpreg.client.ClientThreads;
import io.mpreg.concurrent.TaskProperties;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedExecutors;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.concurrent.Executor;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * The server's threads, in the context of one application.
 *
 * <p>A managed executor gives a task the context of its submitter, which is often the node. The
 * application's context is therefore captured once, on an application thread.
 *
 * @param executor the managed executor
 * @param context runs a task on the calling thread, in the application's context
 * @param clock the client's own timer, clock and connection threads. A server may stop its timers
 *     before the application, whose requests would then never time out
 */
record ManagedThreads(Executor executor, Executor context, ClientThreads clock)
        implements ClientThreads {

    /**
     * Captures the executor and context of the calling thread's component.
     *
     * @throws NamingException if the thread runs no component, or the server has no managed
     *     executor
     */
    @SuppressWarnings("BanJNDI") // constant java: names only
    static ManagedThreads capture() throws NamingException {
        ManagedExecutorService executor =
                InitialContext.doLookup("java:comp/DefaultManagedExecutorService");
        ContextService contexts = InitialContext.doLookup("java:comp/DefaultContextService");
        return new ManagedThreads(
                executor, unwrapping(contexts.currentContextExecutor()), ClientThreads.own());
    }

    /**
     * Returns an executor that throws a task's own failure. WildFly's runs the task through a
     * proxy, which wraps the failure in two exceptions without a message.
     */
    static Executor unwrapping(Executor contextual) {
        return task -> {
            try {
                contextual.execute(task);
            } catch (UndeclaredThrowableException e) {
                if (e.getCause() instanceof InvocationTargetException wrapper) {
                    if (wrapper.getCause() instanceof RuntimeException own) {
                        throw own;
                    }
                    if (wrapper.getCause() instanceof Error own) {
                        throw own;
                    }
                }
                throw e;
            }
        };
    }

    @Override
    public Executor callbacks() {
        return this::submit;
    }

    /*
     * The submitting thread must not enter the application's context. That would suspend its
     * transaction, and on Open Liberty wait until a starting web module is initialised. The module
     * may itself be waiting for a reply that only this thread can deliver.
     */
    private void submit(Runnable task) {
        Runnable inContext = () -> context.execute(task);
        executor.execute(
                ManagedExecutors.managedTask(inContext, TaskProperties.OUTLIVES_SUBMITTER, null));
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
        return clock.after(delay, action);
    }

    @Override
    public boolean dedicate(Runnable work) {
        return clock.dedicate(work);
    }

    @Override
    public long millis() {
        return clock.millis();
    }

    /** Closes the client's own threads. The executor belongs to the server. */
    @Override
    public void close() {
        clock.close();
    }
}
