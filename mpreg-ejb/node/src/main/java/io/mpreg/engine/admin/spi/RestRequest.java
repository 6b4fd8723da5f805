package io.mpreg.engine.admin.spi;

import java.io.InputStream;
import java.util.Map;

/**
 * An HTTP request.
 *
 * @param path the path below {@code /api/v1}, still percent-encoded
 * @param query the query, still percent-encoded; may be empty
 * @param conditions the headers {@code If-Match}, {@code If-None-Match} and {@code Content-Length},
 *     if sent
 * @param body read only up to the node's limit
 */
public record RestRequest(
        String method,
        String path,
        String query,
        Map<String, String> conditions,
        InputStream body) {}
