package io.mpreg.cli.jms.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.jms.declaration.Bean;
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
import io.mpreg.cli.terminal.Formats;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * WildFly's configuration for an application, as a script that can be repeated. A definition
 * becomes a reference to an object of the server: else WildFly would start another adapter for it,
 * without the properties and the recovery of the first, and only for one application.
 */
final class WildFlyScript {
    private static final String ADAPTER =
            "/subsystem=resource-adapters/resource-adapter=" + Resource.ADAPTER;

    private final Application application;
    private final Declarations declarations;
    private final Wiring wiring;
    private final DescriptorEdits edits;
    private final Findings findings;
    private final StringBuilder script = new StringBuilder();

    WildFlyScript(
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
    }

    String write() {
        comment(application.fileName() + " on MPREG, by mpreg jms configure. It can be run again.");
        comment(
                "Run it after mpreg install --jms, with the server stopped:  bin/jboss-cli.sh -Dconfig=standalone.xml --file=FILE");
        line("embed-server --server-config=${config:standalone-mpreg.xml} --std-out=discard");
        Map<JndiName, Runnable> objects = new LinkedHashMap<>();
        wiring.serverNames()
                .forEach(
                        (name, resource) ->
                                objects.put(name, () -> bind(name, resource, Map.of())));
        for (Wiring.Defined defined : wiring.definitions()) {
            if (defined.definition().elements().stream()
                    .anyMatch(element -> element.file().isFragment())) {
                redefine(defined.definition(), defined.resource());
                continue;
            }
            JndiName name = define(defined.definition(), defined.resource());
            objects.put(
                    name, () -> bind(name, defined.resource(), defined.definition().settings()));
        }
        objects.values().forEach(Runnable::run);
        wiring.targets().forEach(this::refer);
        wiring.listeners().forEach(this::activate);
        emptyBrokerFiles();
        allowClasses();
        overlay();
        line("stop-embedded-server");
        if (script.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .anyMatch(line -> !line.matches("\\p{ASCII}*"))) {
            findings.note(
                    application.fileName(),
                    "a name is not ASCII; run the script with LC_ALL=C.UTF-8");
        }
        return script.toString();
    }

    /** Returns the name under which the server binds what a definition describes. */
    private JndiName define(Definition definition, Resource resource) {
        JndiName name = definition.name();
        if (resource.properties().values().stream()
                .anyMatch(value -> value.matches("(?s).*[\r\n].*"))) {
            findings.problem(
                    definition.place(),
                    "WildFly does not keep the line break in a value of %s; remove it"
                            .formatted(name));
        }
        if (definition.isOfBrokerFile()) {
            return name;
        }
        JndiName target = resource.ownName();
        if (resource.kind() == ResourceKind.FACTORY) {
            String owner =
                    (name.isShared() ? "" : application.fileName() + "/")
                            + (name.isLocal() ? definition.scope().module().name() + "/" : "")
                            + (name.isOfComponent() ? definition.scope().bean() + "/" : "");
            target =
                    new JndiName(
                            "java:/%s/factory/%s"
                                    .formatted(Resource.ADAPTER, Resource.word(owner + name)));
        }
        definition.elements().stream()
                .filter(element -> Server.WILDFLY.reads(element.file()))
                .forEach(XmlElement::remove);
        edits.addReference(
                definition.scope(), name, resource.kind(), target.text(), definition.place());
        if (name.isOfServer()) {
            removeIfPresent(address(name, resource.kind()));
        }
        return target;
    }

    /** Overrides a definition that cannot be removed. */
    private void redefine(Definition definition, Resource resource) {
        Map<String, String> properties = resource.allProperties();
        if (resource.kind() != ResourceKind.FACTORY) {
            edits.redefine(definition, resource, properties)
                    .forEach(element -> element.with("class-name", className(resource)));
            return;
        }
        if (!wiring.objectFilter().isEmpty()) {
            properties.putIfAbsent("objectFilter", wiring.objectFilter());
        }

        edits.redefine(definition, resource, properties);
        findings.note(
                definition.place(),
                "%s does not get the adapter's properties, as it is in a fragment; move it to web.xml"
                        .formatted(definition.name()));
    }

    private static String className(Resource resource) {
        return "io.mpreg.jms."
                + switch (resource.kind()) {
                    case FACTORY -> "adapter.MpregManagedConnectionFactory";
                    case TOPIC -> "destination.MpregTopic";
                    default -> "destination.MpregQueue";
                };
    }

    private static String address(JndiName name, ResourceKind kind) {
        return ADAPTER
                + (kind == ResourceKind.FACTORY ? "/connection-definitions=" : "/admin-objects=")
                + Resource.word(name.text().substring("java:".length()));
    }

    private void bind(JndiName name, Resource resource, Map<String, String> settings) {
        String address = address(name, resource.kind());
        String attributes = "class-name=" + className(resource);
        if (resource.kind() == ResourceKind.FACTORY) {
            attributes +=
                    pool("min", settings, 0)
                            + pool("max", settings, 200)
                            + recovery(resource.properties());
        }
        line("");
        if (resource.name().matches("[\\w./-]+")) {
            line(
                    "if (outcome == success && result != \"%s\") of %s/config-properties=%sName:read-attribute(name=value)"
                            .formatted(resource.name(), address, resource.kind().word()));
            line(
                    "  echo CHANGED: a JNDI name now means the %s, for other applications too."
                            .formatted(resource));
            line("end-if");
        }
        removeIfPresent(address);
        line("%s:add(jndi-name=%s,%s)".formatted(address, quoted(name.text()), attributes));
        resource.allProperties()
                .forEach(
                        (property, value) ->
                                line(
                                        "%s/config-properties=%s:add(value=%s)"
                                                .formatted(address, property, quoted(value))));
    }

