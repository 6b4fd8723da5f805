package io.mpreg.engine.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The OpenAPI document. It is also the table of routes, and it decides which fields a request may
 * have. Immutable.
 */
final class OpenApi {
    /** An operation, and the values of the parameters in its path. */
    record Match(Row operation, Row names) {
        String id() {
            return operation.text("operationId");
        }
    }

    private final Row document = load();

    private static Row load() {
        try (InputStream text = OpenApi.class.getResourceAsStream("openapi.json")) {
            return Row.of(Json.parse(text.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Row document() {
        return document;
    }

    /** Follows the {@code $ref} of an object, if it has one. */
    Row resolve(Row object) {
        if (!object.containsKey("$ref")) {
            return object;
        }
        Row found = document;
        for (String step : object.text("$ref").substring(2).split("/", -1)) {
            found = found.row(step);
        }
        return found;
    }

    /** Finds the operation of a request, or throws. */
    Match match(String method, String path) {
        String plain = path.replaceFirst("/$", "");
        String[] segments =
                (plain.isEmpty() || plain.equals("/openapi") ? "/openapi.json" : plain)
                        .split("/", -1);
        for (Map.Entry<String, Object> entry : document.row("paths").entrySet()) {
            Optional<Row> names = names(entry.getKey().split("/", -1), segments);
            if (names.isPresent()) {
                Row methods = Row.of(entry.getValue());
                Row operation = methods.row(method.toLowerCase(Locale.ROOT));
                if (operation.isEmpty()) {
                    throw RestResponse.wrongMethod(
                            String.join(", ", methods.keySet()).toUpperCase(Locale.ROOT));
                }
                return new Match(operation, names.get());
            }
        }
        throw MpregException.of(
                ErrorCode.NOT_FOUND,
                "there is no path '"
                        + LogText.of(path)
                        + "'; see openapi.json, and percent-encode names");
    }

    private static Optional<Row> names(String[] template, String[] segments) {
        if (template.length != segments.length) {
            return Optional.empty();
        }
        Row names = new Row();
        for (int i = 0; i < template.length; i++) {
            if (template[i].startsWith("{") && !segments[i].isEmpty()) {
                names.with(
                        template[i].substring(1, template[i].length() - 1),
                        decode("path", segments[i].replace("+", "%2B")));
            } else if (!template[i].equals(segments[i])) {
                return Optional.empty();
            }
        }
        return Optional.of(names);
    }

    static String decode(String place, String text) {
        String decoded;
        try {
            decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    place, "its percent-encoding is broken; write % as %25");
        }
        // The decoder puts U+FFFD in place of bytes that are not UTF-8.
        if (decoded.indexOf('\uFFFD') >= 0
                && !text.toUpperCase(Locale.ROOT).contains("%EF%BF%BD")) {
            throw MpregRequestException.field(place, "it is not percent-encoded UTF-8");
        }
        return decoded;
    }

    /** Returns the schema of a request body or a response; empty if there is none. */
    Row schema(Row message) {
        return resolve(message.row("content").row(Payload.JSON).row("schema"));
    }
}
