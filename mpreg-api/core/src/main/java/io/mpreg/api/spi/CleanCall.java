package io.mpreg.api.spi;

import org.jspecify.annotations.Nullable;

/**
 * The state of a thread before it calls a receiver. One thread makes many calls in a row, so what a
 * call leaves behind would fail the next.
 *
 * <p><b>Threads.</b> Confined to the calling thread.
 *
 * @since 0.5
 */
public final class CleanCall {

    private final boolean interrupted = Thread.interrupted();
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private CleanCall() {}

    /** Clears the thread's interrupt. {@link #end} must follow. */
    public static CleanCall begin() {
        return new CleanCall();
    }

    /** Gives the thread the interrupt and the class loader that it had before. */
    public void end() {
        Thread thread = Thread.currentThread();
        if (interrupted) {
            thread.interrupt();
        } else {
            Thread.interrupted();
        }
        if (thread.getContextClassLoader() != loader) {
            thread.setContextClassLoader(loader);
        }
    }
}
