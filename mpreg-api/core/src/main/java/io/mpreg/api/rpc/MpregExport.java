package io.mpreg.api.rpc;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The mark of a function that other applications and users may call. In edition 0.5, a secured node
 * lets only the provider's own application call a function without it, unless a rule allows more.
 * On a class, it exports all functions of that bean.
 *
 * <pre><code>
 * &#64;MpregFunction("prices.total")
 * &#64;MpregExport
 * public BigDecimal total(List&lt;Line&gt; lines) { ... }
 * </code></pre>
 *
 * <p>It belongs on the bean, also with {@link MpregProvider}. Callers still need the right to call.
 *
 * @since 0.5
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface MpregExport {}
