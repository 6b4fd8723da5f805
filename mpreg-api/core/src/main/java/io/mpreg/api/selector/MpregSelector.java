package io.mpreg.api.selector;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A condition that a message must meet to reach a method with {@code MpregSubscribe} or {@code
 * MpregConsumer}. In a queue, the other messages wait for other consumers.
 *
 * <pre>
 * &#64;MpregConsumer(queue = "orders")
 * &#64;MpregSelector("region = 'eu' AND amount &gt; 100")
 * public void review(Order order) { ... }
 * </pre>
 *
 * <p><b>Failure.</b> Only a node parses the condition. A wrong one fails the deployment if the
 * server's node runs already and shares its API classes with the application. Otherwise the
 * application logs an error with {@code MPREG-1422}, and the method gets no messages.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregSelector {

    /** The condition, in the selector language of Jakarta Messaging. */
    String value();
}
