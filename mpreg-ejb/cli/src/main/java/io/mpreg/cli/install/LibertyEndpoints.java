package io.mpreg.cli.install;

import io.mpreg.cli.install.Exposure.Binding;
import io.mpreg.cli.jms.archive.XmlElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The addresses on which a Liberty server takes HTTP requests. */
final class LibertyEndpoints {
    private static final String DEFAULT_HOST = "defaultHostName";

    private final LibertyConfig config;

    LibertyEndpoints(LibertyConfig config) {
        this.config = config;
    }

    List<Binding> bindings() {
        // Liberty merges the elements of one id, and has the default endpoint without any.
        Map<Object, List<XmlElement>> endpoints = new LinkedHashMap<>();
        endpoints.put("defaultHttpEndpoint", new ArrayList<>());
        for (XmlElement element : config.elements().toList()) {
            if (element.tag().equals("httpEndpoint")) {
                String id = element.attribute("id");
                endpoints
                        .computeIfAbsent(id.isEmpty() ? element : id, key -> new ArrayList<>())
                        .add(element);
            }
        }
        return endpoints.values().stream().filter(this::listens).map(this::binding).toList();
    }

    private static Optional<XmlElement> lastWith(List<XmlElement> endpoint, String attribute) {
        return endpoint.stream()
                .filter(element -> !element.attribute(attribute).isEmpty())
                .reduce((earlier, later) -> later);
    }

    private String value(List<XmlElement> endpoint, String attribute) {
        return lastWith(endpoint, attribute)
                .map(element -> config.expand(element.attribute(attribute)))
                .orElse("");
    }

    private boolean listens(List<XmlElement> endpoint) {
        return !value(endpoint, "enabled").equalsIgnoreCase("false")
                && !(value(endpoint, "httpPort").equals("-1")
                        && value(endpoint, "httpsPort").equals("-1"));
    }

    private Binding binding(List<XmlElement> endpoint) {
        return lastWith(endpoint, "host")
                .filter(element -> !element.attribute("host").equals("${" + DEFAULT_HOST + "}"))
                .map(
                        element ->
                                new Binding(
                                        config.expand(element.attribute("host")),
                                        "the host of <httpEndpoint> in " + element.file().name()))
                .orElseGet(
                        () ->
                                new Binding(
                                        config.value(DEFAULT_HOST).orElse("localhost"),
                                        "the variable " + DEFAULT_HOST));
    }
}
