package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a CDI bean a queue consumer. Returning acknowledges the message. If the method
 * returns a stage or a future, or is {@code @Asynchronous}, the end of that work counts instead.
 *
 * <p>The method has one parameter: the type to convert payloads to, or a {@link Delivery} of that
 * type. A settlement by the method itself takes precedence.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "invoices", concurrency = 4)
 * public void print(Order order) { ... }
 * }</pre>
 *
 * <p>Methods with the same queue, group and selector that take cases of one sealed type are one
 * consumer, which gives each message to the method of its case.
 *
 * <p><b>Threads.</b> Up to {@link #concurrency} calls run at a time, each with a request context
 * and the message's {@linkplain io.mpreg.api.Correlation correlation id}.
 *
 * <p><b>Transactions.</b> With {@link io.mpreg.api.jta.TransactionMode#JOIN}, the method runs in a
 * transaction that MPREG begins, and the acknowledgement follows the commit. A crash between the
 * two causes a redelivery, which the inbox skips if {@code mpreg.client.outbox} is set.
 *
 * <p><b>Failure.</b> An exception rejects the message for redelivery; that costs no attempt if its
 * cause is a refusal before the method's body, an outage that the edition waits out, or the stop of
 * the application. An invalid annotation keeps the application from starting.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregConsumer {

    /**
     * The queue, which is created if it does not exist. The settings given here are applied to an
     * existing queue too.
     */
    String queue();

    /** The consumer group; empty for the default group. Each group gets every message. */
    String group() default "";

    /** The maximum number of unsettled deliveries, and so of concurrent calls. */
    int concurrency() default 1;

    /**
     * The number of redeliveries before a message becomes a dead letter; -1 to leave it as it is.
     *
     * @since 0.2
     */
    int maxRetries() default -1;

    /**
     * The queue's acknowledgement timeout, such as {@code 2m}; empty to leave it as it is.
     *
     * @since 0.2
     */
    String ackTimeout() default "";

    /**
     * The pause before the first redelivery, such as {@code 5s}; empty to leave it as it is.
     *
     * @since 0.2
     */
    String backoff() default "";

    /**
     * The queue's deduplication mode, as in {@code dedupe = Dedupe.ID}; none to leave it as it is.
     *
     * @since 0.2
     */
    Dedupe[] dedupe() default {};

    /**
     * The time for which deduplication keys are remembered; empty to leave it as it is.
     *
     * @since 0.2
     */
    String dedupeWindow() default "";

    /**
     * The queue's capacity in messages; -1 to leave it as it is.
     *
     * @since 0.2
     */
    int maxDepth() default -1;

    /**
     * The longest time for which a running call keeps its delivery from timing out, such as {@code
     * 2h}; empty for {@code mpreg.client.max-run-time}. After it a warning is logged, and the
     * queue's timeout applies. The call is not interrupted. It is also the timeout of the
     * transaction that MPREG begins for the call.
     *
     * @since 0.2
     */
    String maxRunTime() default "";
}
