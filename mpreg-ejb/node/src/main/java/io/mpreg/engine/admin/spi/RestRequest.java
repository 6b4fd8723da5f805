package io.mpreg.engine.admin.spi;

import java.io.InputStream;
import java.util.List;
import java.util.Map;

/**
 * An HTTP request.
 *
 * @param path the path below {@code /api/v1}, still percent-encoded
 * @param query the query, still percent-encoded; may be empty
 * @param headers those of {@link #HEADERS} that were sent
 * @param body read only up to the node's limit
 */
public record RestRequest(
        String method, String path, String query, Map<String, String> headers, InputStream body) {
    /** The headers that routes read. */
    public static final List<String> HEADERS =
            List.of(
                    "If-Match",
                    "If-None-Match",
                    "Content-Length",
                    "Idempotency-Key",
                    "traceparent",
                    "tracestate");
}
