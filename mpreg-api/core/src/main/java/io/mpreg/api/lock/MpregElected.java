package io.mpreg.api.lock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a CDI bean that is no EJB compete for a leadership, and marks the method that is called
 * when one begins. At most one instance of the application leads at a time. The bean also needs a
 * method with {@link MpregDeposed}.
 *
 * <pre>
 * &#64;MpregElected("importer")
 * public void begin(FencedLock lock) { feed.open(lock.fence()); }
 *
 * &#64;MpregDeposed("importer")
 * public void end() { feed.close(); }
 * </pre>
 *
 * <p>The method returns nothing, and has no parameter or the {@link FencedLock}. The leadership
 * goes on when it returns. Closing the lock gives the leadership up; the bean competes again after
 * a pause.
 *
 * <p><b>Threads.</b> The method has a request context. It may also do the leader's work for as long
 * as {@link FencedLock#isHeld}. It is never interrupted, and its bean begins no further leadership
 * until it has returned.
 *
 * <p><b>Transactions.</b> MPREG begins none.
 *
 * <p><b>Failure.</b> An exception is logged, and gives the leadership up. An invalid annotation
 * keeps the application from starting.
 *
 * @since 0.3
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregElected {

    /** The name of the lock that the leader holds. */
    String value();

    /**
     * The {@linkplain LockSpec#ttl() time to live} of the lock, such as {@code 30s}; empty for 10
     * s. After the lock is lost, the method with {@link MpregDeposed} has a tenth of this time
     * before another node can lead.
     */
    String ttl() default "";
}
