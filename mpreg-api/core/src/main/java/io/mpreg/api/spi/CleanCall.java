package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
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

    /** The application's code, with the type of its checked exception. */
    public interface Body<T, E extends Exception> {
        /** Runs the code. */
        @Nullable T call() throws E;
    }

    /** Such code without a result. */
    public interface Action<E extends Exception> {
        /** Runs the code. */
        void run() throws E;
    }

    /**
     * Makes a whole call. A transaction that it leaves open is rolled back and fails the call,
     * because the next calls on this thread would join it.
     */
    public static <T, E extends Exception> @Nullable T call(
            ThreadTransaction transaction, Body<T, E> body) throws E {
        boolean nested = transaction.inTransaction();
        CleanCall clean = begin();
        try {
            T result = body.call();
            if (!nested && transaction.inTransaction()) {
                throw MpregException.of(
                        ErrorCode.CONFLICT,
                        "the method has left its transaction open, so that is rolled back; commit it before the method returns");
            }
            return result;
        } catch (Throwable e) {
            if (!nested) {
                rollBack(transaction, e);
            }
            throw e;
        } finally {
            clean.end();
        }
    }

    /** Works like {@link #call} with the server's transactions. */
    public static <E extends Exception> void run(Action<E> action) throws E {
        call(
                ThreadTransaction.ofServer(),
                () -> {
                    action.run();
                    return true;
                });
    }

    private static void rollBack(ThreadTransaction transaction, Throwable failure) {
        // A driver may give up on an interrupted thread.
        Thread.interrupted();
        try {
            if (transaction.inTransaction()) {
                transaction.rollBack();
            }
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
    }

    /** Clears the thread's interrupt. {@link #end} must follow. */
    public static CleanCall begin() {
        return new CleanCall();
    }

    /** Gives the thread the interrupt and the class loader that it had before. */
    @SuppressWarnings("ReferenceEquality") // the same instance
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
