package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.Reference;
import io.mpreg.cli.jms.declaration.Reference.Source;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.declaration.Scope;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows a name through the application's references, to a definition or to a name that the server
 * must bind.
 */
final class NameResolver {
    private static final int LONGEST_CHAIN = 32;

    /** The factory of the adapter's own configuration. */
    private static final JndiName SHIPPED = new JndiName("java:/jms/mpreg");

    private final Declarations declarations;
    private final Choices choices;
    private final Findings findings;
    private final Map<JndiName, Map<ResourceKind, String>> wanted = new LinkedHashMap<>();
    private final Map<JndiName, Resource> chosen = new LinkedHashMap<>();
    private final Map<Reference, JndiName> targets = new LinkedHashMap<>();
    private final Set<Reference> following = new HashSet<>();

    NameResolver(Declarations declarations, Choices choices, Findings findings) {
        this.declarations = declarations;
        this.choices = choices;
        this.findings = findings;
    }

    static boolean hasVariable(String text) {
        return text.contains("${");
    }

    /** Resolves a name of a declaration, which may be relative to {@code java:comp/env}. */
    Optional<JndiName> resolve(Scope scope, String written, ResourceKind kind, String place) {
        JndiName local = JndiName.ofDeclaration(written);
        boolean isLocal =
                declarations.findDefinition(scope, local).isPresent()
                        || declarations
                                .findReference(scope, local)
                                .filter(
                                        found ->
                                                !following.contains(found)
                                                        && !found.targets().isEmpty())
                                .isPresent();
        return resolve(scope, isLocal ? local : JndiName.ofLookup(written), kind, place);
    }

    Optional<JndiName> resolve(Scope scope, JndiName name, ResourceKind kind, String place) {
        if (name.equals(JndiName.DEFAULT_FACTORY)
                || name.equals(SHIPPED)
                || choices.defined().contains(name)
                || declarations.findDefinition(scope, name).isPresent()) {
            return Optional.of(name);
        }
        Optional<Reference> reference = declarations.findReference(scope, name);
        if (reference.isPresent() && !following.contains(reference.get())) {
            return follow(reference.get(), kind);
        }
        if (!isUsable(name, place)) {
            return Optional.empty();
        }
        if (name.isOfServer()) {
            wanted.computeIfAbsent(name, unused -> new EnumMap<>(ResourceKind.class))
                    .putIfAbsent(kind, place);
            return Optional.of(name);
        }
        findings.problem(
                place,
                "nothing defines %s; add %s%s"
                        .formatted(
                                name,
                                option(kind, name.text()),
                                name.isShared()
                                        ? ", or --defined " + name + " if another application does"
                                        : ""));
        return Optional.empty();
    }

    private boolean isUsable(JndiName name, String place) {
        if (hasVariable(name.text())) {
            findings.problem(
                    place,
                    ("the name '%s' has a variable; bind its value with --queue, --topic or"
                                    + " --factory, and add --defined '%<s'")
                            .formatted(name.relative()));
            return false;
        }
        if (name.relative().isEmpty()
                || name.text().matches("(?s)java:/[a-z]+:.*")
                || name.text().chars().anyMatch(Character::isISOControl)) {
            findings.problem(
                    place,
                    "'%s' is no name that a server can bind; correct it, or add --defined '%<s'"
                            .formatted(name.relative()));
            return false;
        }
        return true;
    }

    private static String option(ResourceKind kind, String name) {
        return switch (kind) {
            case FACTORY -> "--factory " + name;
            case DESTINATION -> "--queue %s=NAME or --topic %<s=NAME".formatted(name);
            default -> "--" + kind.word() + " " + name + "=NAME";
        };
    }

    /** Resolves a reference, and remembers its target. */
    Optional<JndiName> follow(Reference reference, ResourceKind kind) {
        if (following.size() == LONGEST_CHAIN) {
            findings.problem(
                    reference.place(),
                    reference.name() + " ends too long a chain of references; shorten it");
            return Optional.empty();
        }
        following.add(reference);
        Optional<JndiName> target = target(reference, kind);
        following.remove(reference);
        target.ifPresent(name -> targets.put(reference, name));
        return target;
    }

