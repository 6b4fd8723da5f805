package io.mpreg.engine.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.inquiry.Upload;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.queue.SpelledSettings;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parameters and the body of a request, and refuses by name what the OpenAPI document
 * does not describe. A misspelt filter must not discard all dead letters. Immutable.
 */
final class RequestReader {
    /**
     * The path segment of a name that the query gives. Clients, proxies and servers resolve dot
     * segments and refuse control characters in a path, even encoded ones.
     */
    private static final String IN_QUERY = "-";

    private static final RawPaths VALUES =
            CallWriter.ARGUMENTS.and(
                    "payload",
                    "args.*",
                    "kwargs.*",
                    "setArgs.*",
                    "commands.after.default",
                    "commands.after.condition",
                    "commands.when");

    private static final Set<String> OF_SETTINGS = Set.of("putQueue", "configureQueue");

    private final OpenApi api;
    private final int maxBody;

    RequestReader(OpenApi api, int maxBody) {
        this.api = api;
        this.maxBody = maxBody;
    }

    Row read(OpenApi.Match match, RestRequest request) {
        Row fields = new Row();
        fields.putAll(match.names());
        Map<String, Fields> parameters = new TreeMap<>();
        for (Fields listed : match.operation().objects("parameters")) {
            Fields parameter = api.resolve(listed);
            String name = parameter.text("name");
            if (parameter.text("in").equals("query") || IN_QUERY.equals(match.names().get(name))) {
                parameters.put(name, parameter);
            } else {
                fields.with(name, request.headers().get(name));
            }
        }
        // An unset variable in a script must not widen a change to everything.
        boolean strict = !request.method().equals("GET");
        fields.putAll(query(request.query(), parameters, strict));
        for (String name : List.of("lock", "counter")) {
            fields.computeIfPresent(name, (same, given) -> NameGrammar.escape(given.toString()));
        }
        if (fields.get("sort") instanceof String sort) {
            fields.with("sort", sort(match.operation(), sort.strip()));
        }
        if (match.operation().object("requestBody").object("content").has(Upload.TYPE)) {
            return fields.with(Upload.FIELD, new Upload(request.body()));
        }
        fields.putAll(
                body(
                        request.body(),
                        api.schema(match.operation().object("requestBody")),
                        OF_SETTINGS.contains(match.operation().text("operationId"))));
        return fields;
    }

    private static Row query(String query, Map<String, Fields> parameters, boolean strict) {
        Row fields = new Row();
        for (String pair : query.split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            String[] parts = pair.split("=", 2);
            String name = OpenApi.decode("query", parts[0]);
            Fields parameter = parameters.get(name);
            if (parameter == null) {
                throw unknown(name, parameters.keySet());
            }
            String type = parameter.object("schema").text("type", "");
            if (fields.containsKey(name) && !type.equals("array")) {
                throw MpregRequestException.field(name, "it is given twice");
            }
            if (parts.length == 1 && type.equals("boolean")) {
                fields.with(name, true);
            } else if (parts.length == 2 && !parts[1].isEmpty() && type.equals("array")) {
                List<String> items = new ArrayList<>(Fields.of(fields).texts(name));
                items.add(OpenApi.decode(name, parts[1]));
                fields.with(name, items);
            } else if (parts.length == 2 && !parts[1].isEmpty()) {
                fields.with(name, convert(name, OpenApi.decode(name, parts[1]), type));
            } else if (parameter.text("in").equals("path")
                    || (strict && !parameter.flag("allowEmptyValue"))) {
                throw MpregRequestException.field(name, "it is empty");
            }
        }
        parameters.forEach(
                (name, parameter) -> {
                    if (parameter.flag("required")
                            && parameter.text("in").equals("query")
                            && !fields.containsKey(name)) {
                        throw MpregRequestException.field(name, "it is missing");
                    }
                });
        return fields;
    }

