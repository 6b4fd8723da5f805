package io.mpreg.engine.rpc.run;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.graph.IdRules;
import io.mpreg.engine.time.UlidSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids and the caller of a request.
 *
 * @param requestId the request's id
 * @param correlationId the id shared with everything that the request causes
 * @param principal the authenticated caller; empty if anonymous
 * @param chosen whether the caller chose the request id, so that it can recur
 */
public record RequestIdentity(
        String requestId, String correlationId, String principal, boolean chosen) {

    private static final int MAX_CORRELATION_LENGTH = 256;
    private static final Pattern GENERATED =
            Pattern.compile(MpregSystem.RPC.trackingPrefix() + "[0-9A-Z]{26}-(.+)");

    /**
     * Validates or generates a request's ids. The correlation id defaults to the calling thread's.
     */
    public static RequestIdentity of(
            RpcRequest request, String principal, UlidSource ulids, String suffix) {
        Optional<String> correlation =
                request.correlationId().isPresent()
                        ? request.correlationId()
                                .map(
                                        id ->
                                                IdRules.checked(
                                                        "correlationId",
                                                        id,
                                                        MAX_CORRELATION_LENGTH))
                        : Correlation.current()
                                .filter(id -> IdRules.isValid(id, MAX_CORRELATION_LENGTH));
        String fresh =
                request.requestId().isPresent() && correlation.isPresent()
                        ? ""
                        : ulids.next().toString();
        return new RequestIdentity(
                request.requestId()
                        .map(IdRules::checkedRequestId)
                        .orElseGet(() -> MpregSystem.RPC.trackingPrefix() + fresh + suffix),
                correlation.orElse(fresh),
                principal,
                request.requestId().isPresent());
    }

    /** Returns the ending of the ids that a node of a cluster generates. */
    static String suffix(String node) {
        return "-" + node;
    }

    /** Returns the node that an id names, if it looks generated. */
    public static Optional<String> nodeOf(String requestId) {
        Matcher parts = GENERATED.matcher(requestId);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /**
     * Returns the time at which an id was generated, in milliseconds since 1970; 0 if it only looks
     * generated.
     */
    public static long millisOf(String generatedId) {
        int from = MpregSystem.RPC.trackingPrefix().length();
        try {
            return Ulid.parse(generatedId.substring(from, generatedId.indexOf('-', from))).millis();
        } catch (IllegalArgumentException | MpregException chosen) {
            return 0;
        }
    }
}
