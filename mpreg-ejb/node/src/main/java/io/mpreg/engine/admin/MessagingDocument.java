package io.mpreg.engine.admin;

import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.wire.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The short OpenAPI document for applications. It has the operations of the whole one that are
 * marked {@code x-messaging}, and the components that they refer to.
 */
final class MessagingDocument {
    private static final String COMPONENTS = "#/components/";

    private final OpenApi api;
    private final Map<String, Map<String, Object>> components = new TreeMap<>();

    private MessagingDocument(OpenApi api) {
        this.api = api;
    }

    static Row of(OpenApi api) {
        return new MessagingDocument(api).write();
    }

    private Row write() {
        Fields whole = api.document();
        Map<String, Row> paths = new LinkedHashMap<>();
        whole.object("paths")
                .each(Fields::of)
                .forEach((path, methods) -> addPath(paths, path, methods));
        components.put(
                "securitySchemes",
                Row.of(whole.object("components").object("securitySchemes").fields()));
        return new Row()
                .with("openapi", whole.text("openapi"))
                .with(
                        "info",
                        new Row()
                                .with("title", "MPREG messaging")
                                .with("version", whole.object("info").text("version"))
                                .with(
                                        "description",
                                        "Sending, receiving, calling and signalling, at any node of a cluster. Later versions add fields."))
                .withFrom(whole.fields(), "servers", "security")
                .with("paths", paths)
                .with("components", components);
    }

    private void addPath(Map<String, Row> paths, String path, Fields methods) {
        methods.each(Fields::of)
                .forEach(
                        (method, operation) -> {
                            if (operation.flag("x-messaging")) {
                                Row plain = new Row();
                                plain.putAll(Row.of(operation.fields()));
                                plain.keySet().removeIf(name -> name.startsWith("x-"));
                                paths.computeIfAbsent(path, any -> new Row()).with(method, plain);
                                addComponents(plain);
                            }
                        });
    }

    private void addComponents(@Nullable Object part) {
        if (part instanceof List<?> items) {
            items.forEach(this::addComponents);
        } else if (part instanceof Map<?, ?> object
                && object.get("$ref") instanceof String target) {
            String[] place = target.substring(COMPONENTS.length()).split("/", 2);
            Map<?, ?> component = api.resolve(Fields.of(object)).fields();
            if (components
                            .computeIfAbsent(place[0], any -> new TreeMap<>())
                            .put(place[1], component)
                    == null) {
                addComponents(component);
            }
        } else if (part instanceof Map<?, ?> object) {
            object.values().forEach(this::addComponents);
        }
    }
}