    private static Object convert(String name, String text, String type) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        if (type.equals("integer")) {
            if (!word.matches("-?\\d{1,18}")) {
                throw MpregRequestException.field(name, "it must be a whole number");
            }
            return Long.valueOf(word);
        }
        if (type.equals("boolean")) {
            return switch (word) {
                case "true", "1", "yes" -> true;
                case "false", "0", "no" -> false;
                default -> throw MpregRequestException.field(name, "it must be true or false");
            };
        }
        return text;
    }

    private String sort(Fields operation, String given) {
        Fields page = api.schema(operation.object("responses").object("200"));
        Map<String, Fields> item =
                properties(api.resolve(page.object("properties").object("items").object("items")));
        List<String> sortable =
                item.entrySet().stream()
                        .filter(
                                field ->
                                        field.getValue()
                                                .text("type", "")
                                                .matches("string|integer|number|boolean"))
                        .map(Map.Entry::getKey)
                        .toList();
        String sign = given.startsWith("-") ? "-" : "";
        String wanted = given.substring(sign.length());
        for (String field : sortable) {
            if (wanted.equalsIgnoreCase(field)) {
                return sign + field;
            }
        }
        if (wanted.equals("name")) {
            return sign + sortable.get(0);
        }
        throw MpregRequestException.field(
                "sort", "it must be one of " + sortable + ", with - in front to descend");
    }

    /* The media type is ignored, because curl sends that of a form unless it is told otherwise. */
    private Row body(InputStream stream, Fields schema, boolean settings) {
        try {
            byte[] bytes = stream.readNBytes(maxBody);
            if (stream.read() >= 0) {
                throw MpregException.of(
                        ErrorCode.PAYLOAD_TOO_LARGE,
                        "the body has more than " + maxBody + " bytes (mpreg.transport.max-frame)",
                        Map.of("limit", maxBody));
            }
            Object tree = bytes.length == 0 ? Map.of() : Json.parse(utf8(bytes), VALUES);
            if (!(tree instanceof Map<?, ?>)) {
                throw MpregRequestException.field("body", "it must be a JSON object");
            }
            Row body = settings ? Row.of(SpelledSettings.toFields(Row.of(tree))) : Row.of(tree);
            checkObject("", body, schema);
            return body;
        } catch (JsonException | MalformedTextException e) {
            throw MpregRequestException.field("body", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw MpregRequestException.field("body", "it did not arrive whole");
        }
    }

    private static byte[] utf8(byte[] body) {
        boolean plain = body.length > 1 && body[0] == '{' && body[1] != 0;
        return plain ? body : SavedText.decode(body).getBytes(StandardCharsets.UTF_8);
    }

    private void checkObject(String place, Row object, Fields schema) {
        Map<String, Fields> properties = properties(schema);
        object.forEach(
                (name, value) -> {
                    if (!properties.containsKey(name) && !schema.has("additionalProperties")) {
                        throw unknown(place + name, properties.keySet());
                    }
                    check(
                            place + name,
                            value,
                            properties.getOrDefault(name, schema.object("additionalProperties")));
                });
        for (String name : schema.texts("required")) {
            if (!object.containsKey(name)) {
                throw MpregRequestException.field(place + name, "it is missing");
            }
        }
    }

    private void check(String name, @Nullable Object value, Fields described) {
        Fields resolved = api.resolve(described);
        List<Fields> choices =
                resolved.has("oneOf")
                        ? resolved.objects("oneOf").stream().map(api::resolve).toList()
                        : List.of(resolved);
        Fields schema =
                choices.stream()
                        .filter(choice -> hasType(value, choice.text("type", "")))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        MpregRequestException.field(
                                                name,
                                                "it must be of the type "
                                                        + choices.get(0).text("type", "")));
        if (value instanceof Map<?, ?>) {
            checkObject(name + ".", Row.of(value), schema);
        } else if (value instanceof List<?> items) {
            items.forEach(item -> check(name + "[]", item, schema.object("items")));
        }
    }

    private static Map<String, Fields> properties(Fields schema) {
        return schema.object("properties").each(Fields::of);
    }

    private static boolean hasType(@Nullable Object value, String type) {
        return switch (type) {
            case "string" -> value instanceof String;
            case "integer", "number" -> value instanceof Number;
            case "boolean" -> value instanceof Boolean;
            case "array" -> value instanceof List<?>;
            case "object" -> value instanceof Map<?, ?>;
            default -> true;
        };
    }

    private static MpregException unknown(String name, Set<String> known) {
        return MpregRequestException.field(
                LogText.of(name),
                "it is unknown; this request takes " + (known.isEmpty() ? "none" : known));
    }
}
