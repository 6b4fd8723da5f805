package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.ClassSummary.Trait;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.Definition;
import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.Reference;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.declaration.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The meaning of all names of an application.
 *
 * @param serverNames the names that the server must bind
 * @param targets the name at which each reference ends
 * @param objectFilter empty if the application needs none
 * @param receives whether its code makes consumers, besides its beans
 */
public record Wiring(
        Map<JndiName, Resource> serverNames,
        List<Defined> definitions,
        Map<Reference, JndiName> targets,
        List<Listener> listeners,
        String objectFilter,
        boolean receives) {

    /** A definition of the application, with the resource that it becomes. */
    public record Defined(Definition definition, Resource resource) {}

    /** Resolves all names, and records what it assumes or cannot resolve. */
    public static Wiring of(
            Application application, Declarations declarations, Choices given, Findings findings) {
        Choices choices = withClients(application, given, findings);
        NameResolver names = new NameResolver(declarations, choices, findings);
        choices.resources()
                .forEach(
                        (name, resource) ->
                                declare(application, declarations, names, name, resource));
        for (Reference reference : declarations.references()) {
            ResourceKind.of(reference.type()).ifPresent(kind -> names.follow(reference, kind));
        }
        for (Declarations.Lookup lookup : declarations.lookups()) {
            names.resolve(
                    lookup.scope(),
                    JndiName.ofLookup(lookup.name()),
                    lookup.kind(),
                    lookup.place());
        }
        List<Listener> listeners =
                new Listeners(application, declarations, choices, names, findings).find();
        Map<JndiName, Resource> serverNames = names.serverNames();
        serverNames.replaceAll((name, resource) -> asOnArtemis(name, resource));
        List<Defined> definitions = new ArrayList<>();
        Definitions converter = new Definitions(choices, findings);
        for (Definition definition : declarations.definitions()) {
            converter
                    .convert(definition)
                    .ifPresent(resource -> definitions.add(new Defined(definition, resource)));
        }
        OwnPackages own = new OwnPackages(application, listeners);
        own.with(Trait.USES_JAVAX_JMS).stream()
                .findFirst()
                .ifPresent(
                        type ->
                                findings.problem(
                                        type.name(),
                                        "it uses javax.jms, which the servers of Jakarta EE 10 lack;"
                                                + " compile or convert the application for jakarta.jms"));
        Wiring wiring =
                new Wiring(
                        serverNames,
                        definitions,
                        names.targets(),
                        listeners,
                        objectFilter(own, choices, findings),
                        !own.with(Trait.RECEIVES).isEmpty() || !choices.objectFilter().isEmpty());
        wiring.noteMerges(choices, findings);
        serverNames.forEach(
                (name, resource) -> {
                    if (resource.kind() == ResourceKind.FACTORY
                            && name.text().startsWith("java:jboss/exported/")) {
                        findings.note(
                                name.text(),
                                "it works only inside the server; give remote clients a jndi.properties (docs/how-to/jms.md)");
                    }
                });
        return wiring;
    }

    /** Takes each name that an application client shares with the beans as if an option gave it. */
    private static Choices withClients(Application application, Choices given, Findings findings) {
        Map<JndiName, Resource> all = new LinkedHashMap<>(given.resources());
        for (Definition definition : Declarations.ofClients(application)) {
            if (!definition.name().isLocal()) {
                new Definitions(given, findings)
                        .convert(definition)
                        .ifPresent(resource -> all.putIfAbsent(definition.name(), resource));
            }
        }
        return given.withResources(all);
    }

    /** Makes the name of an option known, whether the application declares it or not. */
    private static void declare(
            Application application,
            Declarations declarations,
            NameResolver names,
            JndiName name,
            Resource resource) {
        List<AppModule> modules =
                application.modules().stream()
                        .filter(module -> module.type() != AppModule.Type.EAR)
                        .limit(name.isLocal() ? Long.MAX_VALUE : 1)
                        .toList();
        for (AppModule module : modules) {
            Scope scope = new Scope(module, "");
            if (!name.isOfServer()
                    && declarations.findDefinition(scope, name).isEmpty()
                    && declarations.findReference(scope, name).isEmpty()) {
                declarations
                        .reference(scope, name.text(), "an option")
                        .declare(resource.kind().type(), true);
            }
            names.resolve(scope, name, resource.kind(), "an option");
        }
    }

    /* These factories of WildFly's standard configuration join no transaction. */
    private static Resource asOnArtemis(JndiName name, Resource resource) {
        return name.text()
                                .matches(
                                        "java:(/ConnectionFactory|jboss/exported/jms/RemoteConnectionFactory)")
                        && resource.kind() == ResourceKind.FACTORY
                ? new Resource(
                        ResourceKind.FACTORY,
                        "",
                        Map.of("transactional", "false", "localTransactions", "true"))
                : resource;
    }

    private static String objectFilter(OwnPackages own, Choices choices, Findings findings) {
        if (!choices.objectFilter().isEmpty() || own.with(Trait.USES_OBJECT_MESSAGES).isEmpty()) {
            return choices.objectFilter();
        }
        String filter = own.objectFilter();
        findings.note(
                own.with(Trait.USES_OBJECT_MESSAGES).get(0).name(),
                "it uses ObjectMessage, whose bodies may have the JDK's value classes"
                        + (filter.isEmpty() ? "" : " and " + filter)
                        + "; --object-filter chooses others");
        return filter;
    }

    /** Returns each name with its resource, for the user. */
    public Map<JndiName, Resource> resources() {
        Map<JndiName, Resource> all = new LinkedHashMap<>();
        definitions.forEach(each -> all.put(each.definition().name(), each.resource()));
        all.putAll(serverNames);
        return all;
    }

    /** Tells of names that the old broker may have kept apart. */
    private void noteMerges(Choices choices, Findings findings) {
        Map<Resource, JndiName> first = new HashMap<>();
        serverNames.forEach(
                (name, resource) -> {
                    if (resource.kind() == ResourceKind.FACTORY
                            || choices.resources().containsKey(name)
                            || name.equals(resource.ownName())) {
                        return;
                    }
                    JndiName other = first.putIfAbsent(resource, name);
                    if (other != null) {
                        findings.note(
                                name.text(),
                                "it is the %s, like %s; --%s %s=NAME keeps them apart"
                                        .formatted(resource, other, resource.kind().word(), name));
                    }
                });
    }
}
