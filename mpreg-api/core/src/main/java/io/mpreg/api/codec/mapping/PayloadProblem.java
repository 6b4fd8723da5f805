package io.mpreg.api.codec.mapping;

import io.mpreg.api.rpc.Ref;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reason why values of a type cannot make a round trip.
 *
 * @param text the type, the path to the member, the reason and the remedy
 * @param unreadable whether no message with content can be read as the type
 * @param unwritable whether no value of the type can be sent
 */
public record PayloadProblem(String text, boolean unreadable, boolean unwritable) {

    /** Finds the problems of a declared type. */
    public static List<PayloadProblem> of(Type type, MappingRules rules) {
        try {
            return search(type, rules);
        } catch (LinkageError | TypeNotPresentException e) {
            return List.of(
                    new PayloadProblem(
                            type.getTypeName()
                                    + " refers to a class that cannot be loaded; add its library: "
                                    + e,
                            false,
                            false));
        }
    }

    private static List<PayloadProblem> search(Type type, MappingRules rules) {
        List<PayloadProblem> problems = new ArrayList<>();
        for (TypeGraph.Part part : TypeGraph.of(type, Converter.Lookup.NONE, rules, false)) {
            if (part.type() instanceof TypeVariable) {
                continue;
            }
            ClassModel model = part.model();
            String place = part.path().isEmpty() ? "" : type.getTypeName() + part.path() + ": ";
            String obstacle = obstacle(model, rules);
            if (obstacle != null) {
                boolean empty =
                        part.path().isEmpty()
                                && model.isOpaque()
                                && Modifier.isFinal(model.type().getModifiers())
                                && rules.converter(part.type(), true) == null;
                problems.add(
                        new PayloadProblem(
                                place + obstacle, !part.optional(), !part.optional() && empty));
            } else {
                losses(model, rules)
                        .forEach(
                                loss ->
                                        problems.add(
                                                new PayloadProblem(place + loss, false, false)));
            }
        }
        return problems;
    }

    private static @Nullable String obstacle(ClassModel model, MappingRules rules) {
        return switch (model.kind()) {
            // The node replaces a reference before anyone reads the value.
            case ENCODED -> model.type() == Ref.class ? null : unsupported(model);
            case COLLECTION, MAP ->
                    model.creator() != null
                                    || model.type() == EnumSet.class
                                    || model.type() == EnumMap.class
                            ? null
                            : uncreatable(model);
            case OBJECT, FOREIGN -> {
                if (!model.subtypes().cases().isEmpty()) {
                    yield null;
                }
                if (model.kind() == TypeKind.FOREIGN
                        && Throwable.class.isAssignableFrom(model.type())) {
                    yield unsupported(model);
                }
                if (model.isOpaque() && model.read().isEmpty() && !model.isAbstract()) {
                    yield opaque(model);
                }
                yield model.creator() == null ? uncreatable(model) : rules.refusal(model, false);
            }
            default -> null;
        };
    }

    private static List<String> losses(ClassModel model, MappingRules rules) {
        List<String> losses = new ArrayList<>();
        if (model.isStateful() && !model.isAbstract() && model.read().isEmpty()) {
            losses.add(
                    model.type().getName()
                            + " has no member that can be set; add setters, or make it a record");
        }
        ContainerMembers.loss(model).ifPresent(losses::add);
        model.readOnly().forEach(property -> losses.add(property.readOnly(model.type())));
        for (Class<?> one : model.subtypes().cases().values()) {
            Converter converter = rules.converter(one, true);
            Type form = converter == null || converter.target() == null ? one : converter.target();
            if (rules.model(GenericTypes.raw(form)).kind() != TypeKind.OBJECT
                    && !(one.isEnum() && converter == null)) {
                losses.add(
                        "the case "
                                + one.getName()
                                + " is not written as an object, so it cannot be recognized; wrap it in a record");
            }
        }
        return losses;
    }

    static String opaque(ClassModel model) {
        if (model.kind() != TypeKind.OBJECT) {
            return unsupported(model);
        }
        return model.type().getName()
                + (model.type().isSynthetic()
                        ? " is a lambda; send its data as a record"
                        : " has no getters or public fields, so its content would be lost; add getters, or make it a record");
    }

    static String unsupported(ClassModel model) {
        return model.type().getName()
                + " has no JSON form that can be read back; send its data as a string, a list or a record, or add a JsonbAdapter";
    }

    static String uncreatable(ClassModel model) {
        Class<?> type = model.type();
        if (model.kind() == TypeKind.COLLECTION || model.kind() == TypeKind.MAP) {
            return type.getName() + " cannot be created; declare a List, a Set or a Map";
        }
        if (model.kind() != TypeKind.OBJECT) {
            return unsupported(model);
        }
        if (model.isAbstract()) {
            return type.getName()
                    + " does not list its subtypes; make it sealed, add @JsonbTypeInfo, or declare a concrete type";
        }
        if (!type.getModule().isOpen(type.getPackageName(), PayloadProblem.class.getModule())) {
            return type.getName() + " is not open to MPREG; open its package in module-info.java";
        }
        if (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers())) {
            return type.getName() + " is an inner class; make it a static class or a record";
        }
        return type.getName()
                + " has no usable constructor; add one without parameters, name the parameters like the properties and compile with -parameters, or make it a record";
    }
}
