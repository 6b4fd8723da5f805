package io.mpreg.engine.admin.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP response. A {@code Location} among the headers is a path below {@code /api/v1}.
 *
 * @param stream takes the place of the body's bytes
 * @param pending takes the place of all other components
 */
public record RestResponse(
        int status,
        Map<String, String> headers,
        Payload body,
        Optional<StreamedBody> stream,
        Optional<PendingResponse> pending) {
    /** Creates a response that is ready. */
    public RestResponse(
            int status, Map<String, String> headers, Payload body, Optional<StreamedBody> stream) {
        this(status, headers, body, stream, Optional.empty());
    }

    /** Creates a response whose body is complete. */
    public RestResponse(int status, Map<String, String> headers, Payload body) {
        this(status, headers, body, Optional.empty());
    }

    /** The detail of an error that overrides the HTTP status of its code. */
    public static final String STATUS_DETAIL = "status";

    /** Creates a response that comes later. */
    public static RestResponse later(PendingResponse pending) {
        return new RestResponse(
                202, Map.of(), Payload.NULL, Optional.empty(), Optional.of(pending));
    }

    /** Creates an {@code application/problem+json} response (RFC 9457). */
    public static RestResponse problem(MpregException error) {
        Map<String, String> headers = new HashMap<>();
        if (error.details().get("retryAfterMs") instanceof Number millis) {
            headers.put("Retry-After", Long.toString((millis.longValue() + 999) / 1_000));
        }
        if (error.details().get("allow") instanceof String methods) {
            headers.put("Allow", methods);
        }
        return new RestResponse(
                status(error),
                headers,
                new Payload("application/problem+json", Json.write(describe(error))));
    }

    /** Returns the fields of a problem. */
    public static Map<String, Object> describe(MpregException error) {
        Map<String, Object> problem = new LinkedHashMap<>();
        problem.put("type", "urn:mpreg:" + error.code().id());
        problem.put("title", error.code().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        problem.put("status", status(error));
        problem.put("detail", String.valueOf(error.getMessage()));
        problem.put("code", error.code().id());
        problem.put("details", error.details());
        return problem;
    }

    /** Creates the error for a method that a path does not have. A path with GET also has HEAD. */
    public static MpregException wrongMethod(String methods) {
        String allowed = methods.replace("GET", "GET, HEAD");
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this path takes only " + allowed,
                Map.of(STATUS_DETAIL, 405, "allow", allowed));
    }

    private static int status(MpregException error) {
        if (error.details().get(STATUS_DETAIL) instanceof Number special) {
            return special.intValue();
        }
        return switch (error.code()) {
            case BAD_REQUEST, BAD_GRAPH, CONVERSION -> 400;
            case NOT_AUTHENTICATED -> 401;
            case FORBIDDEN -> 403;
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case PAYLOAD_TOO_LARGE -> 413;
            case BAD_SELECTOR -> 422;
            case LIMIT_REACHED -> 429;
            case PROTOCOL -> 502;
            case UNAVAILABLE -> 503;
            case TIMED_OUT -> 504;
            case STORAGE_FULL, REGION_FULL -> 507;
            default -> 500;
        };
    }
}
