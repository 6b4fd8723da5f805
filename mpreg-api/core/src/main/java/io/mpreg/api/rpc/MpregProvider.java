package io.mpreg.api.rpc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Offers the methods of a bean's {@link MpregService} interfaces as functions, under the names that
 * their proxies call. {@link MpregFunction} on a method of either adds its settings.
 *
 * <pre><code>
 * &#64;MpregProvider &#64;ApplicationScoped
 * public class Vans implements VanApi { ... }
 * </code></pre>
 *
 * @since 0.4
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MpregProvider {

    /** The version of the methods without {@code @MpregFunction}. */
    String version() default "1";
}
