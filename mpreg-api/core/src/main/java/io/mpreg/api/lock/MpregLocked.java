package io.mpreg.api.lock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method under a lock of the cluster. The lock is released when the method, the stage that
 * it returns and its transaction have all ended. A transaction whose lock was lost rolls back.
 *
 * <pre><code>
 * &#64;MpregLocked("parcel.{id}")
 * public void count(String id) { ... }
 * </code></pre>
 *
 * <p>A nested call, or another in the same transaction, has the lock already.
 *
 * @since 0.4
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregLocked {

    /** The name of the lock, with parameters in braces as in a cache key. */
    String value();

    /** The time after which a waiting call fails with {@code TIMED_OUT}; 0 for no wait. */
    String waitFor() default "30s";

    /** The time for which the lock outlasts a crashed holder; empty for 10 s. */
    String ttl() default "";
}
