package io.mpreg.api.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Further options of a method with {@link MpregSubscribe}; {@link SubscriptionSpec} describes them.
 *
 * @since 0.2
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SubscriptionOptions {

    /** The headers that a message must have, each as {@code name=value}. */
    String[] filter() default {};

    /** The age of the messages that are replayed first, such as {@code 10m}; empty for none. */
    String backlog() default "";

    /** The name under which messages are kept while the application is away; empty for none. */
    String durable() default "";

    /** Whether the durable name survives a restart of the node. */
    boolean persistent() default false;

    /**
     * Whether {@code DROP_OLDEST} holds even if {@code mpreg.pubsub.on-slow} names another policy.
     */
    boolean fixedOnSlow() default false;

    /**
     * The strategy that picks a member of the group. {@code STICKY} needs {@link
     * MpregSubscribe#keyHeader}.
     */
    GroupChoice choice() default GroupChoice.ROUND_ROBIN;
}
