package io.mpreg.cli.install;

import static io.mpreg.cli.install.WildFlyConfig.ADAPTER;
import static io.mpreg.cli.install.WildFlyConfig.FACTORY;

import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * MPREG's changes to a WildFly configuration, and their undoing. They are edits of the text.
 * WildFly's own command line would boot the configuration, which needs its variables and secrets,
 * and would write it back without its comments.
 */
final class WildFlyEdits {
    private static final String LISTENERS = "https?-listener";
    private static final String REQUEST_LIMIT = "max-post-size";
    private static final String LARGE_REQUESTS = "33554432";
    private static final String POOL = "mdb-strict-max-pool";
    private static final String POOL_REF = "bean-instance-pool-ref";
    private static final String ADAPTER_REF = "resource-adapter-ref";

    /* WildFly recovers a factory's transactions only if it has credentials for that. Without a url
     * the adapter ignores them. */
    private static final String RESOURCE_ADAPTER =
            """
            <resource-adapter id="mpreg-jms">
                <archive>mpreg-jms.rar</archive>
                <transaction-support>XATransaction</transaction-support>
                <connection-definitions>
                    <connection-definition class-name="io.mpreg.jms.adapter.MpregManagedConnectionFactory" jndi-name="java:/jms/mpreg" pool-name="default">
                        <xa-pool>
                            <max-pool-size>200</max-pool-size>
                        </xa-pool>
                        <recovery>
                            <recover-credential user-name="none" password="none"/>
                        </recovery>
                    </connection-definition>
                </connection-definitions>
            </resource-adapter>
            """;

    private final Path file;
    private final XmlText xml;
    private final WildFlyConfig config;

    WildFlyEdits(Path file) throws IOException {
        this.file = file;
        this.xml = new XmlText(file);
        this.config = new WildFlyConfig(xml.root());
    }

    byte[] bytes() {
        return xml.bytes();
    }

    private CommandFailure lack(String part) {
        return CommandFailure.wrongUse(
                file + " lacks " + part + "; add it, or choose another --config");
    }

    private XmlElement subsystem(String name) {
        return config.subsystem(name).orElseThrow(() -> lack("the subsystem " + name));
    }

    /** Appends markup to a child of an element, which is added if there is none. */
    private void appendWithin(XmlElement parent, String tag, String markup) {
        List<XmlElement> present = parent.children(tag);
        if (present.isEmpty()) {
            xml.append(parent, "<" + tag + ">\n" + markup.indent(4) + "</" + tag + ">");
        } else {
            xml.append(present.get(0), markup);
        }
    }

    /** Adds a subsystem with its extension, and returns false instead if it is there. */
    boolean add(WildFlySubsystem added, WildFlyHome home) {
        if (config.has(added.id)) {
            return false;
        }
        if (added == WildFlySubsystem.HEALTH && !config.has("health")) {
            throw lack("the subsystem health");
        }
        if (config.extension(added.extension).isEmpty()) {
            if (!home.has(added.extension)) {
                throw CommandFailure.wrongUse(
                        "this WildFly lacks the module "
                                + added.extension
                                + "; provision it, or use the full distribution");
            }
            appendWithin(
                    xml.root(), "extensions", "<extension module=\"" + added.extension + "\"/>");
        }
        appendWithin(xml.root(), "profile", added.markup);
        return true;
    }

    /** Raises the limit of the listeners that have the default, and returns whether any had. */
    boolean allowLargeRequests() {
        List<XmlElement> listeners =
                config.elements("undertow", LISTENERS)
                        .filter(listener -> listener.attribute(REQUEST_LIMIT).isEmpty())
                        .toList();
        listeners.forEach(listener -> xml.set(listener, REQUEST_LIMIT, LARGE_REQUESTS));
        return !listeners.isEmpty();
    }

