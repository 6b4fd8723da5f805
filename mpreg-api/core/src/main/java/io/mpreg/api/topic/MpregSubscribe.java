package io.mpreg.api.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a CDI bean a subscriber. Payloads are converted to the type of its only
 * parameter; a parameter of type {@link io.mpreg.api.Message} gets the whole message.
 *
 * <pre>{@code
 * @MpregSubscribe("orders.*.created")
 * public void created(Order order) { ... }
 * }</pre>
 *
 * <p>An application that runs on several nodes gets each message on every one of them, unless the
 * method has a {@link #group} or is a {@link SharedSubscription}.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MpregSubscribe {

    /** The patterns. */
    String[] value();

    /** The group whose members share the messages; empty for none. */
    String group() default "";

    /**
     * The policy that applies when the method is slower than the publishers. {@code DROP_OLDEST}
     * yields to the key {@code mpreg.pubsub.on-slow}, unless {@link
     * SubscriptionOptions#fixedOnSlow} is set.
     */
    SlowConsumerPolicy onSlow() default SlowConsumerPolicy.DROP_OLDEST;

    /**
     * The key header for {@link SlowConsumerPolicy#COALESCE}, which requires it: messages with the
     * same value replace each other.
     */
    String keyHeader() default "";
}