    private Optional<JndiName> target(Reference reference, ResourceKind kind) {
        Scope scope = reference.scope();
        JndiName name = reference.name();
        String place = reference.place();
        Resource choice = choices.resources().get(name);
        if (declarations.findDefinition(scope, name).isPresent()) {
            return Optional.of(name);
        }
        if (choice != null && !name.isOfServer()) {
            if (choice.kind() == ResourceKind.FACTORY) {
                return Optional.of(SHIPPED);
            }
            chosen.put(choice.ownName(), choice);
            return Optional.of(choice.ownName());
        }
        if (!reference.targets().isEmpty()) {
            Map.Entry<Source, String> first = reference.targets().entrySet().iterator().next();
            compareBindings(reference);
            return first.getKey() == Source.BINDING || first.getKey() == Source.OTHER_BINDING
                    ? resolve(scope, JndiName.ofLookup(first.getValue()), kind, place)
                    : resolve(scope, first.getValue(), kind, place);
        }
        // As on Liberty, a reference without a target means the server's name that equals its own.
        JndiName same = JndiName.ofLookup(name.isOfComponent() ? name.relative() : name.text());
        if (reference.isNamed()
                || choices.resources().containsKey(same)
                || choices.defined().contains(same)) {
            return resolve(scope, same, kind, place);
        }
        if (kind == ResourceKind.FACTORY) {
            return Optional.of(JndiName.DEFAULT_FACTORY);
        }
        findings.problem(
                place,
                "%s names no destination; add %s"
                        .formatted(name.relative(), option(kind, name.relative())));
        return Optional.empty();
    }

    private void compareBindings(Reference reference) {
        String own = reference.targets().get(Source.BINDING);
        String other = reference.targets().get(Source.OTHER_BINDING);
        if (own != null
                && other != null
                && !reference.type().endsWith("Factory")
                && !JndiName.ofLookup(own)
                        .destinationName()
                        .equals(JndiName.ofLookup(other).destinationName())) {
            findings.note(
                    reference.place(),
                    ("%s is bound to %s here, and to %s on the other server; if both are in one"
                                    + " cluster, give both the same NAME with --queue or --topic")
                            .formatted(reference.name().relative(), own, other));
        }
    }

    /** Returns the target of each reference that has been followed. */
    Map<Reference, JndiName> targets() {
        return targets;
    }

    /** Returns the names that the server must bind for all that has been resolved. */
    Map<JndiName, Resource> serverNames() {
        Map<JndiName, Resource> names = new LinkedHashMap<>(chosen);
        wanted.forEach((name, uses) -> names.put(name, resource(name, uses)));
        return names;
    }

    private Resource resource(JndiName name, Map<ResourceKind, String> uses) {
        Resource choice = choices.resources().get(name);
        Map<ResourceKind, String> definite = new EnumMap<>(uses);
        String undecided = definite.remove(ResourceKind.DESTINATION);
        if (choice != null) {
            definite.putIfAbsent(choice.kind(), "an option");
        }
        if (definite.size() > 1
                || (undecided != null && definite.containsKey(ResourceKind.FACTORY))) {
            definite.putAll(uses);
            findings.problem(
                    name.text(),
                    "it is used as "
                            + String.join(
                                    " and as ",
                                    definite.entrySet().stream()
                                            .map(
                                                    use ->
                                                            "a "
                                                                    + use.getKey().word()
                                                                    + " by "
                                                                    + use.getValue())
                                            .toList())
                            + "; give them different names");
            definite.remove(ResourceKind.DESTINATION);
        }
        if (choice != null) {
            return choice;
        }
        if (!definite.isEmpty()) {
            return Resource.of(definite.keySet().iterator().next(), name.destinationName());
        }
        boolean topic = name.text().contains("/topic/");
        if (!topic && !name.text().contains("/queue/")) {
            findings.note(
                    String.valueOf(undecided),
                    "nothing gives the type of %s, so it is a queue; else add --topic %<s"
                            .formatted(name.relative()));
        }
        return Resource.of(topic ? ResourceKind.TOPIC : ResourceKind.QUEUE, name.destinationName());
    }
}