    void addAdapter(boolean asDefault) {
        if (!config.hasAdapter()) {
            XmlElement adapters = subsystem("resource-adapters");
            appendWithin(adapters, "resource-adapters", resourceAdapter(adapters));
            if (!config.values("ee", "module", "name").contains("mpreg.jms")) {
                appendWithin(subsystem("ee"), "global-modules", "<module name=\"mpreg.jms\"/>");
            }
        }
        List<String> beanDefaults = new ArrayList<>();
        if (asDefault) {
            xml.set(
                    config.elements("ee", "default-bindings")
                            .findFirst()
                            .orElseThrow(() -> lack("<default-bindings> in the subsystem ee")),
                    "jms-connection-factory",
                    FACTORY);
            config.beanDefault(ADAPTER_REF)
                    .ifPresentOrElse(
                            reference -> xml.set(reference, "resource-adapter-name", ADAPTER),
                            () ->
                                    beanDefaults.add(
                                            "<%s resource-adapter-name=\"%s\"/>"
                                                    .formatted(ADAPTER_REF, ADAPTER)));
        }
        if (config.beanDefault(POOL_REF).isEmpty()) {
            if (!config.values("ejb3", "strict-max-pool", "name").contains(POOL)) {
                throw lack("the pool " + POOL + " in the subsystem ejb3");
            }
            beanDefaults.add("<%s pool-name=\"%s\"/>".formatted(POOL_REF, POOL));
        }
        if (!beanDefaults.isEmpty()) {
            appendWithin(subsystem("ejb3"), "mdb", String.join("\n", beanDefaults));
        }
    }

    /* Before the schema 7.1, the credentials are elements. */
    private static String resourceAdapter(XmlElement subsystem) {
        String schema = String.valueOf(subsystem.element().getNamespaceURI());
        return Tested.ORDER.compare(schema, "7.1") >= 0
                ? RESOURCE_ADAPTER
                : RESOURCE_ADAPTER.replace(
                        " user-name=\"none\" password=\"none\"/>",
                        "><user-name>none</user-name><password>none</password></recover-credential>");
    }

    /** Takes MPREG out, and keeps what the user has changed since the installation. */
    void undo(WildFlyConfig before) {
        undoDefaults(before);
        config.elements("undertow", LISTENERS)
                .filter(listener -> listener.attribute(REQUEST_LIMIT).equals(LARGE_REQUESTS))
                .filter(listener -> hadDefaultLimit(listener, before))
                .forEach(listener -> xml.set(listener, REQUEST_LIMIT, ""));
        removeWithin(
                config.elements("resource-adapters", "resource-adapters"),
                config.adapter().stream());
        removeWithin(
                xml.root().children("deployment-overlays").stream(),
                xml.root().within("deployment-overlays").stream()
                        .filter(overlay -> overlay.attribute("name").startsWith(ADAPTER + ".")));
        removeWithin(
                config.elements("ee", "global-modules"),
                config.elements("ee", "module")
                        .filter(module -> module.attribute("name").startsWith("mpreg.")));
        for (WildFlySubsystem added : WildFlySubsystem.values()) {
            if (config.has(added.id)
                    && !before.has(added.id)
                    && config.elements(added.id, ".*").findAny().isEmpty()) {
                xml.remove(subsystem(added.id));
                if (before.extension(added.extension).isEmpty()) {
                    config.extension(added.extension).ifPresent(xml::remove);
                }
            }
        }
    }

    /* An installation by hand has left no former provider: there the defaults are removed. */
    private void undoDefaults(WildFlyConfig before) {
        if (config.defaultFactory().equals(FACTORY)) {
            String former = before.defaultFactory().equals(FACTORY) ? "" : before.defaultFactory();
            config.elements("ee", "default-bindings")
                    .forEach(bindings -> xml.set(bindings, "jms-connection-factory", former));
        }
        Optional<XmlElement> adapter =
                config.beanDefault(ADAPTER_REF)
                        .filter(reference -> config.defaultAdapter().equals(ADAPTER));
        boolean hadOther = !List.of("", ADAPTER).contains(before.defaultAdapter());
        if (adapter.isPresent() && hadOther) {
            xml.set(adapter.get(), "resource-adapter-name", before.defaultAdapter());
        }
        boolean addedPool = config.hasAdapter() && before.beanDefault(POOL_REF).isEmpty();
        removeWithin(
                config.elements("ejb3", "mdb"),
                Stream.concat(
                        adapter.filter(reference -> !hadOther).stream(),
                        config.beanDefault(POOL_REF).filter(reference -> addedPool).stream()));
    }

    private static boolean hadDefaultLimit(XmlElement listener, WildFlyConfig before) {
        return before.elements("undertow", listener.tag())
                .filter(former -> former.attribute("name").equals(listener.attribute("name")))
                .anyMatch(former -> former.attribute(REQUEST_LIMIT).isEmpty());
    }

    /** Removes children of a list, or the list if it has no others. */
    private void removeWithin(Stream<XmlElement> list, Stream<XmlElement> children) {
        List<XmlElement> gone = children.toList();
        list.filter(parent -> !gone.isEmpty() && gone.equals(parent.children()))
                .findFirst()
                .ifPresentOrElse(xml::remove, () -> gone.forEach(xml::remove));
    }
}
