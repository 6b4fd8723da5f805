package io.mpreg.api.topic;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Subscribes a CDI observer method to a topic pattern. Payloads are converted to its event type; an
 * event type of {@link io.mpreg.api.Message} gets the whole message.
 *
 * <pre>{@code
 * void created(@Observes @OnTopic("orders.*.created") Order order, Stock stock) { ... }
 * }</pre>
 *
 * <p>Use it instead of {@link MpregSubscribe} to have further parameters injected. Each such method
 * is a separate subscription and is called directly. No CDI event is fired, so no other observer
 * sees the message, and events that the application fires are not published.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface OnTopic {

    /** The pattern. */
    String value();
}
