package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects the {@link io.mpreg.api.Sender} of a queue. A consumer of that queue in the same
 * application must be able to read its type.
 *
 * <pre><code>
 * &#64;Inject &#64;MpregQueue("${labels.queue:labels}") Sender&lt;Order&gt; labels;
 * </code></pre>
 *
 * @since 0.4
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface MpregQueue {

    /** The name of the queue. */
    String value();
}