    /* WildFly recovers only with credentials. Without a url the adapter ignores them. */
    private static String recovery(Map<String, String> properties) {
        return ",recovery-username=%s,recovery-password=%s"
                .formatted(
                        quoted(properties.getOrDefault("userName", "none")),
                        quoted(properties.getOrDefault("password", "none")));
    }

    private static String pool(String bound, Map<String, String> settings, int otherwise) {
        String size = settings.getOrDefault(bound + "PoolSize", "");
        return ",%s-pool-size=%s"
                .formatted(bound, size.matches("[1-9]\\d{0,8}") ? size : otherwise);
    }

    private void refer(Reference reference, JndiName target) {
        String followed =
                Stream.of(Source.BINDING, Source.LOOKUP, Source.MAPPED_NAME)
                        .map(source -> reference.targets().getOrDefault(source, ""))
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse("");
        boolean arrives;
        if (followed.isEmpty()) {
            arrives =
                    target.equals(reference.name())
                            || (reference.type().equals(ResourceKind.FACTORY.type())
                                    && target.equals(JndiName.DEFAULT_FACTORY));
        } else {
            arrives = JndiName.ofDeclaration(followed).equals(target);
        }
        // The libraries of an EAR have no environment; their relative names are the server's.
        boolean inLibrary =
                reference.scope().module().type() == AppModule.Type.EAR
                        && JndiName.ofLookup(followed).equals(target);
        if (!arrives && !inLibrary) {
            edits.redirect(reference, target.text());
        }
    }

    private void activate(Listener listener) {
        Bean bean = listener.bean();
        String given =
                bean.activation()
                        .getOrDefault(
                                "destinationLookup",
                                bean.activation().getOrDefault("destination", ""));
        if (given.isBlank() || !JndiName.ofLookup(given).equals(listener.destination())) {
            edits.activate(bean, "destinationLookup", listener.destination().text());
        }
        listener.additions()
                .forEach(
                        (property, value) -> {
                            if (!value.equals(bean.activation().get(property))) {
                                edits.activate(bean, property, value);
                            }
                        });
        if (!declarations.adapter(bean).matches("|" + Resource.ADAPTER + "(\\.rar)?")) {
            edits.chooseAdapter(bean);
        }
    }

    /* Such a file needs Artemis. The adapter binds its entries now. */
    private void emptyBrokerFiles() {
        application.modules().stream()
                .flatMap(module -> module.descriptors().stream())
                .map(Descriptor::root)
                .filter(root -> root.tag().equals("messaging-deployment"))
                .forEach(root -> root.children().forEach(XmlElement::remove));
    }

    /** Adds to the adapter's filter, which all applications share. */
    private void allowClasses() {
        String filter = wiring.objectFilter();
        if (filter.isEmpty()) {
            return;
        }
        String address = ADAPTER + "/config-properties=objectFilter";
        String read = address + ":read-attribute(name=value)";
        String lacks =
                "(?!(.*;)?%s(?![A-Za-z0-9_.*]))"
                        .formatted(
                                filter.replaceAll("[^\\w;.*]", "?")
                                        .replaceAll("[.*]", "[$0]")
                                        .replace('?', '.'));
        line("");
        line("if (outcome != success) of " + address + ":read-resource");
        line("  " + address + ":add(value=" + quoted(filter) + ")");
        line("end-if");
        // A variable is replaced only outside quotes, where a limit such as maxdepth=9 is no text.
        if (filter.matches("[\\p{L}\\p{N}_.*!;]+")) {
            line("set present=`" + read + "`");
            line("if (result ~= \"" + lacks + "[^=,]*\") of " + read);
            line("  " + address + ":remove");
            line("  " + address + ":add(value=$present;" + filter + ")");
            line("end-if");
        }
        line("if (result ~= \"" + lacks + ".*\") of " + read);
        line(
                "  echo NOT DONE: add the objectFilter of this script to that of the adapter by hand.");
        line("end-if");
    }

    private void overlay() {
        String address =
                "/deployment-overlay="
                        + Resource.ADAPTER
                        + "."
                        + Resource.word(application.fileName());
        line("");
        removeIfPresent(address);
        if (application.changes().isEmpty()) {
            return;
        }
        line(address + ":add");
        line(address + "/deployment=" + quoted(application.fileName()) + ":add");
        for (Descriptor file : application.changes()) {
            byte[] content = file.bytes();
            line("");
            new String(content, UTF_8).lines().forEach(this::comment);
            line(
                    "%s/content=%s:add(content={bytes=bytes{%s}})"
                            .formatted(
                                    address,
                                    quoted(file.path()),
                                    HexFormat.ofDelimiter(",")
                                            .withPrefix("0x")
                                            .formatHex(content)));
            if (file.isOriginal()) {
                findings.note(
                        file.path(),
                        "an overlay replaces this file with an amended one; configure again whenever it changes");
            }
        }
    }

    private void removeIfPresent(String address) {
        line("if (outcome == success) of " + address + ":read-resource");
        line("  " + address + ":remove");
        line("end-if");
    }

    /** Returns a text as one argument, in which the command line finds no expression. */
    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("`", "\\`")
                        .replace("${", "$${")
                        .replace("$", "\\$")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    /* A backslash at the end would continue the comment on the next line. */
    private void comment(String text) {
        line("# " + Formats.printable(text).replaceFirst("\\\\\\s*$", "\\\\ ."));
    }

    private void line(String text) {
        script.append(text).append('\n');
    }
}
