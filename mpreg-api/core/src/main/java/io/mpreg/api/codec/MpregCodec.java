package io.mpreg.api.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Qualifies the bean that defines how an application's payloads are converted: a {@code
 * JsonbConfig} or a {@link ValueCodec}. Beans without this qualifier have no effect on MPREG.
 *
 * <pre>{@code
 * @Produces @MpregCodec
 * JsonbConfig payloads() {
 *     return new JsonbConfig().withAdapters(new MoneyAdapter());
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> The bean is created once, during deployment. A codec must be thread-safe.
 *
 * <p><b>Failure.</b> The deployment fails if the bean has another type or cannot be created, or if
 * there are several and no alternative takes precedence.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.PARAMETER})
public @interface MpregCodec {}
