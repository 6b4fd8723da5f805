package io.mpreg.api.queue;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The limits of the deliveries from the queue of an {@link MpregConsumer} method. They hold over
 * all consumers, groups and nodes together, and are applied to an existing queue too.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "sms", concurrency = 4)
 * @MpregThrottle(ratePerSecond = 20, maxInFlight = 5)
 * public void send(Text text) { ... }
 * }</pre>
 *
 * <p>The queue keeps a limit when the annotation goes; zero removes it.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregThrottle {

    /**
     * The most deliveries per second, such as 20 or 0.5; 0 for no limit, -1 to leave it as it is.
     */
    double ratePerSecond() default -1;

    /** The most unsettled deliveries; 0 for no limit, -1 to leave it as it is. */
    int maxInFlight() default -1;
}
