package io.mpreg.cli.jms.server;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.jms.declaration.Bean;
import io.mpreg.cli.jms.declaration.Bean.Fact;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.Definition;
import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.Reference;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.declaration.Scope;
import io.mpreg.cli.jms.declaration.Server;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Resource;
import java.util.List;
import java.util.Map;

/**
 * Amends the descriptors of an application, which override its annotations. Additions go into the
 * standard descriptors for Liberty, and into its own for WildFly, whose overlay thus hides fewer
 * files of the application.
 */
final class DescriptorEdits {
    private static final String JBOSS = "urn:jboss:jakartaee:1.0";

    private final Server server;
    private final Declarations declarations;
    private final Findings findings;

    DescriptorEdits(Server server, Declarations declarations, Findings findings) {
        this.server = server;
        this.declarations = declarations;
        this.findings = findings;
    }

    /** Makes a reference of the application end at a name. */
    void redirect(Reference reference, String target) {
        boolean done = false;
        String tag = "";
        for (XmlElement element : reference.elements()) {
            if (!server.reads(element.file())) {
                continue;
            }
            tag = element.tag();
            if (!element.attribute("name").isEmpty()) {
                element.withAttribute("binding-name", target);
            } else if (server == Server.WILDFLY
                    && element.file().name().matches(".*/web(-fragment)?\\.xml")) {
                continue;
            } else {
                upgrade(element.file());
                element.children("jndi-name", "mapped-name", "message-destination-link")
                        .forEach(XmlElement::remove);
                element.with("lookup-name", target);
            }
            done = true;
        }
        if (!done) {
            String type =
                    reference.type().isEmpty() ? ResourceKind.DESTINATION.type() : reference.type();
            add(reference.scope(), reference.name(), tag, type, target, reference.place());
        }
    }

    /** Adds a reference, which overrides a definition by an annotation on WildFly. */
    void addReference(Scope scope, JndiName name, ResourceKind kind, String target, String place) {
        add(scope, name, "", kind.type(), target, place);
    }

    private void add(
            Scope scope, JndiName name, String tag, String type, String target, String place) {
        for (XmlElement environment : environments(scope, name, place)) {
            String declared = declared(name);
            XmlElement added;
            if (tag.equals("message-destination-ref")) {
                added =
                        environment
                                .add(tag)
                                .with("message-destination-ref-name", declared)
                                .with("message-destination-type", type);
            } else if (tag.equals("resource-ref") || (tag.isEmpty() && type.endsWith("Factory"))) {
                added =
                        environment
                                .add("resource-ref")
                                .with("res-ref-name", declared)
                                .with("res-type", type);
            } else {
                added =
                        environment
                                .add("resource-env-ref")
                                .with("resource-env-ref-name", declared)
                                .with("resource-env-ref-type", type);
            }
            added.with("lookup-name", target);
        }
    }

    /** Makes a definition one of MPREG's adapter; returns its elements. */
    List<XmlElement> redefine(
            Definition definition, Resource resource, Map<String, String> properties) {
        boolean factory = resource.kind() == ResourceKind.FACTORY;
        // Liberty ignores the definitions of a fragment, and no overlay of WildFly reaches one.
        List<XmlElement> elements =
                definition.elements().stream()
                        .filter(
                                element ->
                                        server.reads(element.file())
                                                && !element.file().isFragment())
                        .toList();
        if (elements.isEmpty()) {
            AppModule module = definition.scope().module();
            List<XmlElement> parents =
                    module.type() == AppModule.Type.WEB
                            ? List.of(standardWeb(module))
                            : environments(
                                    definition.scope(), definition.name(), definition.place());
            elements =
                    parents.stream()
                            .map(
                                    parent ->
                                            parent.add(
                                                    factory
                                                            ? "jms-connection-factory"
                                                            : "jms-destination"))
                            .toList();
        }
        for (XmlElement element : elements) {
            upgrade(element.file());
            element.with("name", declared(definition.name()))
                    .with(
                            "interface-name",
                            definition.setting("interfaceName").replace("javax.", "jakarta."))
                    .with("resource-adapter", Resource.ADAPTER);
            if (!factory) {
                element.with("destination-name", resource.literalName());
            }
            element.children("property").forEach(XmlElement::remove);
            properties.forEach(
                    (name, value) ->
                            element.add("property").with("name", name).with("value", value));
        }
        return elements;
    }

    private static String declared(JndiName name) {
        return name.isOfComponent() ? name.relative() : name.text();
    }

