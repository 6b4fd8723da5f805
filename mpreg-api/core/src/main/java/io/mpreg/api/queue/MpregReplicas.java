package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The number of nodes that store the queue of an {@link MpregConsumer} method, if the method
 * creates it. An existing queue keeps its number, with a warning if it differs.
 *
 * @since 0.2
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregReplicas {
    /** The number of nodes: 1, 3, 5 or 7. */
    int value();
}
