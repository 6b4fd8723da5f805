package io.mpreg.api.cdi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Sender;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.payload.DeclaredPayloads;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.cdi.sender.SenderTarget;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Optional;

/** The application's injection points of senders. <b>Not</b> thread-safe. */
final class SenderInjectionPoints {

    private final AnnotationRewriter annotations;
    private final DeclaredPayloads payloads;
    private final DefinitionErrors problems = new DefinitionErrors();
    private boolean used;

    SenderInjectionPoints(AnnotationRewriter annotations, DeclaredPayloads payloads) {
        this.annotations = annotations;
        this.payloads = payloads;
    }

    /** Validates an injection point if it names a queue or topic. */
    void inspect(InjectionPoint point) {
        point.getQualifiers().stream()
                .filter(one -> one instanceof MpregQueue || one instanceof MpregTopic)
                .findFirst()
                .ifPresent(
                        qualifier -> {
                            used = true;
                            String place =
                                    point.getMember().getDeclaringClass().getName()
                                            + "."
                                            + point.getMember().getName();
                            problems.check(
                                    qualifier.annotationType(),
                                    place,
                                    () -> {
                                        target(point, annotations);
                                        payloads.sent(
                                                "the sender " + place,
                                                valueType(point),
                                                annotations
                                                        .qualifier(point, MpregQueue.class)
                                                        .map(MpregQueue::value));
                                    });
                        });
    }

    static SenderTarget target(InjectionPoint point, AnnotationRewriter annotations) {
        Optional<String> queue =
                annotations.qualifier(point, MpregQueue.class).map(MpregQueue::value);
        Optional<String> topic =
                annotations.qualifier(point, MpregTopic.class).map(MpregTopic::value);
        if (queue.isPresent() == topic.isPresent()) {
            throw MpregRequestException.field("value", "give either @MpregQueue or @MpregTopic");
        }
        return new SenderTarget(
                queue.orElseGet(topic::get), topic.isPresent(), GenericTypes.raw(valueType(point)));
    }

    private static Type valueType(InjectionPoint point) {
        Type type = ServiceInjectionPoints.injected(point.getType());
        if (type instanceof ParameterizedType sender
                && sender.getRawType() == Sender.class
                && !(sender.getActualTypeArguments()[0] instanceof WildcardType)) {
            return sender.getActualTypeArguments()[0];
        }
        throw MpregRequestException.field(
                "type",
                "it is "
                        + type.getTypeName()
                        + ", should be a Sender with the type of its values, such as Sender<Order>");
    }

    boolean isUsed() {
        return used;
    }

    List<String> problems() {
        return problems.texts();
    }
}
