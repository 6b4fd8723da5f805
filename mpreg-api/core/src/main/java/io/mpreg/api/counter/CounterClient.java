package io.mpreg.api.counter;

import io.mpreg.api.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The counters of a cluster. A counter begins at 0, only rises, and is on stable storage before its
 * new value is returned. Its name has 1 to 200 letters, digits and any of {@code . _ - : / @ % +
 * =}.
 *
 * <pre>{@code
 * long number = mpreg.counters().increment("invoices.2027");
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe. Counters take no part in a transaction.
 *
 * <p><b>Failure.</b> Counters need a majority of the cluster. Without one, a request waits for
 * {@code mpreg.queue.owner-wait} and then fails with {@link ErrorCode#UNAVAILABLE}. An addition
 * that has failed with the detail {@code uncertain}, or has timed out, may have counted.
 *
 * @since 0.3
 */
public interface CounterClient {

    /** Adds 1, and returns the new value. */
    default long increment(String counter) {
        return add(counter, 1);
    }

    /**
     * Adds a positive number, and returns the new value. The caller alone has the {@code by} values
     * up to that one.
     */
    long add(String counter, long by);

    /** Works like {@link #add}, and does not block. */
    CompletionStage<Long> addAsync(String counter, long by);

    /** Returns the present value; 0 for a counter that does not exist. */
    long get(String counter);

    /** Returns the counters that the caller may see, sorted by name. */
    List<CounterInfo> list();

    /**
     * Removes a counter, so that it begins at 0 again.
     *
     * @return false if it does not exist
     */
    boolean remove(String counter);
}
