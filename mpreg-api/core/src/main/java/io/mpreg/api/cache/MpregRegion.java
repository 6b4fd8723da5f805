package io.mpreg.api.cache;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a cache region with its settings, on a bean or one of its methods.
 *
 * <pre>{@code
 * @MpregRegion(name = "prices", maxEntries = 50_000, ttl = "1h", refreshAfter = "50m")
 * @MpregRegion(name = "sessions", mode = RegionSpec.Mode.REPLICATED, maxIdle = "30m")
 * public class Shop { ... }
 * }</pre>
 *
 * <p>The region has these settings before the application first uses it, and again after a restart
 * of the node; see {@link CacheClient#declare}. A region that exists with other settings keeps
 * them, and a warning names them. Members that are not set take the node's defaults.
 *
 * <p><b>Failure.</b> An invalid value, or two annotations of an application that give one setting
 * of a region different values, keep the application from starting.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Repeatable(MpregRegion.List.class)
public @interface MpregRegion {

    /** The region's name. */
    String name();

    /** The coordination with other nodes; at most one. */
    RegionSpec.Mode[] mode() default {};

    /** The eviction policy; at most one. */
    RegionSpec.Policy[] policy() default {};

    /** The capacity in entries; -1 for the node's default. */
    long maxEntries() default -1;

    /** The capacity in bytes of values, such as {@code 64MiB}. */
    String maxBytes() default "";

    /** The lifetime of an entry after its write, such as {@code 10m}; 0 for no limit. */
    String ttl() default "";

    /** The lifetime of an entry after its last read; 0 for no limit. */
    String maxIdle() default "";

    /** The age at which an entry is loaded again in the background; 0 for never. */
    String refreshAfter() default "";

    /** The rule for concurrent writes on several nodes; at most one. */
    RegionSpec.Conflict[] conflict() default {};

    /** The rule for atomic operations on a node without a majority; at most one. */
    RegionSpec.WithoutMajority[] withoutMajority() default {};

    /** The container of several declarations. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    @interface List {
        /** The declarations. */
        MpregRegion[] value();
    }
}
