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
import io.mpreg.cli.jms.declaration.Server;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Listener;
import io.mpreg.cli.jms.wiring.Resource;
import io.mpreg.cli.jms.wiring.Wiring;
import io.mpreg.cli.jms.wiring.Wiring.Defined;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Liberty's configuration for an application. Ids follow from JNDI names, so that Liberty merges
 * what the drop-ins of two applications have in common.
 */
final class LibertyDropIn {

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
            Definition definition = defined.definition();
            if (definition.isOfBrokerFile()) {
                bound.put(definition.name(), defined.resource());
            } else if (definition.name().isOfServer()) {
                refuse(definition.name(), definition.place());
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

        String tag =
                switch (resource.kind()) {
                    case FACTORY -> "jmsConnectionFactory";
                    case TOPIC -> "jmsTopic";
                    default -> "jmsQueue";
                };
        XmlElement element = element(tag, id(name));
        set(element, "jndiName", name.relative());
        properties(element, properties(resource));
    }

    private void refer(Reference reference, JndiName target) {
        Map<Source, String> given = reference.targets();
        String followed = given.getOrDefault(Source.BINDING, given.getOrDefault(Source.LOOKUP, ""));
        JndiName name = reference.name();
        boolean arrives;
        if (name.isOfServer()) {
            refuse(name, reference.place());
            return;
        } else if (!followed.isEmpty()) {
            arrives = followed.equals(spelled(target));
        } else if (target.equals(JndiName.DEFAULT_FACTORY)) {
            arrives = reference.type().equals(ResourceKind.FACTORY.type());
        } else {
            // Without a target, Liberty looks for a definition or a name that equals the
            // reference's.
            arrives = target.equals(name) || name.relative().equals(spelled(target));
        }
        if (!arrives) {
            edits.redirect(reference, spelled(target));
        }
    }

    private void refuse(JndiName name, String place) {
        findings.problem(
                place,
                "Liberty refuses an application that declares %s; rename it to java:global/%s"
                        .formatted(name, name.relative()));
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
        String named = bean.get(Fact.SPECIFICATION);
        String id =
                named.isEmpty()
                        ? application.ear().map(ear -> ear.name() + "/").orElse("")
                                + bean.module().name()
                                + "/"
                                + bean.name()
                        : named;
        // A specification that a binding names may serve several beans.
        boolean alone =
                named.isEmpty()
                        || wiring.listeners().stream()
                                        .filter(
                                                other ->
                                                        other.bean()
                                                                .get(Fact.SPECIFICATION)
                                                                .equals(named))
                                        .count()
                                == 1;
        Map<String, String> properties = new TreeMap<>();
        if (!wiring.objectFilter().isEmpty()) {
            properties.put("objectFilter", wiring.objectFilter());
        }
        adoptPropertiesForWildFly(bean);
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
        List<String> followed = followedDestinations(bean);
        String destination = spelled(listener.destination());
        if (followed.isEmpty() && alone && bound.containsKey(listener.destination())) {
            properties.put("destinationRef", id(listener.destination()));
        } else if (!followed.equals(List.of(destination))) {
            redirect(bean, destination);
        }
        properties(
                specifications.computeIfAbsent(id, key -> element("jmsActivationSpec", key)),
                properties);
    }

    private void adoptPropertiesForWildFly(Bean bean) {
        bean.elements().stream()
                .filter(element -> !Server.LIBERTY.reads(element.file()))
                .flatMap(element -> element.within("activation-config").stream())
                .filter(property -> property.tag().equals("activation-config-property"))
                .forEach(
                        property ->
                                edits.activate(
                                        bean,
                                        property.text("activation-config-property-name"),
                                        property.text("activation-config-property-value")));
    }

    /** Returns the names that Liberty waits for, or passes to the adapter. */
    private static List<String> followedDestinations(Bean bean) {
        String lookup = bean.property("destinationLookup");
        return Stream.of(
                        bean.facts().getOrDefault(Fact.DESTINATION_BINDING, bean.get(Fact.LINK)),
                        lookup.isEmpty() ? bean.property("destination") : lookup)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private void redirect(Bean bean, String destination) {
        edits.activate(bean, "destinationLookup", destination);
        if (!bean.property("destination").isEmpty()) {
            edits.activate(bean, "destination", destination);
        }
        for (XmlElement element : bean.elements()) {
            element.children("message-destination-link").forEach(XmlElement::remove);
            if (!element.attribute("destination-binding-name").isEmpty()) {
                element.withAttribute("destination-binding-name", destination);
            }
        }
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
                && defined.definition().elements().stream()
                        .map(XmlElement::file)
                        .allMatch(file -> Server.LIBERTY.reads(file) && !file.isFragment())
                && defined.definition()
                        .setting("destinationName")
                        .equals(defined.resource().literalName());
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
        Resource resource = defined.resource();
        edits.redefine(defined.definition(), resource, properties(resource));
    }

    /* Sessions outside JTA may be transacted, as with Liberty's own engine. */
    private static Map<String, String> properties(Resource resource) {
        Map<String, String> properties = new TreeMap<>(resource.allProperties());
        if (resource.kind() == ResourceKind.FACTORY) {
            properties.putIfAbsent("localTransactions", "true");
        }
        return properties;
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

    /* Liberty has no escape for the opening of a variable. */
    private void set(XmlElement element, String attribute, String text) {
        if (text.contains("${")) {
            findings.problem(
                    text,
                    "Liberty would read a variable in this %s; leave out the '${'"
                            .formatted(attribute));
        } else {
            element.withAttribute(attribute, text);
        }
    }
}
