package io.mpreg.api.spi;

import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The time in which an application's EJBs can be called, for an adapter that calls its beans. It is
 * a CDI bean.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
public interface EjbLifecycle {

    /** Returns whether the calls of a bean class must keep within that time. */
    boolean limits(Class<?> beanClass);

    /**
     * Returns a stage that completes at the beginning of that time, and fails if the application
     * stops first.
     */
    CompletionStage<Void> started();

    /**
     * Creates the hold of one receiver.
     *
     * @since 0.5
     */
    default StartupHold hold(Set<String> addresses) {
        return StartupHold.NONE;
    }

    /** Adds an action that ends calls. The EJBs stop when it has returned. */
    void beforeStop(Runnable action);
}
