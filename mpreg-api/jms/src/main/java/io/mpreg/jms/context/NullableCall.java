package io.mpreg.jms.context;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;

/** An operation of the classic API whose result may be null. */
interface NullableCall<T> {

    @Nullable T call() throws JMSException;

    /** Runs an operation for the simplified API. */
    static <T> @Nullable T unchecked(NullableCall<T> operation) {
        try {
            return operation.call();
        } catch (JMSException e) {
            throw JmsErrors.unchecked(e);
        }
    }
}
