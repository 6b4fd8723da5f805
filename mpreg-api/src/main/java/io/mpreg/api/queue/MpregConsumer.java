package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a CDI bean a queue consumer. Returning acknowledges the message. If the method
 * returns a {@link java.util.concurrent.CompletionStage}, the outcome of the stage counts instead.
 *
 * <p>The method has one parameter: the type to convert payloads to, or a {@link Delivery} of that
 * type. A settlement by the method itself takes precedence.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "invoices", concurrency = 4)
 * public void print(Order order) { ... }
 * }</pre>
 *
 * <p><b>Threads.</b> Up to {@link #concurrency} calls run at a time, each with a request context
 * and the message's {@linkplain io.mpreg.api.Correlation correlation id}.
 *
 * <p><b>Transactions.</b> With {@link io.mpreg.api.jta.TransactionMode#JOIN}, the method runs in a
 * transaction that MPREG begins, and the acknowledgement follows the commit. A crash between the
 * two causes a redelivery, which the inbox skips if {@code mpreg.client.outbox} is set.
 *
 * <p><b>Failure.</b> An exception rejects the message for redelivery. An invalid annotation keeps
 * the application from starting.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregConsumer {

    /** The queue, which is created with default settings if it does not exist. */
    String queue();

    /** The consumer group; empty for the default group. Each group gets every message. */
    String group() default "";

    /** The maximum number of unsettled deliveries, and so of concurrent calls. */
    int concurrency() default 1;
}
