package io.mpreg.api.codec.mapping;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.wire.json.Json;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields that a codec with mapping rules writes for a declared class. */
public final class WrittenFields {
    private WrittenFields() {}

    /** Returns the fields of every value of a class; empty if the rules do not decide them. */
    public static Optional<List<WrittenField>> of(Class<?> type, MappingRules rules) {
        if (rules.converter(type, true) != null) {
            return Optional.empty();
        }
        ClassModel model = rules.model(type);
        if (model.isAbstract() && !model.subtypes().cases().isEmpty()) {
            return model.subtypes().cases().values().stream()
                    .filter(one -> one != type)
                    .map(one -> of(one, rules))
                    .reduce(WrittenFields::common)
                    .orElse(Optional.empty());
        }
        return switch (model.kind()) {
            case OBJECT, FOREIGN ->
                    type.isInterface()
                            ? Optional.empty()
                            : Optional.of(
                                    model.written().stream()
                                            .map(one -> field(type, one, rules))
                                            .toList());
            case MAP, ENTRY, ENCODED, ANY -> Optional.empty();
            default -> Optional.of(List.of());
        };
    }

    private static Optional<List<WrittenField>> common(
            Optional<List<WrittenField>> some, Optional<List<WrittenField>> others) {
        return some.isEmpty() || others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        some.get().stream().filter(one -> isAmong(one, others.get())).toList());
    }

    private static boolean isAmong(WrittenField one, List<WrittenField> others) {
        return others.stream()
                .anyMatch(
                        other ->
                                other.name().equals(one.name())
                                        && other.accessor().equals(one.accessor()));
    }

    private static WrittenField field(Class<?> owner, Property property, MappingRules rules) {
        return new WrittenField(
                accessor(owner, property),
                property.name(),
                property.style().converters().of(property.type()) != null,
                value -> Payload.json(Json.write(TreeWriter.write(value, property, rules))));
    }

    private static String accessor(Class<?> owner, Property property) {
        if (property.member() instanceof Method getter) {
            return getter.getName();
        }
        return Accessors.of(owner).values().stream()
                .filter(one -> property.member().equals(one.storage()))
                .flatMap(
                        one ->
                                Stream.concat(
                                        one.getters.stream(),
                                        Stream.ofNullable(one.fluentGetter())))
                .map(Method::getName)
                .findFirst()
                .orElse("");
    }
}
