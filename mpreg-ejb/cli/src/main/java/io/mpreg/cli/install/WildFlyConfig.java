package io.mpreg.cli.install;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parts of a WildFly configuration that the installer looks at. */
record WildFlyConfig(XmlElement root) {
    /** The subsystems that MPREG may add, with the last part of their extensions' names. */
    private static final Map<String, String> ADDED =
            new TreeMap<>(
                    Map.of(
                            "microprofile-fault-tolerance-smallrye",
                            "microprofile.fault-tolerance-smallrye",
                            "microprofile-health-smallrye",
                            "microprofile.health-smallrye",
                            "messaging-activemq",
                            "messaging-activemq"));

    /** The settings that MPREG may change. */
    private enum Setting {
        FACTORY(
                "ee",
                "/service=default-bindings",
                "jms-connection-factory",
                "java:/jms/mpreg",
                "default-bindings",
                "jms-connection-factory"),
        ADAPTER(
                "ejb3",
                "",
                "default-resource-adapter-name",
                "mpreg-jms",
                "resource-adapter-ref",
                "resource-adapter-name"),
        HTTP(
                "undertow",
                "/server=default-server/http-listener=default",
                "max-post-size",
                "33554432",
                "http-listener",
                "max-post-size"),
        HTTPS(
                "undertow",
                "/server=default-server/https-listener=https",
                "max-post-size",
                "33554432",
                "https-listener",
                "max-post-size");

        final String subsystem;
        final String path;
        final String name;
        final String ours;
        final String tag;
        final String attribute;

        Setting(
                String subsystem,
                String path,
                String name,
                String ours,
                String tag,
                String attribute) {
            this.subsystem = subsystem;
            this.path = path;
            this.name = name;
            this.ours = ours;
            this.tag = tag;
            this.attribute = attribute;
        }
    }

    static WildFlyConfig read(Path file) throws IOException {
        return new WildFlyConfig(Descriptor.read(file).root());
    }

    private Stream<XmlElement> subsystem(String name) {
        return root.within("profile").stream()
                .filter(
                        subsystem ->
                                String.valueOf(subsystem.element().getNamespaceURI())
                                        .contains(":" + name + ":"));
    }

    boolean has(String subsystem) {
        return subsystem(subsystem).findAny().isPresent();
    }

    /** Returns an attribute of each element with one of some tags in a subsystem. */
    List<String> values(String subsystem, String tags, String attribute) {
        return subsystem(subsystem)
                .flatMap(XmlElement::descendants)
                .filter(element -> element.tag().matches(tags))
                .map(element -> element.attribute(attribute))
                .toList();
    }

    private Optional<String> value(Setting setting) {
        return values(setting.subsystem, setting.tag, setting.attribute).stream().findFirst();
    }

    private boolean isOurs(Setting setting) {
        return value(setting).orElse("").equals(setting.ours);
    }

    boolean servesNode() {
        return has("microprofile-fault-tolerance-smallrye") && has("microprofile-health-smallrye");
    }

    boolean hasDefaultRequestLimit() {
        return Stream.of(Setting.HTTP, Setting.HTTPS)
                .anyMatch(limit -> value(limit).filter(String::isEmpty).isPresent());
    }

    boolean hasAdapter() {
        return values("resource-adapters", "resource-adapter", "id").contains("mpreg-jms");
    }

    boolean isDefaultProvider() {
        return isOurs(Setting.FACTORY) && isOurs(Setting.ADAPTER);
    }

    private boolean hasExtension(String module) {
        return root.within("extensions").stream()
                .anyMatch(extension -> extension.attribute("module").equals(module));
    }

    private boolean hasBeanPool() {
        return subsystem("ejb3")
                .flatMap(beans -> beans.within("mdb").stream())
                .anyMatch(part -> part.tag().equals("bean-instance-pool-ref"));
    }

    /** Returns the commands that take MPREG out, and keep what the user has changed since. */
    List<String> undo(WildFlyConfig before) {
        List<String> commands = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            // An installation by hand has left no former provider.
            boolean dangles = before.isOurs(setting) && setting.ours.contains("mpreg");
            String former = dangles ? "" : before.value(setting).orElse("");
            if (isOurs(setting) && !former.equals(setting.ours)) {
                commands.add(
                        "/subsystem="
                                + setting.subsystem
                                + setting.path
                                + (former.isEmpty()
                                        ? ":undefine-attribute(name=" + setting.name + ")"
                                        : ":write-attribute(name="
                                                + setting.name
                                                + ",value=\""
                                                + former
                                                + "\")"));
            }
        }
        if (hasAdapter()) {
            commands.add("/subsystem=resource-adapters/resource-adapter=mpreg-jms:remove");
            if (hasBeanPool() && !before.hasBeanPool()) {
                commands.add("/subsystem=ejb3:undefine-attribute(name=default-mdb-instance-pool)");
            }
        }
        root.within("deployment-overlays").stream()
                .map(overlay -> overlay.attribute("name"))
                .filter(name -> name.startsWith("mpreg-jms."))
                .forEach(name -> commands.add("/deployment-overlay=\"" + name + "\":remove"));
        List<String> modules = values("ee", "module", "name");
        for (int i = modules.size() - 1; i >= 0; i--) {
            if (modules.get(i).startsWith("mpreg.")) {
                commands.add("/subsystem=ee:list-remove(name=global-modules,index=" + i + ")");
            }
        }
        ADDED.forEach(
                (subsystem, extension) -> {
                    if (has(subsystem)
                            && !before.has(subsystem)
                            && values(subsystem, ".*", "name").isEmpty()) {
                        commands.add("/subsystem=" + subsystem + ":remove");
                        if (!before.hasExtension("org.wildfly.extension." + extension)) {
                            commands.add(
                                    "/extension=org.wildfly.extension." + extension + ":remove");
                        }
                    }
                });
        return commands;
    }
}
