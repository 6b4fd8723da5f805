package io.mpreg.cli.jms.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.jms.declaration.Bean;
import io.mpreg.cli.jms.declaration.Bean.Fact;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.Definition;
import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.Reference;
import io.mpreg.cli.jms.declaration.Reference.Source;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Listener;
import io.mpreg.cli.jms.wiring.Resource;
import io.mpreg.cli.jms.wiring.Wiring;
import io.mpreg.cli.jms.wiring.Wiring.Defined;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Liberty's configuration for an application. Ids follow from JNDI names, so that Liberty merges
 * what the drop-ins of two applications have in common.
 */
final class LibertyDropIn {
    private static final String DOLLAR = "mpreg-jms.dollar";

    private final Application application;
    private final Declarations declarations;
    private final Wiring wiring;
    private final DescriptorEdits edits;
    private final Findings findings;
    private final Descriptor file = Descriptor.create("", "server.xml", "<server/>");
    private final Map<JndiName, Resource> bound;
    private final Map<String, XmlElement> specifications = new LinkedHashMap<>();

    LibertyDropIn(
            Application application,
            Declarations declarations,
            Wiring wiring,
            DescriptorEdits edits,
            Findings findings) {
        this.application = application;
        this.declarations = declarations;
        this.wiring = wiring;
        this.edits = edits;
        this.findings = findings;
        this.bound = new LinkedHashMap<>(wiring.serverNames());
    }

    String write() {
        set(
                file.root(),
                "description",
                application.fileName() + " on MPREG, by mpreg jms configure");
        for (Defined defined : wiring.definitions()) {
            if (defined.definition().name().isOfServer()) {
                bound.put(defined.definition().name(), defined.resource());
            }
        }
        bound.forEach(this::bind);
        wiring.targets().forEach(this::refer);
        wiring.listeners().forEach(this::activate);
        define(
                wiring.definitions().stream()
                        .filter(each -> !each.definition().isOfBrokerFile())
                        .toList());
        declarations.lookups().forEach(this::check);
        if (!wiring.objectFilter().isEmpty() && wiring.receives()) {
            properties(
                    element("resourceAdapter", Resource.ADAPTER),
                    Map.of("objectFilter", wiring.objectFilter()));
            findings.note(
                    application.fileName(),
                    "all factories share the adapter's objectFilter; if a second application sets it,"
                            + " give both the same --object-filter");
        }
        return new String(file.bytes(), UTF_8);
    }

    private static String id(JndiName name) {
        return Resource.ADAPTER + "." + Resource.word(name.relative());
    }

    /** Returns a name as Liberty can look it up. */
    private static String spelled(JndiName name) {
        return name.isOfServer() ? name.relative() : name.text();
    }

    private void bind(JndiName name, Resource resource) {
        Map<String, String> properties = new TreeMap<>(resource.allProperties());
        String tag =
                switch (resource.kind()) {
                    case FACTORY -> "jmsConnectionFactory";
                    case TOPIC -> "jmsTopic";
                    default -> "jmsQueue";
                };
        if (resource.kind() == ResourceKind.FACTORY) {
            properties.putIfAbsent("localTransactions", "true");
        }
        XmlElement element = element(tag, id(name));
        set(element, "jndiName", name.relative());
        properties(element, properties);
    }

    private void refer(Reference reference, JndiName target) {
        Map<Source, String> given = reference.targets();
        String followed = given.getOrDefault(Source.BINDING, given.getOrDefault(Source.LOOKUP, ""));
        JndiName name = reference.name();
        boolean arrives;
        if (!followed.isEmpty()) {
            arrives = followed.equals(spelled(target));
        } else if (target.equals(JndiName.DEFAULT_FACTORY)) {
            arrives = reference.type().equals(ResourceKind.FACTORY.type());
        } else {
            // Without a target, Liberty looks for a definition or a name that equals the
            // reference's.
            arrives =
                    !name.isOfServer()
                            && (target.equals(name) || name.relative().equals(spelled(target)));
        }
        if (!arrives) {
            edits.redirect(reference, spelled(target));
        }
    }

    private void check(Declarations.Lookup lookup) {
        JndiName name = JndiName.ofLookup(lookup.name());
        if (name.isOfServer() && !JndiName.isRelative(lookup.name())) {
            findings.problem(
                    lookup.place(),
                    "the code looks up %s, which only WildFly can bind; change it to %s"
                            .formatted(lookup.name(), name.relative()));
        }
    }

