package io.mpreg.api.cdi.payload;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.api.codec.mapping.TypeKind;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The senders and consumers of an application's queues, whose types must fit. Thread-safe. */
final class QueueEnds {

    private record Sender(String queue, String place, Type type) {}

    /** The kinds of JSON values. Scalars convert into each other. */
    private enum Shape {
        SCALAR,
        ARRAY,
        OBJECT,
        UNKNOWN
    }

    private final Set<Sender> senders = ConcurrentHashMap.newKeySet();
    private final Competitors receivers;

    QueueEnds(Competitors receivers) {
        this.receivers = receivers;
    }

    void sender(String queue, String place, Type type) {
        senders.add(new Sender(queue, place, GenericTypes.canonical(type)));
    }

    /* A selector may keep the other types away. */
    private List<Sender> sendersOf(Competitors.Group group) {
        return senders.stream()
                .filter(sender -> group.source().selector().isEmpty())
                .filter(sender -> group.source().queue().equals(Optional.of(sender.queue)))
                .sorted(Comparator.comparing(Sender::place))
                .toList();
    }

    /** Returns an error for each consumer that can read no value of a sender. */
    List<String> misfits(MappingRules rules, Cases cases) {
        List<String> errors = new ArrayList<>();
        for (Competitors.Group group : receivers.groups()) {
            List<Competitors.Member> consumers =
                    cases.common(group.types())
                            .map(
                                    type ->
                                            List.of(
                                                    new Competitors.Member(
                                                            group.places(), type, false)))
                            .orElse(group.members());
            for (Sender sender : sendersOf(group)) {
                for (Competitors.Member consumer : consumers) {
                    if (!mayFit(sender.type, consumer.type(), rules)) {
                        errors.add(
                                "%s sends %s to queue '%s', which %s cannot read as %s; give both one type, or another queue"
                                        .formatted(
                                                sender.place,
                                                sender.type.getTypeName(),
                                                sender.queue,
                                                consumer.place(),
                                                consumer.type().getTypeName()));
                    }
                }
            }
        }
        return errors;
    }

    /** Returns a mistake for each sender whose values find no method, or one of another type. */
    List<String> strays(Cases cases) {
        List<String> mistakes = new ArrayList<>();
        for (Competitors.Group group : receivers.groups()) {
            List<Sender> all = sendersOf(group);
            for (Sender sender : all) {
                String start = sender.place + " sends ";
                List<Class<?>> missed = withoutMethod(sender, group, cases);
                if (!missed.isEmpty()) {
                    mistakes.add(
                            "%s%s, which no method of %s takes; add one for that case, or for all others"
                                    .formatted(start, names(missed), group.source().name()));
                } else if (isTakenForAnother(sender, all, group)) {
                    mistakes.add(
                            "%s%s, which %s would read as the type of another sender; make both types cases of one sealed interface, or give each its own queue"
                                    .formatted(start, sender.type.getTypeName(), group.places()));
                } else if (isMisread(sender, group, cases)) {
                    mistakes.add(
                            "%s%s, whose fields are not those that %s takes; give both one type, or another queue"
                                    .formatted(start, sender.type.getTypeName(), group.places()));
                }
            }
        }
        return mistakes;
    }

    /**
     * Returns the cases that a sender may send, if the methods take only others of that hierarchy.
     */
    private static List<Class<?>> withoutMethod(
            Sender sender, Competitors.Group group, Cases cases) {
        List<Type> ends = Stream.concat(group.types().stream(), Stream.of(sender.type)).toList();
        return cases.common(ends).isEmpty()
                ? List.of()
                : cases.of(GenericTypes.raw(sender.type)).stream()
                        .filter(sent -> group.types().stream().noneMatch(one -> takes(one, sent)))
                        .toList();
    }

    /* Any other type of the consumer may be a view that fits the values of all senders. */
    private static boolean isTakenForAnother(
            Sender sender, List<Sender> all, Competitors.Group group) {
        Type taken = group.types().get(0);
        Class<?> sent = GenericTypes.raw(sender.type);
        return group.types().size() == 1
                && Stream.of(sent, GenericTypes.raw(taken)).noneMatch(QueueEnds::isGeneral)
                && !takes(taken, sent)
                && !takes(sent, GenericTypes.raw(taken))
                && all.stream().anyMatch(other -> other.type.equals(taken));
    }

    /* A view of some fields is no mistake, nor is a later version with more. */
    private static boolean isMisread(Sender sender, Competitors.Group group, Cases cases) {
        MappingRules rules = cases.rules().orElse(null);
        Type taken = cases.common(group.types()).orElse(group.types().get(0));
        Class<?> raw = GenericTypes.raw(sender.type);
        if (rules == null
                || takes(taken, raw)
                || takes(raw, GenericTypes.raw(taken))
                || shape(sender.type, true, rules) != Shape.OBJECT
                || shape(taken, false, rules) != Shape.OBJECT
                || !mayFit(sender.type, taken, rules)) {
            return false;
        }
        ClassModel sent = rules.model(raw);
        ClassModel read = rules.model(GenericTypes.raw(taken));
        Set<String> written = fields(sent, ClassModel::written, rules);
        if (read.subtypes().cases().isEmpty()) {
            Set<String> known = fields(read, ClassModel::read, rules);
            return !written.containsAll(known) && !known.containsAll(written);
        }
        // Without a discriminator, exactly one case must have all its fields.
        return !written.isEmpty()
                && sent.subtypes().tags().isEmpty()
                && sent.subtypes().cases().isEmpty()
                && cases.of(read.type()).stream()
                                .map(one -> fields(rules.model(one), ClassModel::read, rules))
                                .filter(known -> known.containsAll(written))
                                .count()
                        != 1;
    }

    private static boolean isGeneral(Class<?> type) {
        return GenericTypes.isJdk(type)
                || type == Payload.class
                || type == Value.class
                || type.getName().startsWith("jakarta.json.");
    }

    private static boolean takes(Type declared, Class<?> value) {
        return GenericTypes.raw(declared).isAssignableFrom(value);
    }

    private static String names(List<Class<?>> types) {
        return types.stream().map(Class::getName).collect(Collectors.joining(" and "));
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
