package io.mpreg.api.stream;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the queue of an {@link io.mpreg.api.queue.MpregConsumer} method as a stream, and where
 * the method's group begins.
 *
 * <pre>{@code
 * @MpregConsumer(queue = "orders", group = "audit")
 * @MpregStream(retainTime = "7d", from = "FIRST")
 * public void audit(Order order) { ... }
 * }</pre>
 *
 * <p>With a retention, the stream is created if it is missing. An existing queue gets that
 * retention, and so becomes a stream for good. Without one, the application only reads a stream
 * that somebody else defines: the consumer waits until the stream exists, and does not start on a
 * queue that is no stream.
 *
 * <p><b>Failure.</b> An invalid member keeps the application from starting. So do two methods that
 * give one stream different retentions or one group different beginnings, and a {@code maxDepth}
 * for the same queue.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregStream {

    /** The time for which messages are kept, such as {@code 7d}; empty to leave it as it is. */
    String retainTime() default "";

    /**
     * The size above which the oldest messages go, such as {@code 10GiB}; empty to leave it as it
     * is.
     */
    String retainBytes() default "";

    /**
     * The {@linkplain StreamPosition position} at which the group begins if it is new: {@code
     * FIRST}, {@code NEXT}, an offset such as {@code 1200}, or a time such as {@code
     * 2026-01-31T08:30Z}; empty for {@code NEXT}. After a restart the group goes on where it was.
     */
    String from() default "";
}
