package io.mpreg.api.cache;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Caches the results of a bean method. A hit does not run the method. If several calls miss at
 * once, one runs the method and all get its result. Exceptions are not cached. For a {@link
 * java.util.concurrent.CompletionStage} or an {@code Optional}, the contained value is cached.
 *
 * <pre>{@code
 * @MpregCached(region = "prices", key = "{order.customer.id}.{article}", ttl = "10m", tags = "list")
 * public Price price(Order order, String article) { ... }
 * }</pre>
 *
 * <p>In a key, <code>{name}</code> stands for a parameter and <code>{0}</code> for the first
 * parameter. <code>{name.field.other}</code> follows record components, getters, map keys or list
 * positions. <code>{carried.tenant}</code> is the value of that {@link
 * io.mpreg.api.carrier.Carrier}. All other text is literal. Each value becomes one segment, escaped
 * by {@link CacheKey}, so that {@link CacheClient#invalidatePattern} can match it.
 *
 * <p>A method gets no result of another method, bean class or application, even under the same key.
 * The first result is stored under the key, and the others beside it. Invalidating the key, or a
 * pattern that matches it, drops all of them. A value that a client puts under the key counts as
 * the result of every method with that key.
 *
 * <p>A result is a miss if it cannot be decoded, or if it was cached before the declared result
 * type changed: after a field was added, removed, renamed or retyped, at any depth.
 *
 * <p>The annotation applies to calls from other beans, not to calls within the bean. If no node is
 * reachable, the method runs uncached.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregCached {

    /** The region name. Several methods may share a region. */
    String region();

    /** The key; empty for all parameters in their order, joined by dots. */
    String key() default "";

    /** The time to live, such as {@code 10m}; 0 for no limit, empty for the region's setting. */
    String ttl() default "";

    /** The tags that can invalidate a result; they may contain expressions. */
    String[] tags() default {};

    /**
     * The keys that a result depends on, in the same region or as {@code region:key}; they may
     * contain expressions.
     */
    String[] dependsOn() default {};

    /** Whether null results are cached. */
    boolean cacheNull() default true;
}
