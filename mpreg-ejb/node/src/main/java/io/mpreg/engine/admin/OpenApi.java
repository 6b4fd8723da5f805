package io.mpreg.engine.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The OpenAPI document. It is also the table of routes, and it decides which fields a request may
 * have. Immutable.
 */
final class OpenApi {
    /**
     * An operation, and the values of the parameters in its path.
     *
     * @param route its method and the template of its path
     */
    record Match(String route, Fields operation, Map<String, String> names) {
        String id() {
            return operation.text("operationId");
        }
    }

    private final Fields document = load();
    private final Map<String, Fields> paths = document.object("paths").each(Fields::of);

    private static Fields load() {
        try (InputStream text = OpenApi.class.getResourceAsStream("openapi.json")) {
            return Fields.of(Json.parse(text.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Fields document() {
        return document;
    }

    /** Follows the {@code $ref} of an object, if it has one. */
    Fields resolve(Fields object) {
        if (!object.has("$ref")) {
            return object;
        }
        Fields found = document;
        for (String step : object.text("$ref").substring(2).split("/", -1)) {
            found = found.object(step);
        }
        return found;
    }

    /** Finds the operation of a request, or throws. */
    Match match(String method, String path) {
        String plain = path.replaceFirst("/$", "");
        String[] segments =
                (plain.isEmpty() || plain.equals("/openapi") ? "/openapi.json" : plain)
                        .split("/", -1);
        for (Map.Entry<String, Fields> entry : paths.entrySet()) {
            Optional<Map<String, String>> names = names(entry.getKey().split("/", -1), segments);
            if (names.isPresent()) {
                Map<String, Fields> methods = entry.getValue().each(Fields::of);
                Fields operation = methods.get(method.toLowerCase(Locale.ROOT));
                if (operation == null) {
                    throw RestResponse.wrongMethod(
                            String.join(", ", methods.keySet()).toUpperCase(Locale.ROOT));
                }
                return new Match(
                        method.toUpperCase(Locale.ROOT) + " " + entry.getKey(),
                        operation,
                        names.get());
            }
        }
        throw MpregException.of(
                ErrorCode.NOT_FOUND,
                "there is no path '"
                        + LogText.of(path)
                        + "'; see openapi.json, and percent-encode names");
    }

    private static Optional<Map<String, String>> names(String[] template, String[] segments) {
        if (template.length != segments.length) {
            return Optional.empty();
        }
        Map<String, String> names = new LinkedHashMap<>();
        for (int i = 0; i < template.length; i++) {
            if (template[i].startsWith("{") && !segments[i].isEmpty()) {
                names.put(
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
    Fields schema(Fields message) {
        return resolve(message.object("content").object(Payload.JSON).object("schema"));
    }
}
