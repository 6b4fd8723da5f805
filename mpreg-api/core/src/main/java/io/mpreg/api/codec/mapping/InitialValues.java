package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The properties whose null or empty {@code Optional} must be written, because a receiver keeps the
 * initial value of an absent field, and that is another.
 */
final class InitialValues {

    /** An empty one of these says what null says. */
    private static final Set<TypeKind> CONTAINERS = Set.of(TypeKind.COLLECTION, TypeKind.MAP);

    private InitialValues() {}

    /** Returns the properties that an instance has to be asked about. It creates none. */
    static List<Property> candidates(ClassModel model) {
        if (model.kind() != TypeKind.OBJECT
                || !(model.creator() instanceof Constructor<?> plain)
                || plain.getParameterCount() > 0) {
            return List.of();
        }
        Set<String> settable =
                model.setters().stream().map(Property::javaName).collect(Collectors.toSet());
        return model.written().stream()
                .filter(one -> !one.style().nulls() && settable.contains(one.javaName()))
                .filter(one -> !GenericTypes.raw(one.type()).isPrimitive())
                .filter(one -> !CONTAINERS.contains(kind(one)))
                .toList();
    }

    /** Returns the Java names of those whose null is left out otherwise. It creates an instance. */
    static Set<String> of(ClassModel model) {
        List<Property> omitted = model.clearable();
        if (omitted.isEmpty() || !(model.creator() instanceof Constructor<?> plain)) {
            return Set.of();
        }
        try {
            Object fresh = plain.newInstance();
            return omitted.stream()
                    .filter(one -> beginsOtherwise(one, fresh))
                    .map(Property::javaName)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (ReflectiveOperationException unreadableAnyway) {
            return Set.of();
        }
    }

    /** Returns whether a value is the one that a JSON null is read as. */
    static boolean isNothing(Property property, @Nullable Object value) {
        return kind(property) == TypeKind.OPTIONAL
                ? value != null && TreeWriter.content(value) == null
                : value == null;
    }

    private static TypeKind kind(Property property) {
        return TypeKind.of(GenericTypes.raw(property.type()));
    }

    private static boolean beginsOtherwise(Property property, Object fresh) {
        try {
            return !isNothing(property, property.get(fresh));
        } catch (JsonException needsOtherProperties) {
            return false;
        }
    }
}
