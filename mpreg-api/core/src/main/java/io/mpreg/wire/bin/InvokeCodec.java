package io.mpreg.wire.bin;

import io.mpreg.api.Payload;
import io.mpreg.wire.rpc.FunctionFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The binary form of invocations of a client's functions, and of their outcomes.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class InvokeCodec {

    private static final int HAS_ERROR = 1;
    private static final int HAS_CORRELATION = 2;
    private static final int HAS_KWARGS = 4;
    private static final int HAS_NAME = 8;
    private static final int HAS_KEY = 16;
    private static final int HAS_PRINCIPAL = 32;
    private static final int HAS_ROLES = 64;
    private static final int HAS_TYPE = 4;
    private static final int HAS_SUPERTYPES = 2;
    private static final int REFUSAL = 8;
    private static final int UNSENDABLE = 16;

    private InvokeCodec() {}

    /**
     * An invocation.
     *
     * @param number the id that the node assigned
     * @param provider the id of the registration
     * @param deadlineMs the remaining time
     * @param command the name of the command
     * @param principal the caller's name; empty if anonymous or not transmitted
     * @param roles the caller's roles
     */
    public record Invoked(
            long number,
            String provider,
            String function,
            String version,
            List<Payload> args,
            Map<String, Payload> kwargs,
            long deadlineMs,
            String command,
            String requestId,
            String correlationId,
            String idempotencyKey,
            String principal,
            Set<String> roles) {}

    /**
     * The outcome of an invocation.
     *
     * @param number the id of the invocation
     * @param value the result; null after a failure
     * @param failure the failure; null after success
     */
    public record Returned(
            long number, @Nullable Payload value, @Nullable FunctionFailure failure) {}

    /** Writes an invocation. */
    public static void invoke(BinaryWriter out, Invoked invoked) {
        boolean correlated = !CallCodec.isDerived(invoked.correlationId(), invoked.requestId());
        boolean named = !invoked.command().equals(CallCodec.COMMAND);
        boolean keyed = !isKey(invoked.idempotencyKey(), invoked.requestId(), invoked.command());
        out.begin(MessageType.INVOKE)
                .number(invoked.number())
                .octet(
                        (correlated ? HAS_CORRELATION : 0)
                                | (invoked.kwargs().isEmpty() ? 0 : HAS_KWARGS)
                                | (named ? HAS_NAME : 0)
                                | (keyed ? HAS_KEY : 0)
                                | (invoked.principal().isEmpty() ? 0 : HAS_PRINCIPAL)
                                | (invoked.roles().isEmpty() ? 0 : HAS_ROLES))
                .text(invoked.provider())
                .text(invoked.function())
                .text(invoked.version())
                .number(invoked.deadlineMs())
                .text(invoked.requestId());
        if (correlated) {
            out.text(invoked.correlationId());
        }
        if (named) {
            out.text(invoked.command());
        }
        if (keyed) {
            out.text(invoked.idempotencyKey());
        }
        if (!invoked.principal().isEmpty()) {
            out.text(invoked.principal());
        }
        if (!invoked.roles().isEmpty()) {
            out.number(invoked.roles().size());
            invoked.roles().forEach(out::text);
        }
        Arguments.positional(out, invoked.args());
        if (!invoked.kwargs().isEmpty()) {
            Arguments.named(out, invoked.kwargs());
        }
        out.end();
    }

    private static boolean isKey(String key, String requestId, String command) {
        return key.length() == requestId.length() + 1 + command.length()
                && key.startsWith(requestId)
                && key.charAt(requestId.length()) == ':'
                && key.endsWith(command);
    }

    /** Reads an invocation. */
    public static Invoked invoked(BinaryReader in) {
        long number = in.number();
        int flags = in.octet();
        String provider = in.text();
        String function = in.text();
        String version = in.text();
        long deadline = in.number();
        String requestId = in.text();
        String correlation =
                (flags & HAS_CORRELATION) != 0 ? in.text() : CallCodec.derived(requestId);
        String command = (flags & HAS_NAME) != 0 ? in.text() : CallCodec.COMMAND;
        String key = (flags & HAS_KEY) != 0 ? in.text() : requestId + ':' + command;
        String principal = (flags & HAS_PRINCIPAL) != 0 ? in.text() : "";
        Set<String> roles = (flags & HAS_ROLES) != 0 ? roles(in) : Set.of();
        List<Payload> args = Arguments.positional(in);
        Map<String, Payload> kwargs = (flags & HAS_KWARGS) != 0 ? Arguments.named(in) : Map.of();
        return new Invoked(
                number,
                provider,
                function,
                version,
                args,
                kwargs,
                deadline,
                command,
                requestId,
                correlation,
                key,
                principal,
                roles);
    }

    private static Set<String> roles(BinaryReader in) {
        List<String> roles = new ArrayList<>();
        for (long left = in.number(); left > 0; left--) {
            roles.add(in.text());
        }
        return Set.copyOf(roles);
    }

    /** Writes the result of an invocation. */
    public static void returned(BinaryWriter out, long number, Payload value) {
        out.begin(MessageType.RETURN).number(number).octet(value.isJson() ? 0 : HAS_TYPE);
        if (!value.isJson()) {
            out.text(value.contentType());
        }
        out.rest(value.bytes()).end();
    }

    /** Writes the failure of an invocation. An older node skips what follows the type. */
    public static void failed(BinaryWriter out, long number, FunctionFailure failure) {
        List<String> supertypes = failure.supertypes();
        out.begin(MessageType.RETURN)
                .number(number)
                .octet(
                        HAS_ERROR
                                | (supertypes.isEmpty() ? 0 : HAS_SUPERTYPES)
                                | (failure.kind() == FunctionFailure.Kind.REFUSAL ? REFUSAL : 0)
                                | (failure.kind() == FunctionFailure.Kind.UNSENDABLE
                                        ? UNSENDABLE
                                        : 0))
                .text(failure.message())
                .text(failure.type());
        if (!supertypes.isEmpty()) {
            out.texts(supertypes);
        }
        out.end();
    }

    /** Reads the outcome of an invocation. */
    public static Returned returned(BinaryReader in) {
        long number = in.number();
        int flags = in.octet();
        if ((flags & HAS_ERROR) != 0) {
            return new Returned(
                    number,
                    null,
                    FunctionFailure.of(
                            in.text(),
                            in.text(),
                            (flags & HAS_SUPERTYPES) != 0 ? in.list(BinaryReader::text) : List.of(),
                            (flags & REFUSAL) != 0,
                            (flags & UNSENDABLE) != 0));
        }
        Payload value =
                (flags & HAS_TYPE) != 0
                        ? new Payload(in.text(), in.rest())
                        : Payload.json(in.rest());
        return new Returned(number, value, null);
    }
}
