package io.mpreg.api.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a subscriber method get each message once in the cluster, instead of once on each node. The
 * instance that subscribed first gets the messages, in order. When it ends, the next one goes on
 * with those that were not done.
 *
 * <pre>
 * &#64;MpregSubscribe("orders.#")
 * &#64;SubscriptionOptions(durable = "billing", persistent = true)
 * &#64;SharedSubscription
 * public void bill(Order order) { ... }
 * </pre>
 *
 * <p>The method needs a persistent durable name.
 *
 * @see SubscriptionSpec#shared(boolean)
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SharedSubscription {}
