package io.mpreg.cli.jms;

import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.declaration.Server;
import io.mpreg.cli.jms.wiring.Choices;
import io.mpreg.cli.jms.wiring.Resource;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.ObjectInputFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An application, and the options that add to what it declares. */
final class NameOptions {

    @Parameters(paramLabel = "APPLICATION", description = "A WAR, an EAR or an EJB jar.")
    Path archive = Path.of("");

    @Option(
            names = "--server",
            required = true,
            paramLabel = "SERVER",
            description = "liberty or wildfly.")
    Server server = Server.LIBERTY;

    @Option(
            names = "--queue",
            paramLabel = "JNDI[=NAME]",
            description = "Binds a JNDI name to a queue, or chooses the queue's name.")
    List<String> queues = new ArrayList<>();

    @Option(names = "--topic", paramLabel = "JNDI[=NAME]", description = "The same for a topic.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--factory", paramLabel = "JNDI", description = "Binds a connection factory.")
    List<String> factories = new ArrayList<>();

    @Option(
            names = "--listen",
            paramLabel = "[MODULE/]BEAN=JNDI",
            description = "Chooses the destination of a message-driven bean.")
    Map<String, String> destinations = new LinkedHashMap<>();

    @Option(
            names = "--defined",
            paramLabel = "JNDI",
            description = "Leaves a name to the application or configuration that binds it.")
    List<String> defined = new ArrayList<>();

    @Option(
            names = "--object-filter",
            paramLabel = "PATTERNS",
            description =
                    "The classes that an ObjectMessage may have, as in jdk.serialFilter."
                            + " By default the application's own packages.")
    String objectFilter = "";

    Choices choices() {
        Map<JndiName, Resource> resources = new LinkedHashMap<>();
        queues.forEach(value -> add(resources, ResourceKind.QUEUE, value));
        topics.forEach(value -> add(resources, ResourceKind.TOPIC, value));
        factories.forEach(value -> add(resources, ResourceKind.FACTORY, value));
        Set<JndiName> elsewhere =
                defined.stream().map(JndiName::ofLookup).collect(Collectors.toSet());
        for (JndiName name : elsewhere) {
            if (resources.containsKey(name)) {
                throw CommandFailure.wrongUse(
                        "another option binds " + name + "; leave out --defined");
            }
        }
        if (destinations.values().stream().anyMatch(String::isBlank)) {
            throw CommandFailure.wrongUse("--listen needs BEAN=JNDI");
        }
        try {
            ObjectInputFilter unused = ObjectInputFilter.Config.createFilter(objectFilter);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.wrongUse(
                    "--object-filter is not written as jdk.serialFilter: " + e.getMessage());
        }
        return new Choices(resources, destinations, elsewhere, objectFilter);
    }

    private static void add(Map<JndiName, Resource> resources, ResourceKind kind, String value) {
        String[] parts = value.split("=", 2);
        boolean factory = kind == ResourceKind.FACTORY;
        if (parts[0].isBlank()
                || (parts.length == 2 && (factory || parts[1].isBlank()))
                || value.chars().anyMatch(Character::isISOControl)) {
            throw CommandFailure.wrongUse(
                    "--%s needs %s, not '%s'"
                            .formatted(kind.word(), factory ? "JNDI" : "JNDI or JNDI=NAME", value));
        }
        JndiName name = JndiName.ofLookup(parts[0]);
        Resource resource =
                Resource.of(kind, parts.length == 2 ? parts[1] : name.destinationName());
        Resource other = resources.put(name, resource);
        if (other != null && !other.equals(resource)) {
            throw CommandFailure.wrongUse(
                    "the options bind %s to a %s and a %s; keep one"
                            .formatted(name, other, resource));
        }
    }
}
