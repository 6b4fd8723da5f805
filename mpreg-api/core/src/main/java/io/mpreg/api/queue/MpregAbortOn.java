package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the exceptions of a consumer, scheduled method or persistent subscriber that are not
 * retried: the message is a dead letter at once. A parameter that fails Bean Validation always is.
 * For a function they are refusals, which also end a step of a workflow.
 *
 * <pre><code>
 * &#64;MpregConsumer(queue = "labels")
 * &#64;MpregAbortOn(UnknownAddressException.class)
 * public void print(&#64;Valid Order order) { ... }
 * </code></pre>
 *
 * @since 0.4
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregAbortOn {

    /** The exceptions, with their subclasses. They also count as the cause of another. */
    Class<? extends Throwable>[] value();
}