    /** Returns the elements in which a name must be declared. */
    private List<XmlElement> environments(Scope scope, JndiName name, String place) {
        AppModule module = scope.module();
        List<XmlElement> found =
                switch (module.type()) {
                    case WEB -> List.of(web(module));
                    case EJB ->
                            declarations.beans(module).stream()
                                    .filter(
                                            bean ->
                                                    scope.bean().isEmpty()
                                                            || scope.bean().equals(bean.name()))
                                    .limit(name.isOfComponent() ? Long.MAX_VALUE : 1)
                                    .map(this::bean)
                                    .toList();
                    case EAR ->
                            module
                                    .descriptor("application.xml")
                                    .filter(file -> !name.isLocal())
                                    .stream()
                                    .map(file -> upgrade(file).root())
                                    .toList();
                };
        if (found.isEmpty()) {
            findings.problem(
                    place,
                    "no descriptor can redirect %s, as the class is in no WAR and in no jar with beans; move it into one"
                            .formatted(name));
        }
        return found;
    }

    private XmlElement web(AppModule module) {
        return server == Server.WILDFLY
                ? module.descriptor("jboss-web.xml", "<jboss-web/>").root()
                : standardWeb(module);
    }

    private XmlElement standardWeb(AppModule module) {
        return upgrade(module.descriptor("web.xml", standard("web-app", "6.0"))).root();
    }

    private XmlElement beans(AppModule module) {
        return server == Server.WILDFLY
                ? module.descriptor(
                                "jboss-ejb3.xml",
                                "<jboss:ejb-jar xmlns:jboss='%s' xmlns='%s' version='4.0'/>"
                                        .formatted(JBOSS, Descriptor.JAKARTA))
                        .root()
                : upgrade(module.descriptor("ejb-jar.xml", standard("ejb-jar", "4.0"))).root();
    }

    private static String standard(String root, String version) {
        return "<%s xmlns='%s' version='%s'/>".formatted(root, Descriptor.JAKARTA, version);
    }

    /** Prepares a standard descriptor for elements that its version may lack. */
    private Descriptor upgrade(Descriptor file) {
        if (!server.owns(file)) {
            file.upgrade(
                    switch (file.root().tag()) {
                        case "ejb-jar" -> "4.0";
                        case "application" -> "10";
                        default -> "6.0";
                    });
        }
        return file;
    }

    /**
     * Returns a child in the namespace of the standard elements, which is not that of WildFly's
     * root.
     */
    private static XmlElement section(XmlElement root, String tag) {
        return root.children(tag).stream()
                .findFirst()
                .orElseGet(() -> root.add(standardNamespace(root), tag));
    }

    private static String standardNamespace(XmlElement element) {
        String namespace = String.valueOf(element.element().getNamespaceURI());
        if (!namespace.contains("jboss")) {
            return namespace;
        }
        return namespace.equals(JBOSS) ? Descriptor.JAKARTA : "http://java.sun.com/xml/ns/javaee";
    }

    private XmlElement bean(Bean bean) {
        XmlElement beans = section(beans(bean.module()), "enterprise-beans");
        for (XmlElement known : beans.children()) {
            if (known.text("ejb-name").equals(bean.name())) {
                return known;
            }
        }
        XmlElement added =
                beans.add(standardNamespace(beans), bean.get(Fact.TAG))
                        .with("ejb-name", bean.name())
                        .with("ejb-class", bean.get(Fact.CLASS));
        return bean.get(Fact.SESSION_TYPE).isEmpty()
                ? added
                : added.with("session-type", bean.get(Fact.SESSION_TYPE));
    }

    /** Sets an activation property. */
    void activate(Bean bean, String property, String value) {
        XmlElement all = bean(bean).child("activation-config");
        all.children().stream()
                .filter(known -> known.text("activation-config-property-name").equals(property))
                .forEach(XmlElement::remove);
        all.add("activation-config-property")
                .with("activation-config-property-name", property)
                .with("activation-config-property-value", value);
    }

    /** Binds a bean to MPREG's adapter on WildFly. */
    void chooseAdapter(Bean bean) {
        XmlElement assembly = section(beans(bean.module()), "assembly-descriptor");
        assembly.children("resource-adapter-binding").stream()
                .filter(known -> known.text("ejb-name").equals(bean.name()))
                .forEach(XmlElement::remove);
        XmlElement binding =
                assembly.add("urn:resource-adapter-binding", "resource-adapter-binding");
        binding.add(standardNamespace(assembly), "ejb-name");
        binding.with("ejb-name", bean.name()).with("resource-adapter-name", Resource.ADAPTER);
    }
}
