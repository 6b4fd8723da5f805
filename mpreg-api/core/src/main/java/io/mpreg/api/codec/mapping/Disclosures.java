package io.mpreg.api.codec.mapping;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The members that are sent although their class seems to keep them private. */
final class Disclosures {
    private static final Set<String> HIDING =
            Set.of("JsonIgnore", "JsonbTransient", "XmlTransient");

    private Disclosures() {}

    /** Returns a warning for each such member of a type, at any depth. */
    static List<String> of(Class<?> type, MappingRules rules) {
        List<String> found = new ArrayList<>();
        try {
            for (TypeGraph.Part part : TypeGraph.of(type, Converter.Lookup.NONE, rules, true)) {
                ClassModel model = part.model();
                if (model.kind() == TypeKind.OBJECT) {
                    Map<String, Accessors> members = Accessors.of(model.type());
                    for (Property property : model.written()) {
                        reason(property, Objects.requireNonNull(members.get(property.javaName())))
                                .ifPresent(
                                        reason ->
                                                found.add(
                                                        model.type().getName()
                                                                + "."
                                                                + property.javaName()
                                                                + reason));
                    }
                }
            }
        } catch (LinkageError | TypeNotPresentException e) {
            // PayloadProblem reports the missing class.
            return found;
        }
        return found;
    }

    private static Optional<String> reason(Property property, Accessors member) {
        if (property.inferred()) {
            return Optional.of(
                    " has an accessor but no getter, and MPREG 0.2 left it out; make it transient to keep it private, or add a getter");
        }
        return Stream.<AnnotatedElement>concat(
                        member.getters.stream(), Stream.ofNullable(member.storage()))
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .filter(Disclosures::hides)
                .findFirst()
                .or(
                        () ->
                                Arrays.stream(member.owner.getAnnotations())
                                        .filter(
                                                one ->
                                                        name(one).equals("JsonIgnoreProperties")
                                                                && one.toString()
                                                                        .contains(
                                                                                '"'
                                                                                        + member.name
                                                                                        + '"'))
                                        .findFirst())
                .map(
                        one ->
                                " has @"
                                        + name(one)
                                        + ", which has no effect here; use JSON-B with jakarta's @JsonbTransient on its getter, or supply your own codec");
    }

    /* By their text, because these libraries are the application's. */
    private static boolean hides(Annotation one) {
        return HIDING.contains(name(one))
                ? !one.toString().contains("false")
                : name(one).equals("JsonProperty") && one.toString().contains("WRITE_ONLY");
    }

    private static String name(Annotation one) {
        return one.annotationType().getSimpleName();
    }
}
