package io.mpreg.api.lock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that is called when a leadership of its bean ends: by a loss, by a failure of
 * the method with {@link MpregElected}, or because the application stops. It returns nothing, has
 * no parameter, and should stop the leader's work at once.
 *
 * <p><b>Threads.</b> It is called before another instance can begin, and so does not wait for a
 * beginning that still runs. In that case it is called once more when the beginning has returned,
 * to stop whatever that has started meanwhile.
 *
 * <p><b>Failure.</b> An exception is logged; the leadership ends regardless.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregDeposed {

    /** The name of the lock, as in {@link MpregElected}. */
    String value();
}
