package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.payload.Cases;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.wire.queue.UnreadablePayload;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The consumer of a queue for one method, or for several that take cases of one type. The highest
 * concurrency among them becomes the prefetch, to which {@link Prefetch} adds while the queue is on
 * another node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MethodConsumer {

    /** The methods; that of a subtype precedes that of its supertype. */
    private final List<ConsumerCalls> methods;

    private final List<Class<?>> taken;
    private final Type type;
    private final ConsumerMethod first;
    private final NodeTracker node;

    private MethodConsumer(List<ConsumerCalls> methods, Type type) {
        this.methods =
                methods.stream()
                        .sorted(
                                Comparator.comparingInt(
                                                (ConsumerCalls one) ->
                                                        -GenericTypes.hierarchy(taken(one)).size())
                                        .thenComparing(one -> taken(one).getName())
                                        .thenComparing(one -> one.receiver().name()))
                        .toList();
        this.taken = this.methods.stream().<Class<?>>map(MethodConsumer::taken).toList();
        this.type = type;
        this.first = this.methods.get(0).method();
        this.node = methods.get(0).node();
    }

    private static Class<?> taken(ConsumerCalls calls) {
        return GenericTypes.raw(calls.method().input().type());
    }

    /** Returns the consumers of an application's methods. */
    static List<MethodConsumer> of(List<ConsumerCalls> methods, Cases cases) {
        Map<List<String>, List<ConsumerCalls>> competing = new LinkedHashMap<>();
        for (ConsumerCalls calls : methods) {
            MpregConsumer annotation = calls.method().annotation();
            List<String> source =
                    List.of(
                            annotation.queue(),
                            annotation.group(),
                            calls.method().selector().strip());
            competing.computeIfAbsent(source, none -> new ArrayList<>()).add(calls);
        }
        List<MethodConsumer> consumers = new ArrayList<>();
        for (List<ConsumerCalls> group : competing.values()) {
            Optional<Type> common =
                    cases.common(group.stream().map(one -> one.method().input().type()).toList());
            if (common.isPresent()) {
                consumers.add(new MethodConsumer(group, common.get()));
            } else {
                group.forEach(
                        one ->
                                consumers.add(
                                        new MethodConsumer(
                                                List.of(one), one.method().input().type())));
            }
        }
        return consumers;
    }

    /** Creates its registration, which the receivers of all its methods show. */
    TrackedRegistration<Consumer> tracked() {
        ConsumerSpec spec =
                first.declared()
                        .consumer(first.annotation())
                        .selector(first.selector())
                        .prefetch(ConsumerDispatch.concurrency(methods));
        TrackedRegistration<Consumer> tracked =
                new TrackedRegistration<>(
                        "consumer " + names() + " of queue " + spec.queue(),
                        (client, id) ->
                                consume(
                                        client.queues(),
                                        spec.id(id.orElseGet(() -> first.newId(node)))));
        methods.forEach(one -> tracked.shownAs(one.receiver()));
        return tracked;
    }

    List<ConsumerCalls> methods() {
        return methods;
    }

    private String names() {
        return methods.stream()
                .map(one -> DefinitionErrors.name(one.method().signature().method()))
                .collect(Collectors.joining(" and "));
    }

    /** Starts a consumer, and creates the queue if it is missing. */
    private Consumer consume(QueueClient queues, ConsumerSpec spec) {
        DeclaredQueues declared = first.declared();
        ConsumerDispatch listener =
                new ConsumerDispatch(node, methods, methods.size() == 1 ? any -> 0 : this::choose);
        declared.apply(spec.queue(), queues);
        Consumer consumer =
                declared.creatingIfMissing(
                        spec.queue(),
                        queues,
                        () ->
                                queues.consume(
                                        spec, type, declared.retrying(spec.queue(), listener)));
        listener.attach(consumer);
        return consumer;
    }

    /** Returns the position of a delivery's method, or rejects the delivery and returns -1. */
    private int choose(Delivery<Object> delivery) {
        Object body = delivery.body();
        Class<?> sent = body == null ? GenericTypes.raw(type) : body.getClass();
        for (int i = 0; i < taken.size(); i++) {
            if (taken.get(i).isAssignableFrom(sent)) {
                // Methods of one type share its messages, as they would as consumers of their own.
                int equals = taken.lastIndexOf(taken.get(i)) - i + 1;
                return i + Math.floorMod(delivery.messageId().hashCode(), equals);
            }
        }
        reject(delivery, body == null ? "null" : "a " + sent.getName());
        return -1;
    }

    /* It waits like an undecodable message, for another consumer or a later version. */
    private void reject(Delivery<Object> delivery, String value) {
        MpregException failure =
                MpregException.of(
                        ErrorCode.CONVERSION,
                        "it is %s, which none of %s takes; add a method for it"
                                .formatted(value, names()));
        node.host()
                .consumerFailed(
                        first.signature().method(),
                        first.declared().consumer(first.annotation()),
                        delivery,
                        failure);
        FailedDeliveries.logFailure(
                delivery.nack(UnreadablePayload.refusal(failure), ExceptionText.of(failure)));
    }
}
