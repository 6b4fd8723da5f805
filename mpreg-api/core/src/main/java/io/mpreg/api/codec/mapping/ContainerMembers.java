package io.mpreg.api.codec.mapping;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The properties that an application's map or {@code Iterable} has beside its items, such as the
 * total of a page. A JSON array or map has no place for them.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public final class ContainerMembers {

    private static final Set<String> DERIVED = Set.of("size", "length", "empty");

    /** The collections of entities, whose properties are the provider's bookkeeping. */
    private static final List<String> PROVIDERS =
            List.of("org.hibernate.", "org.eclipse.persistence.");

    private static final ClassValue<List<String>> NAMES =
            new ClassValue<>() {
                @Override
                protected List<String> computeValue(Class<?> type) {
                    return search(type);
                }
            };

    private ContainerMembers() {}

    /** Returns their names; none for any other class. */
    public static List<String> of(Class<?> type) {
        return GenericTypes.isJdk(type) ? List.of() : NAMES.get(type);
    }

    /**
     * Returns the loss and its remedy, if a class is written as its items and has further members.
     */
    public static Optional<String> loss(ClassModel model) {
        return model.kind() == TypeKind.COLLECTION || model.kind() == TypeKind.MAP
                ? lossAsItems(model.type())
                : Optional.empty();
    }

    /** Returns the loss and its remedy, if a class that is written as its items has any. */
    public static Optional<String> lossAsItems(Class<?> type) {
        List<String> names = of(type);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s is written as its items, without %s; send a record that has the items as a member"
                                .formatted(type.getName(), String.join(", ", names)));
    }

    private static List<String> search(Class<?> type) {
        if (!holdsItems(type) || PROVIDERS.stream().anyMatch(type.getName()::startsWith)) {
            return List.of();
        }
        // Unless it inherits the storage of the JDK, one of its members has the items.
        boolean stored =
                GenericTypes.hierarchy(type).stream()
                        .filter(above -> holdsItems(above) && GenericTypes.isJdk(above))
                        .anyMatch(above -> !Modifier.isAbstract(above.getModifiers()));
        List<String> names = new ArrayList<>();
        for (Accessors member : Accessors.of(type).values()) {
            Field field = member.storage();
            if (field == null || !isProperty(member, field)) {
                continue;
            }
            if (!stored && holdsItems(field.getType())) {
                stored = true;
            } else {
                names.add(member.name);
            }
        }
        return List.copyOf(names);
    }

    private static boolean holdsItems(Class<?> type) {
        return type.isArray()
                || Iterable.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    private static boolean isProperty(Accessors member, Field field) {
        Method getter = member.getter();
        return !GenericTypes.isJdk(field.getDeclaringClass())
                && !DERIVED.contains(member.name)
                && Modifier.isPublic(getter == null ? field.getModifiers() : getter.getModifiers())
                && Stream.concat(member.annotated(true).stream(), Stream.of(field))
                        .flatMap(element -> Arrays.stream(element.getAnnotations()))
                        .noneMatch(
                                one ->
                                        one.annotationType()
                                                .getSimpleName()
                                                .equals("JsonbTransient"));
    }
}
