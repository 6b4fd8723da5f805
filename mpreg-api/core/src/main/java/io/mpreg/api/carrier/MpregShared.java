package io.mpreg.api.carrier;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a method, or each method of a class, is the same for all values of the {@linkplain
 * MpregCarrier#required required} carriers, such as for all tenants.
 *
 * <ul>
 *   <li>A receiver runs without those values too. It still gets the ones that are there.
 *   <li>So do the listeners and functions that a shared class registers.
 *   <li>A batch mixes messages with different values, and gets none.
 *   <li>The key of a cached or invalidating method need not contain them.
 * </ul>
 *
 * @since 0.6
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface MpregShared {}
