package io.mpreg.api.cdi.payload;

import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.Subtypes;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The closed hierarchies whose cases an application's codec tells apart.
 *
 * @param rules those of the codec; empty for an application's own
 */
public record Cases(Optional<MappingRules> rules, Edition edition) {

    /**
     * Returns the nearest type as which a payload is decoded to get a value of any of some types;
     * empty if they are all one type, or cannot be told apart.
     */
    public Optional<Type> common(Collection<Type> declared) {
        List<Type> types = declared.stream().map(GenericTypes::canonical).distinct().toList();
        if (types.size() < 2) {
            return Optional.empty();
        }
        return GenericTypes.hierarchy(GenericTypes.raw(types.get(0))).stream()
                .filter(root -> types.stream().allMatch(one -> yields(root, GenericTypes.raw(one))))
                .map(
                        root ->
                                types.stream()
                                        .map(one -> GenericTypes.supertype(one, root))
                                        .distinct())
                .map(Stream::toList)
                // Ok<Order> and Ok<Invoice> have the same discriminator.
                .filter(roots -> roots.size() == 1)
                .map(roots -> roots.get(0))
                .findFirst();
    }

    private boolean yields(Class<?> root, Class<?> wanted) {
        return root.isAssignableFrom(wanted)
                && below(root).findAny().isPresent()
                && of(root).stream().anyMatch(wanted::isAssignableFrom);
    }

    /** Returns the classes of the values that a type is decoded to; itself, if it has no cases. */
    List<Class<?>> of(Class<?> type) {
        List<Class<?>> cases = below(type).flatMap(one -> of(one).stream()).distinct().toList();
        return cases.isEmpty() || !Modifier.isAbstract(type.getModifiers())
                ? Stream.concat(Stream.of(type), cases.stream()).toList()
                : cases;
    }

    private Stream<Class<?>> below(Class<?> type) {
        if (type.isEnum() || GenericTypes.isJdk(type)) {
            return Stream.empty();
        }
        if (rules.isPresent() && rules.get().converter(type, false) == null) {
            Subtypes subtypes = rules.get().model(type).subtypes();
            boolean tagged = subtypes.annotated() || edition.has(EditionOption.TYPED_PAYLOADS);
            return subtypes.cases().values().stream().filter(one -> tagged && one != type);
        }
        // The application converts it. Released programs did not need a codec that reads the root.
        return type.isSealed() && (rules.isPresent() || edition.has(EditionOption.STRICT_CHECKS))
                ? Stream.of(type.getPermittedSubclasses())
                : Stream.empty();
    }
}
