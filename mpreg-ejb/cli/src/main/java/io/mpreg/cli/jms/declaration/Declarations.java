package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.Application;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The beans, references, definitions and lookups of an application. Descriptors are read before
 * annotations, because the first value that is given counts.
 */
public final class Declarations {
    /** A name that the code looks up, with {@code @JMSConnectionFactory} or by itself. */
    public record Lookup(Scope scope, String name, ResourceKind kind, String place) {}

    /** A name with the scope in which it has one meaning; none for a whole application. */
    private record Key(@Nullable Scope scope, String name) {
        static Key of(Scope scope, JndiName name) {
            if (scope.module().type() == AppModule.Type.WEB && name.isLocal()) {
                return new Key(scope, name.text().replaceFirst("^java:module/", "java:comp/"));
            }
            return new Key(
                    name.isOfComponent() ? scope : name.isLocal() ? scope.whole() : null,
                    name.text());
        }
    }

    private final Map<Key, Bean> beans = new LinkedHashMap<>();
    private final Map<Key, Reference> references = new LinkedHashMap<>();
    private final Map<Key, List<Definition>> definitions = new LinkedHashMap<>();
    private final List<Lookup> lookups = new ArrayList<>();

    private Declarations() {}

    /** Collects the declarations, with the precedence that they have on a server. */
    public static Declarations of(Application application, Server server) {
        Declarations all = new Declarations();
        DescriptorScan descriptors = new DescriptorScan(all, application, server);
        for (AppModule module : application.modules()) {
            descriptors.read(module);
            new AnnotationScan(all, application, module).read();
        }
        return all;
    }

    /** Returns the definitions in the annotations of application clients. */
    public static List<Definition> ofClients(Application application) {
        Declarations all = new Declarations();
        application
                .clients()
                .forEach(client -> new AnnotationScan(all, application, client).read());
        return List.copyOf(all.definitions());
    }

    Bean bean(AppModule module, String name) {
        return beans.computeIfAbsent(
                new Key(new Scope(module, ""), name), key -> new Bean(module, name));
    }

    /** Returns the reference of a name, which is added if there is none. */
    public Reference reference(Scope scope, String declared, String place) {
        JndiName name = JndiName.ofDeclaration(declared);
        return references.computeIfAbsent(
                Key.of(scope, name), key -> new Reference(scope, name, place));
    }

    /** Returns a module's definition of a name; each module's must be amended by itself. */
    Definition definition(Scope scope, JndiName name, String place) {
        List<Definition> same =
                definitions.computeIfAbsent(Key.of(scope, name), key -> new ArrayList<>());
        for (Definition known : same) {
            if (known.scope().module().equals(scope.module())) {
                return known;
            }
        }
        Definition added = new Definition(scope, name, place);
        same.add(added);
        return added;
    }

    void add(Lookup lookup) {
        lookups.add(lookup);
    }

    /** Returns the beans of a module, without the names that only a binding file has. */
    public List<Bean> beans(AppModule module) {
        return beans.values().stream()
                .filter(bean -> bean.module().equals(module))
                .filter(bean -> !bean.get(Bean.Fact.CLASS).isEmpty())
                .toList();
    }

    /** Returns the adapter that WildFly's declarations choose for a bean, or nothing. */
    public String adapter(Bean bean) {
        Bean all = beans.get(new Key(bean.scope().whole(), "*"));
        String own = bean.get(Bean.Fact.ADAPTER);
        return own.isEmpty() && all != null ? all.get(Bean.Fact.ADAPTER) : own;
    }

    /** Returns the references of all types. */
    public List<Reference> references() {
        return List.copyOf(references.values());
    }

    public List<Definition> definitions() {
        return definitions.values().stream().flatMap(List::stream).toList();
    }

    public List<Lookup> lookups() {
        return List.copyOf(lookups);
    }

    /** Returns the reference that a name means in a scope. */
    public Optional<Reference> findReference(Scope scope, JndiName name) {
        return find(references, scope, name);
    }

    /** Returns the definition that a name means in a scope. */
    public Optional<Definition> findDefinition(Scope scope, JndiName name) {
        return find(definitions, scope, name).map(same -> same.get(0));
    }

    /* Interceptors and other helpers of an EJB jar share the names of the beans that use them. */
    private <T> Optional<T> find(Map<Key, T> declared, Scope scope, JndiName name) {
        List<Scope> scopes = new ArrayList<>(List.of(scope, scope.whole()));
        if (scope.bean().isEmpty()) {
            beans(scope.module()).forEach(bean -> scopes.add(bean.scope()));
        }
        return scopes.stream()
                .flatMap(each -> Optional.ofNullable(declared.get(Key.of(each, name))).stream())
                .findFirst();
    }
}
