package io.mpreg.api.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects the {@link io.mpreg.api.Sender} of a topic. It publishes with {@code AT_LEAST_ONCE}, so
 * bound queues get its messages.
 *
 * <pre><code>
 * &#64;Inject &#64;MpregTopic("orders.{region}.placed") Sender&lt;Order&gt; placed;
 * </code></pre>
 *
 * @since 0.4
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface MpregTopic {

    /**
     * The topic. A name in braces is a property of the value, escaped to one segment as in a cache
     * key.
     */
    String value();
}
