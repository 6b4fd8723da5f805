package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.declaration.Bean;
import io.mpreg.cli.jms.declaration.Bean.Fact;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the message-driven beans that move to MPREG, and the destination of each. */
final class Listeners {
    private static final String LISTENER = "jakarta.jms.MessageListener";

    private final Application application;
    private final Declarations declarations;
    private final Choices choices;
    private final NameResolver names;
    private final Findings findings;

    Listeners(
            Application application,
            Declarations declarations,
            Choices choices,
            NameResolver names,
            Findings findings) {
        this.application = application;
        this.declarations = declarations;
        this.choices = choices;
        this.names = names;
        this.findings = findings;
    }

    List<Listener> find() {
        List<Bean> beans =
                application.modules().stream()
                        .flatMap(module -> declarations.beans(module).stream())
                        .filter(bean -> bean.get(Fact.TAG).equals("message-driven"))
                        .filter(this::moves)
                        .toList();
        Set<String> unknown = new HashSet<>(choices.destinations().keySet());
        List<Listener> listeners = new ArrayList<>();
        for (Bean bean : beans) {
            unknown.removeAll(List.of(bean.name(), fullName(bean)));
            wire(bean).ifPresent(listeners::add);
        }
        if (!unknown.isEmpty()) {
            throw CommandFailure.wrongUse(
                    "--listen names %s, but the message-driven beans are %s"
                            .formatted(unknown, beans.stream().map(Listeners::fullName).toList()));
        }
        return listeners;
    }

    private static String fullName(Bean bean) {
        return bean.module().name() + "/" + bean.name();
    }

    private boolean moves(Bean bean) {
        String declared = bean.get(Fact.LISTENER_INTERFACE);
        Set<String> types = application.hierarchy(bean.get(Fact.CLASS));
        if (declared.isEmpty() && types.contains("javax.jms.MessageListener")) {
            return false;
        }
        boolean listens =
                (declared.isEmpty() || declared.equals("java.lang.Object"))
                        ? types.contains(LISTENER)
                        : declared.equals(LISTENER);
        String adapter = declarations.adapter(bean);
        if (!listens) {
            findings.note(
                    bean.name(),
                    "it is left alone, as it is no "
                            + LISTENER
                            + " by the classes of this archive");
        } else if (!Definitions.movesToMpreg(adapter)) {
            findings.note(bean.name(), "it stays with the adapter " + adapter);
        }
        return listens && Definitions.movesToMpreg(adapter);
    }

    private Optional<Listener> wire(Bean bean) {
        String written =
                Stream.of(
                                choices.destinations().getOrDefault(fullName(bean), ""),
                                choices.destinations().getOrDefault(bean.name(), ""),
                                bean.get(Fact.DESTINATION_BINDING),
                                bean.property("destinationLookup"),
                                bean.property("destination"),
                                bean.get(Fact.DESTINATION))
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse("");
        if (written.isEmpty()) {
            findings.problem(
                    bean.name(),
                    "the bean names no destination; add --listen %s=JNDI".formatted(bean.name()));
            return Optional.empty();
        }
        Map<String, String> additions = additions(bean);
        return names.resolve(bean.scope(), written, kind(bean), bean.name())
                .map(destination -> new Listener(bean, destination, additions));
    }

    private static ResourceKind kind(Bean bean) {
        String type =
                (bean.property("destinationType") + " " + bean.get(Fact.DESTINATION_TYPE))
                        .toLowerCase(Locale.ROOT);
        if (type.contains("queue")) {
            return ResourceKind.QUEUE;
        }
        return type.contains("topic")
                        || bean.property("subscriptionDurability").matches("(?i)durable.*")
                ? ResourceKind.TOPIC
                : ResourceKind.DESTINATION;
    }

    private Map<String, String> additions(Bean bean) {
        Map<String, String> additions = new LinkedHashMap<>();
        bean.activation()
                .forEach(
                        (property, value) -> {
                            Optional<String> known =
                                    AdapterOptions.spelling(AdapterOptions.ACTIVATION, property);
                            if (known.isEmpty()) {
                                findings.note(bean.name(), AdapterOptions.withoutEffect(property));
                            } else if (!known.get().equals(property)
                                    && !known.get()
                                            .matches("destination(Lookup)?|userName|password")) {
                                additions.put(known.get(), value);
                            }
                        });
        String user = bean.property("userName") + bean.property("user");
        if (!user.isEmpty() && bean.property("url").isEmpty()) {
            findings.note(bean.name(), Definitions.ignoredLogin("the bean"));
            additions.put("ignoreLogins", "true");
        } else if (!user.isEmpty() && !bean.activation().containsKey("userName")) {
            additions.put("userName", user);
            additions.put("password", bean.property("password"));
        }
        String factory = bean.property("connectionFactoryLookup");
        if (!factory.isEmpty()) {
            names.resolve(bean.scope(), factory, ResourceKind.FACTORY, bean.name())
                    .ifPresent(name -> additions.put("connectionFactoryLookup", name.text()));
        }
        return additions;
    }
}
