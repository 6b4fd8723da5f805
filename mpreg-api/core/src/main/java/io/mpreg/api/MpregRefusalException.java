package io.mpreg.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A function's refusal of a call for a business reason. The function throws it or a subclass, and
 * the caller gets this class with the same type and message, and the code {@code MPREG-1003}.
 *
 * <pre>{@code
 * throw new MpregRefusalException("card-declined", "the card has expired");
 * }</pre>
 *
 * <p>A refusal is no fault: it is not logged, does not count against health, and is tried again
 * only by a retry rule that names its type. An exception that is marked with {@code
 * jakarta.ejb.ApplicationException} is a refusal too, with the name of its class as the type.
 *
 * <p><b>Transactions.</b> This is a runtime exception, so it rolls back. An EJB container also logs
 * it and discards the bean, unless a subclass has {@code @ApplicationException(rollback = true)}.
 *
 * @since 0.3
 */
public non-sealed class MpregRefusalException extends MpregRpcException {

    static final String REFUSAL = "refusal";

    private static final long serialVersionUID = 1L;

    /**
     * Creates a refusal.
     *
     * @param type a name by which callers tell refusals apart; they get its first 256 characters
     */
    public MpregRefusalException(String type, String message) {
        this(message, Map.of(TYPE, type, REFUSAL, true), null);
    }

    /** Creates a refusal whose type is the name of its class. */
    protected MpregRefusalException(String message) {
        this(message, Map.of(REFUSAL, true), null);
    }

    MpregRefusalException(String message, Map<String, ?> details, @Nullable Throwable cause) {
        super(ErrorCode.EXECUTION_FAILED, message, details, cause);
    }

    @Override
    public final String type() {
        String named = super.type();
        return named.isEmpty() && getClass() != MpregRefusalException.class
                ? getClass().getName()
                : named;
    }
}
