package io.mpreg.api.rpc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a function has no effect outside the application's database, or none at all. A
 * workflow that stops can then settle an unanswered step of that function by itself. Without this
 * annotation, such a step needs a compensation or an operator's verdict.
 *
 * <pre><code>
 * &#64;MpregFunction("claims.pay")
 * &#64;MpregTouches(MpregTouches.Scope.DATABASE)
 * public void pay(Claim claim) { ... }
 * </code></pre>
 *
 * <p>It belongs on the method of the bean, also with {@link MpregProvider}.
 *
 * @since 0.5
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregTouches {

    /** The reach of the function's effects. */
    Scope value();

    /** The reach of a function's effects. */
    enum Scope {
        /**
         * All effects commit with the transaction that MPREG begins, as rows and joined sends do.
         * It needs {@code mpreg.client.outbox}.
         */
        DATABASE,
        /** The function only reads or computes. */
        NOTHING
    }
}