    private void activate(Listener listener) {
        Bean bean = listener.bean();
        String id = bean.get(Fact.SPECIFICATION);
        boolean own = id.isEmpty();
        if (own) {
            id =
                    application.ear().map(ear -> ear.name() + "/").orElse("")
                            + bean.module().name()
                            + "/"
                            + bean.name();
        }
        XmlElement specification =
                specifications.computeIfAbsent(id, key -> element("jmsActivationSpec", key));
        Map<String, String> properties = new TreeMap<>();
        if (!wiring.objectFilter().isEmpty()) {
            properties.put("objectFilter", wiring.objectFilter());
        }
        // A specification that a binding names may serve several beans.
        boolean alone =
                own
                        || wiring.listeners().stream()
                                        .filter(
                                                other ->
                                                        other.bean()
                                                                .get(Fact.SPECIFICATION)
                                                                .equals(
                                                                        bean.get(
                                                                                Fact
                                                                                        .SPECIFICATION)))
                                        .count()
                                == 1;
        listener.additions()
                .forEach(
                        (property, value) -> {
                            if (property.equals("connectionFactoryLookup")) {
                                String factory = spelled(new JndiName(value));
                                if (!factory.equals(bean.activation().get(property))) {
                                    edits.activate(bean, property, factory);
                                }
                            } else if (alone) {
                                properties.put(property, value);
                            } else {
                                edits.activate(bean, property, value);
                            }
                        });
        String destination = spelled(listener.destination());
        String binding = bean.get(Fact.DESTINATION_BINDING);
        String property =
                bean.property(
                        bean.property("destinationLookup").isEmpty()
                                ? "destination"
                                : "destinationLookup");
        if (binding.isEmpty()
                && property.isEmpty()
                && alone
                && bound.containsKey(listener.destination())) {
            properties.put("destinationRef", id(listener.destination()));
        } else if (!(property.isEmpty() ? binding : property).equals(destination)
                || !(binding.isEmpty() || binding.equals(destination))) {
            edits.activate(bean, "destinationLookup", destination);
            if (!bean.property("destination").isEmpty()) {
                // Liberty would wait for an administered object of that name.
                edits.activate(bean, "destination", destination);
            }
            bean.elements().stream()
                    .filter(element -> !element.attribute("destination-binding-name").isEmpty())
                    .forEach(
                            element ->
                                    element.withAttribute("destination-binding-name", destination));
        }
        properties(specification, properties);
    }

    private void define(List<Defined> definitions) {
        List<Defined> open = definitions.stream().filter(each -> !isComplete(each)).toList();
        if (open.isEmpty()) {
            return;
        }
        // Liberty's client makes such destinations, and the adapter takes them by their names.
        if (application.changes().isEmpty()
                && open.stream().allMatch(LibertyDropIn::suitsOwnClient)) {
            file.root().add("featureManager").with("feature", "messagingClient-3.0");
        } else {
            open.forEach(this::redefine);
        }
    }

    private static boolean isNamed(Defined defined) {
        return defined.resource().kind() != ResourceKind.FACTORY
                && defined.definition()
                        .setting("destinationName")
                        .equals(defined.resource().name());
    }

    private static boolean isComplete(Defined defined) {
        return isNamed(defined)
                && defined.definition().setting("resourceAdapter").equals(Resource.ADAPTER);
    }

    private static boolean suitsOwnClient(Defined defined) {
        return isNamed(defined)
                && defined.definition().setting("resourceAdapter").matches("|wasJms")
                && defined.definition().properties().isEmpty();
    }

    private void redefine(Defined defined) {
        Definition definition = defined.definition();
        Resource resource = defined.resource();
        boolean factory = resource.kind() == ResourceKind.FACTORY;
        List<XmlElement> elements =
                definition.elements().stream()
                        .filter(element -> !element.file().name().contains("/jboss-"))
                        .toList();
        if (elements.isEmpty()) {
            elements =
                    edits
                            .environments(definition.scope(), definition.name(), definition.place())
                            .stream()
                            .map(
                                    environment ->
                                            environment.add(
                                                    factory
                                                            ? "jms-connection-factory"
                                                            : "jms-destination"))
                            .toList();
        }
        Map<String, String> properties = new TreeMap<>(resource.allProperties());
        if (factory) {
            properties.putIfAbsent("localTransactions", "true");
        }
        for (XmlElement element : elements) {
            edits.upgrade(element.file());
            element.with("name", DescriptorEdits.declared(definition.name()))
                    .with(
                            "interface-name",
                            definition.setting("interfaceName").replace("javax.", "jakarta."))
                    .with("resource-adapter", Resource.ADAPTER);
            if (!factory) {
                element.with("destination-name", resource.name());
            }
            element.children("property").forEach(XmlElement::remove);
            properties.forEach(
                    (name, value) ->
                            element.add("property").with("name", name).with("value", value));
        }
    }

    private XmlElement element(String tag, String id) {
        XmlElement element = file.root().add(tag);
        set(element, "id", id);
        return element;
    }

    private void properties(XmlElement owner, Map<String, String> properties) {
        XmlElement element = owner.child("properties." + Resource.ADAPTER);
        properties.forEach((name, value) -> set(element, name, value));
    }

    /* Liberty has no escape for the opening of a variable, but a variable can supply its dollar. */
    private void set(XmlElement element, String attribute, String text) {
        if (text.contains("${") && file.root().children("variable").isEmpty()) {
            file.root().add("variable").withAttribute("name", DOLLAR).withAttribute("value", "$");
        }
        element.withAttribute(attribute, text.replace("${", "${" + DOLLAR + "}{"));
    }
}
