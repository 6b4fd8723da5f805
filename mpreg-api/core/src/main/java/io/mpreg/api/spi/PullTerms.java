package io.mpreg.api.spi;

import io.mpreg.api.queue.DeliveryListener;
import java.lang.reflect.Type;

/**
 * The payload type with which an annotated method opens a pull consumer. It carries what a consumer
 * that is pushed to says with its listener.
 *
 * @param payload the type of the bodies
 * @param ordinaryRetries whether the consumer has {@link OrdinaryRetries}
 * @since 0.5
 */
public record PullTerms(Type payload, boolean ordinaryRetries) implements Type {

    /** Returns the terms that a type has, or else the defaults for it. */
    public static PullTerms of(Type given) {
        return given instanceof PullTerms terms ? terms : new PullTerms(given, false);
    }

    /** Returns the listener to attach in place of a pull consumer's own. */
    public <T> DeliveryListener<T> marked(DeliveryListener<T> listener) {
        return ordinaryRetries ? new OrdinaryRetries<>(listener) : listener;
    }
}
