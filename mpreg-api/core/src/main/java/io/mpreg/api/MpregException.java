package io.mpreg.api;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The base class of MPREG's exceptions. Each has a stable code and a message with the problem, its
 * place and its remedy.
 *
 * <pre>{@code
 * try {
 *     mpreg.queues().purge("invoices");
 * } catch (MpregException e) {
 *     if (e.code() != ErrorCode.NOT_FOUND) {
 *         throw e;
 *     }
 * }
 * }</pre>
 *
 * <p>Blocking operations and completion stages fail with the same types, wherever the node is. A
 * message from a node never contains the node's stack trace.
 *
 * <p><b>Transactions.</b> This is a runtime exception without {@code ApplicationException}: an EJB
 * that does not catch it rolls back its transaction.
 *
 * @since 0.1
 */
public class MpregException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    @SuppressWarnings("serial") // details hold JSON values only, which are serializable
    private final Map<String, Object> details;

    protected MpregException(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        this(code, message, details, cause, true);
    }

    /**
     * Creates an exception with or without a stack trace.
     *
     * @param traced whether to fill in the costly stack trace. Without one, suppression is disabled
     *     too, so the exception is immutable and reusable
     */
    MpregException(
            ErrorCode code,
            String message,
            Map<String, ?> details,
            @Nullable Throwable cause,
            boolean traced) {
        super(message, cause, traced, traced);
        this.code = code;
        this.details = Map.copyOf(details);
    }

    /** Returns the stable code. */
    public ErrorCode code() {
        return code;
    }

    /**
     * Returns machine-readable details, such as {@code field} and {@code reason}, as JSON values by
     * name.
     */
    public Map<String, Object> details() {
        return details;
    }

    /** Creates an exception of the type that belongs to the code. */
    public static MpregException of(ErrorCode code, String message) {
        return of(code, message, Map.of());
    }

    /** Creates an exception of the type that belongs to the code. */
    public static MpregException of(ErrorCode code, String message, Map<String, ?> details) {
        return of(code, message, details, null);
    }

    /** Creates an exception of the type that belongs to the code. */
    public static MpregException of(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        if (code == ErrorCode.EXECUTION_FAILED
                && Objects.equals(details.get(MpregRefusalException.REFUSAL), true)) {
            return new MpregRefusalException(message, details, cause);
        }
        return switch (code) {
            case UNKNOWN_FUNCTION,
                    BAD_GRAPH,
                    EXECUTION_FAILED,
                    CANCELLED,
                    PROVIDER_UNREACHABLE,
                    UNRESOLVABLE_REFERENCE ->
                    new MpregRpcException(code, message, details, cause);
            case CALL_TIMED_OUT, TIMED_OUT ->
                    new MpregTimeoutException(code, message, details, cause);
            case BAD_REQUEST, BAD_SELECTOR, NOT_FOUND, CONFLICT, PAYLOAD_TOO_LARGE, CONVERSION ->
                    new MpregRequestException(code, message, details, cause);
            case NOT_AUTHENTICATED, FORBIDDEN ->
                    new MpregAccessException(code, message, details, cause);
            case LIMIT_REACHED, REGION_FULL ->
                    new MpregLimitException(code, message, details, cause);
            case UNAVAILABLE -> new MpregUnavailableException(code, message, details, cause);
            case BAD_CONFIGURATION -> new MpregConfigException(code, message, details, cause);
            case STORAGE, STORAGE_CORRUPT, STORAGE_LOCKED, STORAGE_FULL ->
                    new MpregStorageException(code, message, details, cause);
            case PROTOCOL -> new MpregProtocolException(code, message, details, cause);
            case INTERNAL -> new MpregException(code, message, details, cause);
        };
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // logs show the code; the message has none
    public String toString() {
        return getClass().getName() + ": " + code.id() + ": " + getMessage();
    }
}
