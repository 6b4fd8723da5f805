package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.declaration.Definition;
import io.mpreg.cli.jms.declaration.ResourceKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the application's definitions into resources of the adapter. */
final class Definitions {
    private final Choices choices;
    private final Findings findings;

    Definitions(Choices choices, Findings findings) {
        this.choices = choices;
        this.findings = findings;
    }

    /** Returns whether the name of an adapter means the server's own broker, or MPREG. */
    static boolean movesToMpreg(String adapter) {
        return adapter.matches("|wasJms|(activemq-ra|hornetq-ra|mpreg-jms)(\\.rar)?");
    }

    Optional<Resource> convert(Definition definition) {
        String adapter = definition.setting("resourceAdapter");
        if (!movesToMpreg(adapter)) {
            findings.note(
                    definition.place(), definition.name() + " stays with the adapter " + adapter);
            return Optional.empty();
        }
        Resource chosen = choices.resources().get(definition.name());
        ResourceKind kind =
                ResourceKind.of(definition.setting("interfaceName"))
                        .orElse(ResourceKind.DESTINATION);
        if (kind == ResourceKind.DESTINATION || (chosen != null && chosen.kind() != kind)) {
            findings.problem(
                    definition.place(),
                    "%s is defined as '%s'; it must be %s"
                            .formatted(
                                    definition.name(),
                                    definition.setting("interfaceName"),
                                    chosen == null
                                            ? "a jakarta.jms.Queue or Topic"
                                            : "a "
                                                    + chosen.kind().word()
                                                    + ", or leave out the option"));
            return Optional.empty();
        }
        if (definition.name().isOfServer()) {
            findings.note(
                    definition.place(),
                    "this application defines %s; configure others that use it with --defined %<s"
                            .formatted(definition.name()));
        }
        if (kind == ResourceKind.FACTORY) {
            return Optional.of(factory(definition));
        }
        Map<String, String> properties =
                properties(definition, List.of(kind.word() + "Name", "json"));
        properties.remove(kind.word() + "Name");
        return Optional.of(
                new Resource(
                        kind,
                        chosen == null ? destinationName(definition, kind) : chosen.name(),
                        properties));
    }

    private String destinationName(Definition definition, ResourceKind kind) {
        String name =
                definition
                        .properties()
                        .getOrDefault(kind.word() + "Name", definition.setting("destinationName"));
        if (NameResolver.hasVariable(name)) {
            findings.problem(
                    definition.place(),
                    "the name '%s' has a variable; give its value with --%s %s=NAME"
                            .formatted(name, kind.word(), definition.name()));
        }
        return name.isBlank() ? definition.name().destinationName() : name;
    }

    private Resource factory(Definition definition) {
        Map<String, String> properties = properties(definition, AdapterOptions.FACTORY);
        for (String setting : List.of("user", "password", "clientId", "transactional")) {
            if (!definition.setting(setting).isEmpty()) {
                properties.put(
                        setting.equals("user") ? "userName" : setting, definition.setting(setting));
            }
        }
        if (properties.containsKey("userName") && !properties.containsKey("url")) {
            findings.note(definition.place(), ignoredLogin(definition.name().text()));
            properties.remove("userName");
            properties.remove("password");
            properties.put("ignoreLogins", "true");
        }
        if (properties.values().stream().anyMatch(NameResolver::hasVariable)) {
            findings.note(
                    definition.place(),
                    "the server replaces the variables in the values of " + definition.name());
        }
        return new Resource(ResourceKind.FACTORY, "", properties);
    }

    static String ignoredLogin(String owner) {
        return "the user and password of "
                + owner
                + " are ignored; the adapter's identity says who it is at the node";
    }

    private Map<String, String> properties(Definition definition, List<String> known) {
        Map<String, String> properties = new HashMap<>();
        definition
                .properties()
                .forEach(
                        (property, value) ->
                                AdapterOptions.spelling(known, property)
                                        .ifPresentOrElse(
                                                name -> properties.put(name, value),
                                                () ->
                                                        findings.note(
                                                                definition.place(),
                                                                AdapterOptions.withoutEffect(
                                                                        property))));
        return properties;
    }
}
