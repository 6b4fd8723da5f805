package io.mpreg.api.cdi.payload;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Value;
import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.api.codec.mapping.TypeKind;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The senders and consumers of an application's queues, whose types must fit. Thread-safe. */
final class QueueEnds {

    private record End(String queue, String place, Type type) {}

    /** The kinds of JSON values. Scalars convert into each other. */
    private enum Shape {
        SCALAR,
        ARRAY,
        OBJECT,
        UNKNOWN
    }

    private final Set<End> senders = ConcurrentHashMap.newKeySet();
    private final Set<End> consumers = ConcurrentHashMap.newKeySet();

    void sender(String queue, String place, Type type) {
        senders.add(new End(queue, place, type));
    }

    void consumer(String queue, String place, Type type) {
        consumers.add(new End(queue, place, type));
    }

    /** Returns an error for each consumer that can read no value of a sender. */
    List<String> misfits(MappingRules rules) {
        return senders.stream()
                .flatMap(
                        sender ->
                                consumers.stream()
                                        .filter(
                                                consumer ->
                                                        consumer.queue.equals(sender.queue)
                                                                && !mayFit(
                                                                        sender.type,
                                                                        consumer.type,
                                                                        rules))
                                        .map(
                                                consumer ->
                                                        "%s: %s sends %s to queue '%s', which %s cannot read as %s; give both one type, or another queue"
                                                                .formatted(
                                                                        ErrorCode.CONVERSION.id(),
                                                                        sender.place,
                                                                        sender.type.getTypeName(),
                                                                        sender.queue,
                                                                        consumer.place,
                                                                        consumer.type
                                                                                .getTypeName())))
                .sorted()
                .toList();
    }

    private static boolean mayFit(Type sent, Type read, MappingRules rules) {
        Shape from = shape(sent, true, rules);
        Shape to = shape(read, false, rules);
        if (sent.equals(read) || from == Shape.UNKNOWN || to == Shape.UNKNOWN) {
            return true;
        }
        return from == to
                && switch (from) {
                    case ARRAY ->
                            mayFit(
                                    GenericTypes.item(GenericTypes.canonical(sent)),
                                    GenericTypes.item(GenericTypes.canonical(read)),
                                    rules);
                    case OBJECT ->
                            shareAField(
                                    rules.model(GenericTypes.raw(sent)),
                                    rules.model(GenericTypes.raw(read)),
                                    rules);
                    default -> true;
                };
    }

    private static Shape shape(Type type, boolean writing, MappingRules rules) {
        Class<?> raw = GenericTypes.raw(type);
        // A String takes the JSON text of any value.
        if ((raw == String.class && !writing)
                || raw == byte[].class
                || raw == Value.class
                || (!GenericTypes.isJdk(raw) && rules.converter(type, writing) != null)) {
            return Shape.UNKNOWN;
        }
        return switch (rules.model(raw).kind()) {
            case SCALAR, ENUM -> Shape.SCALAR;
            case ARRAY, COLLECTION -> Shape.ARRAY;
            case MAP, OBJECT -> Shape.OBJECT;
            default -> Shape.UNKNOWN;
        };
    }

    private static boolean shareAField(ClassModel sent, ClassModel read, MappingRules rules) {
        if (read.type().isAssignableFrom(sent.type())
                || sent.type().isAssignableFrom(read.type())) {
            return true;
        }
        Set<String> written = fields(sent, ClassModel::written, rules);
        Set<String> known = fields(read, ClassModel::read, rules);
        return written.isEmpty() || known.isEmpty() || !Collections.disjoint(written, known);
    }

    /** Returns the fields of a type and of its cases; none if they are open. */
    private static Set<String> fields(
            ClassModel model, Function<ClassModel, List<Property>> side, MappingRules rules) {
        return Stream.concat(
                        Stream.of(model),
                        model.subtypes().cases().values().stream().map(rules::model))
                .filter(
                        one ->
                                one.kind() == TypeKind.OBJECT
                                        && !Modifier.isAbstract(one.type().getModifiers()))
                .flatMap(one -> side.apply(one).stream())
                .map(property -> property.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}
