package io.mpreg.cli.jms.archive;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/**
 * An annotation in a class file. A value that is not given is empty.
 *
 * @param member the field, or the property of a setter; empty on a class
 * @param memberType the type of that field or property
 */
public record Annotated(
        String annotation, Map<String, Object> values, String member, String memberType) {
    private static final Set<String> CONTAINERS =
            Set.of(
                    "jakarta.annotation.Resources",
                    "jakarta.jms.JMSDestinationDefinitions",
                    "jakarta.jms.JMSConnectionFactoryDefinitions");

    static Annotated of(AnnotationNode node, String member, String memberType) {
        Map<String, Object> values = new HashMap<>();
        for (int i = 0; node.values != null && i < node.values.size(); i += 2) {
            values.put((String) node.values.get(i), node.values.get(i + 1));
        }
        return new Annotated(Type.getType(node.desc).getClassName(), values, member, memberType);
    }

    /** Returns the annotations in a container of repeated ones, or else this one. */
    List<Annotated> unwrapped() {
        return CONTAINERS.contains(annotation) ? nested("value") : List.of(this);
    }

    /** Returns a string, a number, a boolean or the name of a class. */
    public String text(String name) {
        Object value = values.getOrDefault(name, "");
        return value instanceof Type type ? type.getClassName() : value.toString();
    }

    public List<String> texts(String name) {
        return items(name).stream().map(String::valueOf).toList();
    }

    public List<Annotated> nested(String name) {
        return items(name).stream()
                .filter(AnnotationNode.class::isInstance)
                .map(item -> of((AnnotationNode) item, member, memberType))
                .toList();
    }

    private List<?> items(String name) {
        return values.get(name) instanceof List<?> items ? items : List.of();
    }
}
