package io.mpreg.api.carrier;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a bean the {@link Carrier} of one value. An application has at most 8.
 *
 * @since 0.6
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MpregCarrier {

    /** The name of the value: up to 32 lower-case letters, digits and hyphens, a letter first. */
    String value();

    /**
     * Whether work without the value is refused: a send fails, and a message becomes a dead letter
     * before its receiver runs. The value then also keeps batches, cached results and workflows of
     * one id apart. {@link MpregShared} exempts a method.
     */
    boolean required() default false;
}
