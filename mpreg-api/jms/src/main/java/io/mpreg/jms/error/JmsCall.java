package io.mpreg.jms.error;

import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;

/**
 * An operation of the provider that has a result.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface JmsCall<T extends @Nullable Object> {

    T call() throws JMSException;
}
