package io.mpreg.jms.error;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.MessageNotWriteableRuntimeException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionInProgressRuntimeException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The one mapping from MPREG's errors to the exceptions of Jakarta Messaging. Each exception has
 * MPREG's code as its error code and at the start of its message.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class JmsErrors {

    private static final Set<String> DESTINATION_FIELDS =
            Set.of("queue", "topic", "pattern", "patterns");
    private static final Set<String> DESTINATION_KINDS = Set.of("queue", "stream");
    private static final Set<String> MESSAGE_FIELDS =
            Set.of("headers", "payload", "correlationId", "orderingKey");

    private static final Map<Class<? extends JMSException>, Twin> TWINS =
            Map.of(
                    IllegalStateException.class, IllegalStateRuntimeException::new,
                    InvalidClientIDException.class, InvalidClientIDRuntimeException::new,
                    InvalidDestinationException.class, InvalidDestinationRuntimeException::new,
                    InvalidSelectorException.class, InvalidSelectorRuntimeException::new,
                    JMSSecurityException.class, JMSSecurityRuntimeException::new,
                    MessageFormatException.class, MessageFormatRuntimeException::new,
                    MessageNotWriteableException.class, MessageNotWriteableRuntimeException::new,
                    ResourceAllocationException.class, ResourceAllocationRuntimeException::new,
                    TransactionInProgressException.class,
                            TransactionInProgressRuntimeException::new,
                    TransactionRolledBackException.class,
                            TransactionRolledBackRuntimeException::new);

    /** The constructor of an unchecked exception. */
    private interface Twin {
        JMSRuntimeException create(
                @Nullable String message, @Nullable String code, Throwable cause);
    }

    private JmsErrors() {}

    /** Returns the checked exception for a failure, which may be wrapped as a future's is. */
    public static JMSException of(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null
                && (failure instanceof CompletionException
                        || failure instanceof ExecutionException
                        || (failure instanceof JMSRuntimeException
                                && cause instanceof JMSException))) {
            return of(cause);
        }
        if (failure instanceof JMSException checked) {
            return checked;
        }
        if (failure instanceof MpregException error) {
            return create(typeOf(error), error.code(), String.valueOf(error.getMessage()), error);
        }
        boolean cancelled =
                failure instanceof InterruptedException || failure instanceof CancellationException;
        return create(
                JMSException::new,
                cancelled ? ErrorCode.CANCELLED : ErrorCode.INTERNAL,
                failure.toString(),
                failure);
    }

    /** Returns whether a node has refused a request because earlier ones have failed there. */
    public static boolean isOpenBreaker(MpregException error) {
        return error.code() == ErrorCode.LIMIT_REACHED && error.details().containsKey("breaker");
    }

    private static BiFunction<String, String, JMSException> typeOf(MpregException error) {
        return switch (error.code()) {
            case BAD_SELECTOR -> InvalidSelectorException::new;
            case NOT_AUTHENTICATED, FORBIDDEN -> JMSSecurityException::new;
            case LIMIT_REACHED, STORAGE_FULL, PAYLOAD_TOO_LARGE ->
                    isOpenBreaker(error) ? JMSException::new : ResourceAllocationException::new;
            case CONVERSION -> MessageFormatException::new;
            case NOT_FOUND ->
                    DESTINATION_KINDS.contains(detail(error, "kind", "queue"))
                            ? InvalidDestinationException::new
                            : JMSException::new;
            case BAD_REQUEST -> typeOfField(detail(error, "field", ""));
            default -> JMSException::new;
        };
    }

    private static BiFunction<String, String, JMSException> typeOfField(String path) {
        String field = path.replaceFirst("\\[.*", "");
        if (DESTINATION_FIELDS.contains(field)) {
            return InvalidDestinationException::new;
        }
        return MESSAGE_FIELDS.contains(field) ? MessageFormatException::new : JMSException::new;
    }

    private static String detail(MpregException error, String name, String otherwise) {
        return error.details().get(name) instanceof String text ? text : otherwise;
    }

    /** Returns the unchecked exception that the simplified API throws instead of a checked one. */
    public static JMSRuntimeException unchecked(JMSException checked) {
        return TWINS.getOrDefault(checked.getClass(), JMSRuntimeException::new)
                .create(checked.getMessage(), checked.getErrorCode(), checked);
    }

    /** Runs an operation of the classic API. */
    public static <T extends @Nullable Object> T call(JmsCall<T> operation) throws JMSException {
        try {
            return operation.call();
        } catch (MpregException | CompletionException | CancellationException e) {
            throw of(e);
        }
    }

    /** Runs an operation of the classic API. */
    public static void run(JmsAction operation) throws JMSException {
        try {
            operation.run();
        } catch (MpregException | CompletionException | CancellationException e) {
            throw of(e);
        }
    }

    /** Runs an operation of the simplified API. */
    public static <T extends @Nullable Object> T callUnchecked(JmsCall<T> operation) {
        try {
            return call(operation);
        } catch (JMSException e) {
            throw unchecked(e);
        }
    }

    /** Runs an operation of the simplified API. */
    public static void runUnchecked(JmsAction operation) {
        try {
            run(operation);
        } catch (JMSException e) {
            throw unchecked(e);
        }
    }

    /** Refuses an operation that the object's state does not allow. */
    public static IllegalStateException illegalState(String text) {
        return create(IllegalStateException::new, ErrorCode.CONFLICT, text, null);
    }

    /** Refuses a destination. */
    public static InvalidDestinationException invalidDestination(String text) {
        return create(InvalidDestinationException::new, ErrorCode.BAD_REQUEST, text, null);
    }

    /** Refuses a client id. */
    public static InvalidClientIDException invalidClientId(String text) {
        return create(InvalidClientIDException::new, ErrorCode.CONFLICT, text, null);
    }

    /** Refuses a value that does not fit a message, or the type that it is read as. */
    public static MessageFormatException messageFormat(String text) {
        return messageFormat(text, null);
    }

    /** Refuses a value that does not fit a message, or the type that it is read as. */
    public static MessageFormatException messageFormat(String text, @Nullable Throwable cause) {
        return create(MessageFormatException::new, ErrorCode.CONVERSION, text, cause);
    }

    /** Refuses to change a part of a message that is read-only. */
    public static MessageNotWriteableException notWriteable(String text) {
        return create(MessageNotWriteableException::new, ErrorCode.CONFLICT, text, null);
    }

    /** Refuses to read a body that is write-only. */
    public static MessageNotReadableException notReadable() {
        return create(
                MessageNotReadableException::new,
                ErrorCode.CONFLICT,
                "the body is write-only; call reset() first",
                null);
    }

    /** Refuses to read beyond the end of a body. */
    public static MessageEOFException endOfBody() {
        return create(
                MessageEOFException::new,
                ErrorCode.CONVERSION,
                "the body has no more to read; call reset() to read it again",
                null);
    }

    /** Refuses an argument. */
    public static JMSException badRequest(String text) {
        return create(JMSException::new, ErrorCode.BAD_REQUEST, text, null);
    }

    /** Refuses an operation that conflicts with that of another client. */
    public static JMSException conflict(String text) {
        return create(JMSException::new, ErrorCode.CONFLICT, text, null);
    }

    /** Reports a commit that ended as a rollback, with the code of its cause. */
    public static TransactionRolledBackException rolledBack(
            String text, @Nullable Throwable cause) {
        ErrorCode code = ErrorCode.CONFLICT;
        if (cause != null) {
            code = ErrorCode.of(String.valueOf(of(cause).getErrorCode())).orElse(code);
        }
        return create(TransactionRolledBackException::new, code, text, cause);
    }

    private static <E extends JMSException> E create(
            BiFunction<String, String, E> type,
            ErrorCode code,
            String text,
            @Nullable Throwable cause) {
        E error = type.apply(code.id() + ": " + text, code.id());
        if (cause != null) {
            error.initCause(cause);
        }
        if (cause instanceof Exception linked) {
            error.setLinkedException(linked);
        }
        return error;
    }
}
