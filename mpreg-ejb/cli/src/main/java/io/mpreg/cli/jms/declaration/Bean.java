package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.AppModule;
import io.mpreg.cli.jms.archive.XmlElement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An enterprise bean.
 *
 * @param activation the activation properties that the server passes to an adapter
 * @param elements its declarations and bindings in descriptors
 */
public record Bean(
        AppModule module,
        String name,
        Map<Fact, String> facts,
        Map<String, String> activation,
        List<XmlElement> elements) {

    /** A thing that is declared about a bean. */
    public enum Fact {
        /** The tag in {@code ejb-jar.xml}. */
        TAG,
        CLASS,
        SESSION_TYPE,
        LISTENER_INTERFACE,
        /** WildFly's choice of an adapter. */
        ADAPTER,
        /** Liberty's choice of an activation specification. */
        SPECIFICATION,
        /** Liberty's choice of a destination. */
        DESTINATION_BINDING,
        /** The name that Liberty makes of a {@code message-destination-link}. */
        LINK,
        /** A destination that neither server passes on, such as {@code mappedName}. */
        DESTINATION,
        DESTINATION_TYPE
    }

    Bean(AppModule module, String name) {
        this(module, name, new EnumMap<>(Fact.class), new LinkedHashMap<>(), new ArrayList<>());
    }

    /** Adds a fact; earlier ones win. */
    void set(Fact fact, String value) {
        if (!value.isBlank()) {
            facts.putIfAbsent(fact, value.strip());
        }
    }

    /** Returns a fact, or nothing. */
    public String get(Fact fact) {
        return facts.getOrDefault(fact, "");
    }

    /** Returns an activation property however it is capitalized, or nothing. */
    public String property(String property) {
        return activation.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(property))
                .map(entry -> entry.getValue().strip())
                .findFirst()
                .orElse("");
    }

    public Scope scope() {
        return new Scope(module, name);
    }
}
