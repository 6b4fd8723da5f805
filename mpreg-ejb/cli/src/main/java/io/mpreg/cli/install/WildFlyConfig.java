package io.mpreg.cli.install;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of a WildFly configuration that the installer looks at. */
record WildFlyConfig(XmlElement root) {
    static final String ADAPTER = "mpreg-jms";
    static final String FACTORY = "java:/jms/mpreg";

    static WildFlyConfig read(Path file) throws IOException {
        return new WildFlyConfig(Descriptor.read(file).root());
    }

    Optional<XmlElement> subsystem(String name) {
        return root.within("profile").stream()
                .filter(
                        subsystem ->
                                String.valueOf(subsystem.element().getNamespaceURI())
                                        .contains(":" + name + ":"))
                .findFirst();
    }

    boolean has(String subsystem) {
        return subsystem(subsystem).isPresent();
    }

    /** Returns the elements of a subsystem whose tags match a pattern, at any depth. */
    Stream<XmlElement> elements(String subsystem, String tags) {
        return subsystem(subsystem).stream()
                .flatMap(XmlElement::descendants)
                .filter(element -> element.tag().matches(tags));
    }

    /** Returns an attribute of each of those elements. */
    List<String> values(String subsystem, String tags, String attribute) {
        return elements(subsystem, tags).map(element -> element.attribute(attribute)).toList();
    }

    Optional<XmlElement> extension(String module) {
        return root.within("extensions").stream()
                .filter(extension -> extension.attribute("module").equals(module))
                .findFirst();
    }

    /** Returns a default of the message-driven beans. */
    Optional<XmlElement> beanDefault(String tag) {
        return elements("ejb3", "mdb").flatMap(beans -> beans.children(tag).stream()).findFirst();
    }

    Optional<XmlElement> adapter() {
        return elements("resource-adapters", "resource-adapter")
                .filter(adapter -> adapter.attribute("id").equals(ADAPTER))
                .findFirst();
    }

    boolean hasAdapter() {
        return adapter().isPresent();
    }

    /** Returns the name of the default connection factory; empty if there is none. */
    String defaultFactory() {
        return String.join("", values("ee", "default-bindings", "jms-connection-factory"));
    }

    /** Returns the name of the beans' default adapter; empty if there is none. */
    String defaultAdapter() {
        return String.join("", values("ejb3", "resource-adapter-ref", "resource-adapter-name"));
    }

    boolean isDefaultProvider() {
        return defaultFactory().equals(FACTORY) && defaultAdapter().equals(ADAPTER);
    }
}
