package io.mpreg.api.jta;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The transaction mode of one injected client, injected cache region or consumer method. It
 * overrides {@code mpreg.client.transactions}.
 *
 * <pre>{@code
 * @Inject @MpregTransactions(TransactionMode.IGNORE) MpregClient audit;
 * }</pre>
 *
 * <p>On a consumer method, a step, a function by topic or a shared subscriber it decides whether
 * MPREG begins a transaction around the method.
 *
 * @since 0.2
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface MpregTransactions {

    /** The mode. */
    TransactionMode value();
}
