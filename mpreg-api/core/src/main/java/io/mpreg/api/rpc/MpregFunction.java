package io.mpreg.api.rpc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Registers a method of a CDI bean as a function.
 *
 * <p>Arguments are bound by position first, the rest by name. An {@code Optional} parameter may be
 * omitted, a sole {@code Map} parameter gets all named arguments, and an {@link RpcContext}
 * parameter gets the invocation. The method may return a {@link
 * java.util.concurrent.CompletionStage} to supply the value later.
 *
 * <pre>{@code
 * @ApplicationScoped
 * public class Prices {
 *     @MpregFunction("prices.total")
 *     public double total(List<Line> lines) { ... }
 * }
 * }</pre>
 *
 * <p>On a method of an {@link MpregService} interface, {@link #value} names the function to call.
 * The other members describe a provider and do not affect the call.
 *
 * <p><b>Threads.</b> Up to {@link #concurrency} calls run at a time, each with a request context
 * and the request's {@linkplain io.mpreg.api.Correlation correlation id}.
 *
 * <p><b>Transactions.</b> The caller's transaction is not propagated.
 *
 * <p><b>Failure.</b> An exception fails the command, and the caller gets its message. An invalid
 * annotation keeps the application from starting.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregFunction {

    /** The function's name. */
    String value();

    /** The function's version. */
    String version() default "1";

    /** The resources of this provider. */
    String[] resources() default {};

    /** Whether running the function twice is harmless, so that it may be retried. */
    boolean idempotent() default false;

    /** The maximum number of concurrent invocations; 0 for the node's default. */
    int concurrency() default 0;

    /** A description for lists of functions. */
    String description() default "";

    /** Keywords for finding the function. */
    String[] tags() default {};

    /**
     * The time for which a result may be reused for the same arguments, such as {@code 10m}; empty
     * for no caching. See {@link Cacheability}.
     */
    String cacheFor() default "";

    /** The tags that invalidate cached results. Requires {@link #cacheFor}. */
    String[] cacheTags() default {};

    /**
     * Patterns of topics that call the function, such as {@code orders.*.placed}: each message is
     * one call, with the payload as its only argument. See {@link FunctionSpec#topics}.
     */
    String[] topics() default {};

    /**
     * The topic for the results of topic-triggered calls; empty for none. Requires {@link #topics}.
     */
    String publishTo() default "";
}
