package io.mpreg.engine.rpc.history;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The ids of the stored calls that publications cause. Their publishers need no right to call the
 * function.
 */
public final class TriggeredCalls {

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
        String id = request.requestId().orElse("");
        return request.commands().size() == 1
                && id.length() == LENGTH
                && id.startsWith(suffix(request.commands().get(0).function()), MESSAGE_ID_LENGTH);
    }

    /**
     * Returns whether a request is such a call, and its message comes from another function. Its
     * {@link Headers#CHAIN} then has several entries.
     */
    public static boolean continuesChain(RpcRequest request) {
        return request.headers().values().getOrDefault(Headers.CHAIN, "").contains(" ")
                && includes(request);
    }
}
