package io.mpreg.api;

import java.time.Duration;

/**
 * The sending end of one queue or topic, for values of one type.
 *
 * <pre><code>
 * &#64;Inject &#64;MpregQueue("labels") Sender&lt;Order&gt; labels;
 *
 * labels.orderingKey(order.customer()).send(order);
 * </code></pre>
 *
 * <p><b>Transactions.</b> A send joins the caller's transaction, unless the injection point has
 * {@code @MpregTransactions(IGNORE)}.
 *
 * <p><b>Threads.</b> Immutable: each option returns another sender.
 *
 * @param <T> the type of the values
 * @since 0.4
 */
public interface Sender<T> {

    /**
     * Sends a value at least once, and returns the id of its message.
     *
     * @throws MpregException if the value is null, or the node refuses it
     */
    Ulid send(T value);

    /**
     * Returns a sender whose messages wait in their queues first. The subscribers of a topic get
     * them at once.
     */
    Sender<T> delay(Duration time);

    /** Returns a sender whose messages a queue delivers one at a time, in order. */
    Sender<T> orderingKey(String key);

    /** Returns a sender whose messages expire. */
    Sender<T> timeToLive(Duration time);

    /**
     * Returns a sender that adds a header: text, a number or a boolean, which keeps its type for
     * selectors.
     */
    Sender<T> header(String name, Object value);
}
