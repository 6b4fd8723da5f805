package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.jms.declaration.Bean.Fact;
import io.mpreg.cli.jms.declaration.Reference.Source;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the declarations in the standard descriptors and in those of both servers. */
final class DescriptorScan {
    private final Declarations into;
    private final Server server;

    /** The JNDI names of the {@code message-destination} elements. */
    private final Map<String, String> linked = new HashMap<>();

    /** The same from Liberty's binding files, which are all that it reads for a link. */
    private final Map<String, String> linkedByLiberty = new HashMap<>();

    DescriptorScan(Declarations into, Application application, Server server) {
        this.into = into;
        this.server = server;
        for (AppModule module : application.modules()) {
            for (Descriptor file : inOrder(module)) {
                file.root().children().forEach(this::readLinked);
                file.root().within("assembly-descriptor").forEach(this::readLinked);
            }
        }
    }

    /** Returns the files that count, those that override others first. */
    private List<Descriptor> inOrder(AppModule module) {
        return module.descriptors().stream()
                .filter(file -> !(module.ignoresAnnotations() && file.isFragment()))
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
    }

    private int rank(Descriptor file) {
        if (server.owns(file)) {
            return 0;
        }
        if (!server.reads(file)) {
            return 1;
        }
        return file.isFragment() ? 3 : 2;
    }

    private void readLinked(XmlElement element) {
        String target =
                element.attribute("binding-name")
                        + element.text("lookup-name", "jndi-name", "mapped-name");
        if (element.tag().equals("message-destination") && !target.isEmpty()) {
            linked.putIfAbsent(
                    element.attribute("name") + element.text("message-destination-name"), target);
            if (Server.LIBERTY.owns(element.file())) {
                linkedByLiberty.putIfAbsent(element.attribute("name"), target);
            }
        }
    }

    /* A destination that nothing binds is known by its own name. */
    private static String link(XmlElement element, Map<String, String> names) {
        String name = element.text("message-destination-link").replaceFirst(".*#", "");
        return names.getOrDefault(name, name);
    }

    void read(AppModule module) {
        for (Descriptor file : inOrder(module)) {
            XmlElement root = file.root();
            Scope whole = new Scope(module, "");
            readEnvironment(whole, root);
            root.children("interceptor").forEach(each -> readEnvironment(whole, each));
            root.within("interceptors").forEach(each -> readEnvironment(whole, each));
            root.children("session", "message-driven").forEach(bean -> readBinding(module, bean));
            root.within("enterprise-beans").forEach(bean -> readBean(module, bean));
            for (XmlElement broker : root.children("server")) {
                broker.within("jms-destinations").forEach(each -> readBrokerEntries(whole, each));
            }
            for (XmlElement binding : root.within("assembly-descriptor")) {
                if (binding.tag().equals("resource-adapter-binding")) {
                    into.bean(module, binding.text("ejb-name"))
                            .set(Fact.ADAPTER, binding.text("resource-adapter-name"));
                }
            }
        }
    }

    /** Reads a bean of {@code ibm-ejb-jar-bnd.xml}. */
    private void readBinding(AppModule module, XmlElement element) {
        Bean bean = into.bean(module, element.attribute("name"));
        for (XmlElement adapter : element.children("jca-adapter")) {
            bean.set(Fact.SPECIFICATION, adapter.attribute("activation-spec-binding-name"));
            bean.set(Fact.DESTINATION_BINDING, adapter.attribute("destination-binding-name"));
            bean.elements().add(adapter);
        }
        readEnvironment(bean.scope(), element);
    }

    private void readBean(AppModule module, XmlElement element) {
        Bean bean = into.bean(module, element.text("ejb-name"));
        bean.elements().add(element);
        bean.set(Fact.TAG, element.tag().matches("session|message-driven") ? element.tag() : "");
        bean.set(Fact.CLASS, element.text("ejb-class"));
        bean.set(Fact.SESSION_TYPE, element.text("session-type"));
        bean.set(Fact.LISTENER_INTERFACE, element.text("messaging-type"));
        bean.set(Fact.DESTINATION_TYPE, element.text("message-destination-type"));
        bean.set(Fact.DESTINATION, element.text("destination-jndi-name", "mapped-name"));
        bean.set(Fact.DESTINATION, link(element, linked));
        bean.set(Fact.LINK, link(element, linkedByLiberty));
        for (XmlElement property : element.within("activation-config")) {
            String name = property.text("activation-config-property-name");
            if (!name.isEmpty()) {
                bean.activation()
                        .putIfAbsent(name, property.text("activation-config-property-value"));
            }
        }
        readEnvironment(bean.scope(), element);
    }

    private void readEnvironment(Scope scope, XmlElement environment) {
        environment
                .children("resource-ref", "resource-env-ref", "message-destination-ref")
                .forEach(element -> readReference(scope, element));
        environment
                .children("jms-destination", "jms-connection-factory")
                .forEach(element -> readDefinition(scope, element));
    }

    private void readReference(Scope scope, XmlElement element) {
        String name =
                element.attribute("name")
                        + element.text(
                                "res-ref-name",
                                "resource-env-ref-name",
                                "message-destination-ref-name");
        Reference reference = into.reference(scope, name, element.file().path());
        reference.add(element);
        int rank = rank(element.file());
        reference.declare(
                element.text("res-type", "resource-env-ref-type", "message-destination-type"),
                true);
        if (rank <= 1) {
            reference.target(
                    rank == 0 ? Source.BINDING : Source.OTHER_BINDING,
                    element.attribute("binding-name")
                            + element.text("lookup-name", "jndi-name", "mapped-name"));
        } else {
            reference.target(Source.LOOKUP, element.text("lookup-name"));
            reference.target(Source.MAPPED_NAME, element.text("mapped-name"));
            reference.target(Source.LINK, link(element, linked));
        }
    }

    private void readDefinition(Scope scope, XmlElement element) {
        Definition definition =
                into.definition(
                        scope, JndiName.ofDeclaration(element.text("name")), element.file().path());
        definition.elements().add(element);
        Definition.SETTINGS.forEach(
                setting -> definition.set(setting, element.text(Definition.tag(setting))));
        if (element.tag().equals("jms-connection-factory")) {
            definition.set("interfaceName", ResourceKind.FACTORY.type());
        }
        for (XmlElement property : element.children("property")) {
            definition.properties().putIfAbsent(property.text("name"), property.text("value"));
        }
    }

    /** Reads a queue or topic of {@code *-jms.xml}. */
    private void readBrokerEntries(Scope scope, XmlElement destination) {
        ResourceKind kind =
                destination.tag().equals("jms-topic") ? ResourceKind.TOPIC : ResourceKind.QUEUE;
        for (XmlElement entry : destination.children("entry")) {
            Definition definition =
                    into.definition(
                            scope,
                            JndiName.ofLookup(entry.attribute("name")),
                            destination.file().path());
            definition.elements().add(destination);
            definition.set("interfaceName", kind.type());
            definition.set("destinationName", destination.attribute("name"));
            for (XmlElement selector : destination.children("selector")) {
                definition.properties().put("selector", selector.attribute("string"));
            }
            if (destination.text("durable").equals("false")) {
                definition.properties().put("durable", "false");
            }
        }
    }
}
