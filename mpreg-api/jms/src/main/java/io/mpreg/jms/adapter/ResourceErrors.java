package io.mpreg.jms.adapter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.Map;
import java.util.function.BiFunction;

/** The exceptions that the adapter gives to its server. Each has MPREG's code and remedy. */
final class ResourceErrors {

    private ResourceErrors() {}

    static ResourceException of(Exception failure) {
        return filled(ResourceException::new, failure);
    }

    /** Returns the refusal of a configuration. */
    static InvalidPropertyException invalid(Exception failure) {
        return filled(InvalidPropertyException::new, failure);
    }

    private static <E extends ResourceException> E filled(
            BiFunction<String, Throwable, E> type, Exception failure) {
        JMSException cause = JmsErrors.of(failure);
        E error = type.apply(String.valueOf(cause.getMessage()), cause);
        error.setErrorCode(cause.getErrorCode());
        return error;
    }

    /** Returns the exception for an application whose server has refused something. */
    static JMSException refusal(String what, Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof JMSException ours) {
                return ours;
            }
        }
        return JmsErrors.of(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        what + "; see its log: " + failure,
                        Map.of(),
                        failure));
    }
}
