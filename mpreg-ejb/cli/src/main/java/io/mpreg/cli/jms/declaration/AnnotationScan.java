package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.Annotated;
import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.ClassSummary;
import io.mpreg.cli.jms.declaration.Bean.Fact;
import io.mpreg.cli.jms.declaration.Declarations.Lookup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the declarations in the classes of one module. */
final class AnnotationScan {
    private final Declarations into;
    private final Application application;
    private final AppModule module;

    AnnotationScan(Declarations into, Application application, AppModule module) {
        this.into = into;
        this.application = application;
        this.module = module;
    }

    void read() {
        if (module.type() != AppModule.Type.EAR && !module.ignoresBeanAnnotations()) {
            module.classes().forEach(this::readBean);
        }
        // A bean has the declarations of its superclasses, which may be in another archive.
        Map<String, List<Scope>> users = new LinkedHashMap<>();
        for (Bean bean : into.beans(module)) {
            for (String name : application.hierarchy(bean.get(Fact.CLASS))) {
                users.computeIfAbsent(name, unused -> new ArrayList<>()).add(bean.scope());
            }
            application.find(bean.get(Fact.CLASS)).stream()
                    .flatMap(
                            type ->
                                    type
                                            .annotations(
                                                    "org.jboss.ejb3.annotation.ResourceAdapter")
                                            .stream())
                    .forEach(adapter -> bean.set(Fact.ADAPTER, adapter.text("value")));
        }
        users.forEach(
                (name, scopes) ->
                        application
                                .find(name)
                                .ifPresent(type -> scopes.forEach(scope -> readUses(type, scope))));
        for (ClassSummary type : module.classes()) {
            if (!users.containsKey(type.name()) && !isOfBeanElsewhere(type)) {
                readUses(type, new Scope(module, ""));
            }
        }
    }

    /* The libraries of an EAR are read last, when all beans are known. */
    private boolean isOfBeanElsewhere(ClassSummary type) {
        return module.type() == AppModule.Type.EAR
                && !type.annotations().isEmpty()
                && application.modules().stream()
                        .flatMap(other -> into.beans(other).stream())
                        .anyMatch(
                                bean ->
                                        application
                                                .hierarchy(bean.get(Fact.CLASS))
                                                .contains(type.name()));
    }

    private void readBean(ClassSummary type) {
        for (Annotated found : type.annotations()) {
            if (!found.annotation()
                    .matches("jakarta\\.ejb\\.(MessageDriven|Stateless|Stateful|Singleton)")) {
                continue;
            }
            String kind = found.annotation().substring("jakarta.ejb.".length());
            String name = found.text("name");
            Bean bean =
                    into.bean(
                            module, name.isEmpty() ? type.name().replaceFirst(".*[.$]", "") : name);
            bean.set(Fact.CLASS, type.name());
            if (kind.equals("MessageDriven")) {
                bean.set(Fact.TAG, "message-driven");
                bean.set(Fact.LISTENER_INTERFACE, found.text("messageListenerInterface"));
                bean.set(Fact.DESTINATION, found.text("mappedName"));
                for (Annotated property : found.nested("activationConfig")) {
                    bean.activation()
                            .putIfAbsent(
                                    property.text("propertyName"), property.text("propertyValue"));
                }
            } else {
                bean.set(Fact.TAG, "session");
                bean.set(Fact.SESSION_TYPE, kind);
            }
        }
    }

    private void readUses(ClassSummary type, Scope scope) {
        String place = type.name();
        type.lookups()
                .forEach(
                        (name, cast) ->
                                ResourceKind.of(cast)
                                        .map(kind -> new Lookup(scope, name, kind, place))
                                        .ifPresent(into::add));
        for (Annotated found : type.annotations("jakarta.jms.JMSConnectionFactory")) {
            into.add(new Lookup(scope, found.text("value"), ResourceKind.FACTORY, place));
        }
        if (module.ignoresAnnotations()) {
            return;
        }
        for (Annotated found : type.annotations()) {
            switch (found.annotation()) {
                case "jakarta.annotation.Resource" -> readResource(found, scope, place);
                case "jakarta.jms.JMSDestinationDefinition" -> readDefinition(found, scope, place);
                case "jakarta.jms.JMSConnectionFactoryDefinition" ->
                        readDefinition(found, scope, place)
                                .set("interfaceName", ResourceKind.FACTORY.type());
                default -> {}
            }
        }
    }

    private void readResource(Annotated found, Scope scope, String className) {
        String name = found.text("name");
        String type = found.text("type");
        Reference reference =
                into.reference(
                        scope, name.isEmpty() ? className + "/" + found.member() : name, className);
        reference.declare(
                type.isEmpty() || type.equals("java.lang.Object") ? found.memberType() : type,
                !name.isEmpty());
        reference.target(Reference.Source.LOOKUP, found.text("lookup"));
        reference.target(Reference.Source.MAPPED_NAME, found.text("mappedName"));
    }

    private Definition readDefinition(Annotated found, Scope scope, String place) {
        Definition definition =
                into.definition(scope, JndiName.ofDeclaration(found.text("name")), place);
        Definition.SETTINGS.forEach(setting -> definition.set(setting, found.text(setting)));
        for (String property : found.texts("properties")) {
            String[] parts = property.split("=", 2);
            definition
                    .properties()
                    .putIfAbsent(parts[0].strip(), parts.length == 2 ? parts[1] : "");
        }
        return definition;
    }
}
