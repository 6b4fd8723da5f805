package io.mpreg.api.cache;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Invalidates entries after a bean method returns normally. For a {@link
 * java.util.concurrent.CompletionStage}, its completion counts.
 *
 * <pre>{@code
 * @MpregInvalidate(region = "prices", pattern = "{order.customer.id}.#")
 * public void changed(Order order) { ... }
 * }</pre>
 *
 * <p>Expressions work as in {@link MpregCached}. If only the region is given, the key consists of
 * all parameters. A key or pattern reaches the results of all methods and application versions.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregInvalidate {

    /** The region. */
    String region();

    /** The keys to invalidate. */
    String[] key() default {};

    /** The key patterns to invalidate. */
    String[] pattern() default {};

    /** The tags to invalidate. */
    String[] tag() default {};

    /** Whether to drop all entries of the region. */
    boolean all() default false;
}
