package io.mpreg.reference;

import static io.mpreg.reference.ReferencePage.code;
import static io.mpreg.reference.ReferencePage.codes;
import static io.mpreg.reference.ReferencePage.table;

import io.mpreg.engine.admin.Administration;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The routes of the OpenAPI document, with one row for each collection or item. */
final class PathTable {
    private PathTable() {}

    static String render() throws IOException {
        Map<String, Fields> paths;
        try (InputStream json = Administration.class.getResourceAsStream("openapi.json")) {
            paths = Fields.of(Json.parse(json.readAllBytes())).object("paths").each(Fields::of);
        }
        Map<String, Map<String, List<String>>> resources = new TreeMap<>();
        for (String path : paths.keySet().stream().sorted().toList()) {
            String resource = path.replaceFirst("(/[^/]+(/\\{\\w+})?).*", "$1");
            for (String method : paths.get(path).each(Fields::of).keySet()) {
                resources
                        .computeIfAbsent(resource, key -> new TreeMap<>())
                        .computeIfAbsent(method.toUpperCase(Locale.ROOT), key -> new ArrayList<>())
                        .add(path.substring(resource.length()));
            }
        }
        List<String> readOnly = new ArrayList<>();
        List<List<String>> rows = new ArrayList<>();
        resources.forEach(
                (resource, methods) -> {
                    if (methods.equals(Map.of("GET", List.of("")))) {
                        readOnly.add(resource);
                    } else {
                        rows.add(row(resource, methods));
                    }
                });
        return "These paths take only GET: "
                + codes(readOnly.stream())
                + ".\n\n"
                + table(rows.stream(), "path", "methods", "paths below it");
    }

    private static List<String> row(String resource, Map<String, List<String>> methods) {
        List<String> own = new ArrayList<>();
        List<String> below = new ArrayList<>();
        methods.forEach(
                (method, suffixes) -> {
                    if (suffixes.contains("")) {
                        own.add(method);
                    }
                    String others = codes(suffixes.stream().filter(suffix -> !suffix.isEmpty()));
                    if (!others.isEmpty()) {
                        below.add(method + " " + others);
                    }
                });
        return List.of(code(resource), String.join(", ", own), String.join("<br>", below));
    }
}
