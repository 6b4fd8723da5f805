package io.mpreg.api.cdi.payload;

import io.mpreg.api.Message;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The methods of an application that compete for the same messages, so that each message goes to
 * one of them. <b>Threads.</b> Thread-safe.
 */
final class Competitors {

    /** A method, the type of its payloads, and whether it takes batches of them. */
    record Member(String place, Type type, boolean batches) {}

    /**
     * The source of the messages.
     *
     * @param queue the queue of consumers; empty for subscribers
     * @param name its name for people
     */
    record Source(Optional<String> queue, String name, String selector) {}

    /** The methods of one source, by name. */
    record Group(Source source, List<Member> members) {

        List<Type> types() {
            return members.stream().map(Member::type).distinct().toList();
        }

        boolean hasBatches() {
            return members.stream().anyMatch(Member::batches);
        }

        String places() {
            return members.stream().map(Member::place).collect(Collectors.joining(" and "));
        }
    }

    private final Map<Source, Set<Member>> all = new HashMap<>();

    /** Collects a method if it is a consumer, or a subscriber that shares its messages. */
    synchronized void inspect(AnnotatedMethod<?> annotated) {
        Method method = annotated.getJavaMember();
        if (method.getParameterCount() != 1) {
            return;
        }
        Type taken = MethodSignature.ofEachMessage(annotated);
        Class<?> raw = GenericTypes.raw(taken);
        Member member =
                new Member(
                        DefinitionErrors.name(method),
                        GenericTypes.canonical(
                                raw == Delivery.class || raw == Message.class
                                        ? MethodSignature.argument(taken)
                                        : taken),
                        annotated.isAnnotationPresent(MpregBatch.class));
        for (Source source : sources(annotated)) {
            all.computeIfAbsent(source, none -> new TreeSet<>(Comparator.comparing(Member::place)))
                    .add(member);
        }
    }

    private static List<Source> sources(AnnotatedMethod<?> method) {
        MpregSelector selects = Annotations.read(method, MpregSelector.class);
        String selector = selects == null ? "" : selects.value().strip();
        List<Source> sources = new ArrayList<>();
        MpregConsumer consumer = Annotations.read(method, MpregConsumer.class);
        if (consumer != null) {
            String group = consumer.group().isEmpty() ? "" : "group '" + consumer.group() + "' of ";
            sources.add(
                    new Source(
                            Optional.of(consumer.queue()),
                            group + "queue '" + consumer.queue() + "'",
                            selector));
        }
        MpregSubscribe subscriber = Annotations.read(method, MpregSubscribe.class);
        SubscriptionOptions options = Annotations.read(method, SubscriptionOptions.class);
        if (subscriber != null && !subscriber.group().isEmpty()) {
            // Members with other patterns may never meet a message of this one.
            sources.add(
                    new Source(
                            Optional.empty(),
                            "group '%s' on %s"
                                    .formatted(
                                            subscriber.group(),
                                            new TreeSet<>(List.of(subscriber.value()))),
                            selector));
        }
        if (options != null && method.isAnnotationPresent(SharedSubscription.class)) {
            sources.add(
                    new Source(Optional.empty(), "the name '" + options.durable() + "'", selector));
        }
        return sources;
    }

    synchronized List<Group> groups() {
        return all.entrySet().stream()
                .map(one -> new Group(one.getKey(), List.copyOf(one.getValue())))
                .sorted(Comparator.comparing(Group::places))
                .toList();
    }

    /** Returns a mistake for each group in which a message may reach a method of another type. */
    List<String> confusions(Cases cases) {
        return groups().stream()
                .filter(group -> group.types().size() > 1)
                .filter(
                        group ->
                                group.source().queue().isEmpty()
                                        || group.hasBatches()
                                        || cases.common(group.types()).isEmpty())
                .map(
                        group ->
                                "%s share the messages of %s, and each message may reach any of them, whatever its type; %s"
                                        .formatted(
                                                group.places(),
                                                group.source().name(),
                                                remedy(group, cases)))
                .toList();
    }

    private static String remedy(Group group, Cases cases) {
        if (group.source().queue().isEmpty()) {
            return "give each its own group or name, or take a sealed type in one method";
        }
        return (group.hasBatches()
                        ? "take a list of a sealed type in one method"
                        : cases.rules().isEmpty()
                                ? "take a sealed type that your codec reads in one method"
                                : "make the types cases of one sealed interface")
                + ", or give each its own queue or an @MpregSelector";
    }
}
