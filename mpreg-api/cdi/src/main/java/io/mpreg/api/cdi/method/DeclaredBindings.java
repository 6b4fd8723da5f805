package io.mpreg.api.cdi.method;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.wire.queue.BindingDeclarations;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@link MpregBinding} annotations of an application. One thread adds them all before any is
 * made.
 */
final class DeclaredBindings {

    private final DeclaredQueues queues;
    private final BindingDeclarations declared = new BindingDeclarations();

    DeclaredBindings(DeclaredQueues queues) {
        this.queues = queues;
    }

    /** Collects and validates the annotations of a bean's class and methods. */
    void inspect(AnnotatedType<?> type, DefinitionErrors problems) {
        String name = type.getJavaClass().getName();
        for (MpregBinding one : annotations(type)) {
            problems.check(MpregBinding.class, name, () -> add(one, one.queue(), name));
        }
        for (AnnotatedMethod<?> method : type.getMethods()) {
            if (!method.getJavaMember().isBridge()) {
                inspect(method, problems);
            }
        }
    }

    private void inspect(AnnotatedMethod<?> method, DefinitionErrors problems) {
        MpregConsumer consumer = method.getAnnotation(MpregConsumer.class);
        for (MpregBinding one : annotations(method)) {
            String name = DefinitionErrors.name(method.getJavaMember());
            if (consumer == null) {
                problems.add(
                        MpregBinding.class,
                        name,
                        "the method is no @MpregConsumer; add that annotation, or put this one on the class");
            } else if (!one.queue().isEmpty() && !one.queue().equals(consumer.queue())) {
                problems.add(
                        MpregBinding.class,
                        name,
                        "queue: the method consumes from '"
                                + consumer.queue()
                                + "'; leave it out, or put the annotation on the class");
            } else {
                problems.check(MpregBinding.class, name, () -> add(one, consumer.queue(), name));
            }
        }
    }

    private static List<MpregBinding> annotations(Annotated element) {
        return Stream.concat(
                        Stream.ofNullable(element.getAnnotation(MpregBinding.class)),
                        Stream.ofNullable(element.getAnnotation(MpregBinding.List.class))
                                .flatMap(several -> Stream.of(several.value())))
                .toList();
    }

    private void add(MpregBinding annotation, String queue, String source) {
        if (queue.isEmpty()) {
            throw MpregRequestException.field("queue", "it is missing; name the queue to bind");
        }
        if (annotation.guarantee().length > 1) {
            throw MpregRequestException.field("guarantee", "a binding has one; choose one");
        }
        declared.add(
                new QueueBinding(
                        queue,
                        List.of(annotation.patterns()),
                        annotation.priority(),
                        annotation.weight(),
                        annotation.enabled(),
                        Arrays.stream(annotation.guarantee()).findAny(),
                        annotation.all()),
                source);
    }

    Collection<QueueBinding> all() {
        return declared.all();
    }

    boolean isEmpty() {
        return declared.all().isEmpty();
    }

    /** Returns each bound queue and each pattern, by its kind, a blank and its name. */
    Stream<String> definitions() {
        return declared.all().stream()
                .flatMap(
                        one ->
                                Stream.concat(
                                        Stream.of("queue " + one.queue()),
                                        one.patterns().stream()
                                                .map(
                                                        pattern ->
                                                                "binding "
                                                                        + one.queue()
                                                                        + " "
                                                                        + pattern)));
    }

    /** Adds the bindings to the prerequisites, and returns their registrations. */
    List<TrackedRegistration<?>> addTo(Prerequisites prerequisites) {
        List<TrackedRegistration<?>> all = new ArrayList<>();
        for (QueueBinding binding : declared.all()) {
            TrackedRegistration<?> tracked = tracked(binding);
            prerequisites.addBinding(queues.creation(binding.queue()), binding, tracked);
            all.add(tracked);
        }
        return all;
    }

    private TrackedRegistration<Registration> tracked(QueueBinding binding) {
        return TrackedRegistration.ofDeclaration(
                "the binding of queue "
                        + binding.queue()
                        + " to "
                        + String.join(", ", binding.patterns()),
                client -> bind(client.queues(), binding));
    }

    /* The binding of an existing queue needs no owner, which its settings would. */
    private void bind(QueueClient client, QueueBinding binding) {
        queues.creatingIfMissing(
                binding.queue(),
                client,
                () -> {
                    client.bind(binding);
                    return binding;
                });
    }
}
