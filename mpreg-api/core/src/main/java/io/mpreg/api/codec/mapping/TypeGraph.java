package io.mpreg.api.codec.mapping;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The types that the JSON of a declared type consists of. <b>Not</b> thread-safe. */
public final class TypeGraph {

    /** Ends the search in a generic type that contains ever larger instances of itself. */
    private static final int MAX_NESTING = 8;

    /**
     * A type that has the default mapping.
     *
     * @param type the type, with its arguments resolved
     * @param model the model of its class
     * @param path the first path that leads to it, such as {@code .lines[].price}
     * @param optional whether a message can have content without it
     */
    public record Part(Type type, ClassModel model, String path, boolean optional) {}

    private final MappingRules rules;
    private final boolean writing;
    private final Map<Type, Part> parts = new LinkedHashMap<>();
    private final Set<Type> adapted = new HashSet<>();

    private TypeGraph(MappingRules rules, boolean writing) {
        this.rules = rules;
        this.writing = writing;
    }

    /** Returns the parts of a type, beginning with itself unless it has a converter. */
    public static Collection<Part> of(
            Type type, Converter.Lookup member, MappingRules rules, boolean writing) {
        TypeGraph graph = new TypeGraph(rules, writing);
        graph.visit(GenericTypes.canonical(type), member, "", false);
        return graph.parts.values();
    }

    private void visit(Type type, Converter.Lookup member, String path, boolean optional) {
        Converter converter = rules.converter(type, member, writing);
        if (converter != null) {
            if (converter.target() != null && adapted.add(converter.target())) {
                visit(converter.target(), Converter.Lookup.NONE, path, optional);
            }
            return;
        }
        ClassModel model = rules.model(GenericTypes.raw(type));
        if (GenericTypes.nesting(type) > MAX_NESTING
                || parts.putIfAbsent(type, new Part(type, model, path, optional)) != null) {
            return;
        }
        switch (model.kind()) {
            case OPTIONAL -> visit(GenericTypes.item(type), member, path, true);
            case ARRAY -> visit(GenericTypes.item(type), member, path + "[]", optional);
            case COLLECTION ->
                    visit(GenericTypes.item(type), Converter.Lookup.NONE, path + "[]", optional);
            case MAP, ENTRY -> {
                visit(GenericTypes.key(type), Converter.Lookup.NONE, path + "[key]", optional);
                visit(GenericTypes.value(type), member, path + "[]", optional);
            }
            case OBJECT -> {
                for (Class<?> one : model.subtypes().cases().values()) {
                    visit(
                            GenericTypes.subtype(type, one),
                            Converter.Lookup.NONE,
                            path + "(" + one.getSimpleName() + ")",
                            true);
                }
                for (Property property : writing ? model.written() : model.read()) {
                    visit(
                            GenericTypes.resolve(property.type(), type),
                            property.style().converters(),
                            path + "." + property.javaName(),
                            true);
                }
            }
            default -> {}
        }
    }
}
