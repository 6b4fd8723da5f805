package io.mpreg.wire.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * The ids of the calls that guaranteed publications cause. Their publishers need no right to call
 * the function.
 */
public final class TriggeredCalls {

    /**
     * The header in which a workflow tells the provider the instant at which its message expires.
     */
    public static final String EXPIRES = "mpreg.expires";

    /** One of the {@code supertypes} of a lost provider, if it is that of a nested call. */
    public static final String NESTED = "mpreg.NestedCall";

    private static final int MESSAGE_ID_LENGTH = 26;
    private static final int LENGTH = 63;

    private TriggeredCalls() {}

    /** Derives the request id from the message id, so that a redelivery causes no second call. */
    public static String id(Ulid message, String function) {
        return message + suffix(function);
    }

    private static String suffix(String function) {
        return "-" + UUID.nameUUIDFromBytes(function.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a request has such an id. */
    public static boolean includes(RpcRequest request) {
        return request.requestId().isPresent()
                && request.commands().stream()
                        .anyMatch(
                                command ->
                                        isId(
                                                request.requestId().orElseThrow(),
                                                command.function()));
    }

    /** Returns whether a request id has this form for a function. */
    public static boolean isId(String id, String function) {
        return id.length() == LENGTH && id.startsWith(suffix(function), MESSAGE_ID_LENGTH);
    }

    /** Returns the guaranteed message that has caused a call; empty for any other call. */
    public static Optional<Ulid> message(String requestId, String function) {
        return isId(requestId, function)
                ? Optional.of(Ulid.parse(requestId.substring(0, MESSAGE_ID_LENGTH)))
                : Optional.empty();
    }

    /**
     * Returns whether a request is such a call, and its message comes from another function. Its
     * {@link Headers#CHAIN} then has several entries.
     */
    public static boolean continuesChain(RpcRequest request) {
        return request.headers().values().getOrDefault(Headers.CHAIN, "").contains(" ")
                && includes(request);
    }

    /** Returns whether a function's exception is the outcome of a call that it has made itself. */
    public static boolean isOfNestedCall(MpregException thrown) {
        return thrown.details().containsKey("command");
    }

    /** Returns a workflow's request, which has the header {@link #EXPIRES} if it is such a call. */
    public static RpcRequest withExpiry(RpcRequest request) {
        return request.deadline()
                .filter(any -> includes(request))
                .map(end -> request.headers(request.headers().with(EXPIRES, end.toString())))
                .orElse(request);
    }
}
