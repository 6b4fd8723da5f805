package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.XmlElement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A name of the application's environment that stands for another: a resource reference. */
public final class Reference {
    /** A place that can name the target, in the order of precedence. */
    public enum Source {
        /** A binding file of the server that is being configured. */
        BINDING,
        /** A binding file of the other server. */
        OTHER_BINDING,
        LOOKUP,
        MAPPED_NAME,
        /** A {@code message-destination-link}. */
        LINK
    }

    private final Scope scope;
    private final JndiName name;
    private final String place;
    private final Map<Source, String> targets = new EnumMap<>(Source.class);
    private final List<XmlElement> elements = new ArrayList<>();
    private String type = "";
    private boolean named;

    /** Creates a reference without a type or a target. */
    public Reference(Scope scope, JndiName name, String place) {
        this.scope = scope;
        this.name = name;
        this.place = place;
    }

    /** Adds what one declaration says; earlier ones win. */
    public void declare(String declaredType, boolean hasName) {
        type = type.isEmpty() ? declaredType : type;
        named |= hasName;
    }

    void target(Source source, String target) {
        if (!target.isBlank()) {
            targets.putIfAbsent(source, target.strip());
        }
    }

    void add(XmlElement element) {
        elements.add(element);
    }

    public Scope scope() {
        return scope;
    }

    public JndiName name() {
        return name;
    }

    /** Returns the class or file that declares it. */
    public String place() {
        return place;
    }

    /** Returns the declared type, or nothing. */
    public String type() {
        boolean destination =
                elements.stream().anyMatch(each -> each.tag().equals("message-destination-ref"));
        return type.isEmpty() && destination ? ResourceKind.DESTINATION.type() : type;
    }

    /** Returns whether the application chose the name, rather than the name of a field. */
    public boolean isNamed() {
        return named;
    }

    /** Returns the targets as they are written, the one that counts first. */
    public Map<Source, String> targets() {
        return targets;
    }

    /** Returns its declarations and bindings in descriptors. */
    public List<XmlElement> elements() {
        return elements;
    }
}
