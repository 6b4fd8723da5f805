package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The mark of an {@link MpregConsumer} method that takes a list of messages: a {@code List} of
 * payloads, or of their {@link Delivery deliveries}. It gets those that are waiting, in the order
 * of the queue, and never waits for more. The list has at most one message of an ordering key.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "invoices")
 * @MpregBatch(100)
 * public void bill(List<Order> orders) { ... }
 * }</pre>
 *
 * <p><b>Transactions.</b> The call has a consumer's transaction, so its messages share one commit.
 *
 * <p><b>Failure.</b> If the call fails, the method is called again with each message alone. Only
 * those calls cost an attempt.
 *
 * @since 0.5
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregBatch {

    /** The most messages of one call, from 1 to 1024. */
    int value() default 100;
}
