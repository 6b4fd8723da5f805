package io.mpreg.api.rpc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects a proxy of an interface whose methods call functions. A method calls {@code
 * prefix.method}, or the function named by its {@link MpregFunction}. The annotation goes on the
 * injection point and optionally on the interface, which then supplies the defaults.
 *
 * <pre>{@code
 * @MpregService("prices")
 * public interface PriceApi {
 *     double total(List<Line> lines);                          // calls prices.total and waits
 *     CompletionStage<Double> rebate(String customer);         // calls prices.rebate
 * }
 *
 * @Inject @MpregService PriceApi prices;
 * }</pre>
 *
 * <p><b>Threads.</b> The proxy is thread-safe.
 *
 * <p><b>Failure.</b> A method fails like {@link RpcClient#call}. An invalid annotation keeps the
 * application from starting.
 *
 * @see MpregServices
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface MpregService {

    /**
     * The prefix of the function names, without the dot. The default is the interface's name with a
     * lower-case first letter.
     */
    String value() default "";

    /** The version constraint, such as {@code >=1.2,<2}; empty for any version. */
    String version() default "";

    /**
     * The timeout of a call, such as {@code 500ms} or {@code 30s}; empty for the node's default.
     */
    String timeout() default "";

    /** The resources that providers must have. */
    String[] resources() default {};

    /**
     * Whether arguments are passed by the names of the parameters instead of their positions. The
     * interface must then be compiled with {@code -parameters}.
     */
    boolean byName() default false;
}
