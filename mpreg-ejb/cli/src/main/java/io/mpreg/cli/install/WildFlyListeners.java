package io.mpreg.cli.install;

import io.mpreg.cli.install.Exposure.Binding;
import io.mpreg.cli.jms.archive.XmlElement;
import java.util.List;
import java.util.stream.Stream;

/** The addresses on which WildFly takes web requests: from listener to socket to interface. */
record WildFlyListeners(WildFlyConfig config, WildFlyProperties properties) {

    List<Binding> bindings() {
        return config.elements("undertow", "(https?|ajp)-listener")
                .filter(listener -> !value(listener, "enabled").equalsIgnoreCase("false"))
                .flatMap(listener -> interfaceOf(value(listener, "socket-binding")))
                .flatMap(name -> named(config.root().within("interfaces"), name))
                .map(
                        network ->
                                new Binding(
                                        host(network.children()),
                                        "the interface "
                                                + network.attribute("name")
                                                + " in "
                                                + network.file().name()))
                .toList();
    }

    private String value(XmlElement element, String attribute) {
        return properties.expand(element.attribute(attribute));
    }

    private static Stream<XmlElement> named(List<XmlElement> elements, String name) {
        return elements.stream().filter(element -> element.attribute("name").equals(name));
    }

    private Stream<String> interfaceOf(String socket) {
        return config.root().children("socket-binding-group").stream()
                .flatMap(
                        group ->
                                named(group.children("socket-binding"), socket)
                                        .map(binding -> value(binding, "interface"))
                                        .map(
                                                own ->
                                                        own.isEmpty()
                                                                ? value(group, "default-interface")
                                                                : own));
    }

    /* An address must meet all criteria, so one that fixes it decides. */
    private String host(List<XmlElement> criteria) {
        for (XmlElement criterion : criteria) {
            String tag = criterion.tag();
            if (tag.equals("any-address")) {
                return "*";
            } else if (tag.matches("inet-address|loopback-address")) {
                return value(criterion, "value");
            } else if (tag.equals("loopback")
                    || (tag.equals("nic") && value(criterion, "name").matches("lo\\d?"))) {
                return "localhost";
            }
        }
        return "a network interface";
    }
}
