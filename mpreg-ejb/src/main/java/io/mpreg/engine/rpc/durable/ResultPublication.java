package io.mpreg.engine.rpc.durable;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import java.util.concurrent.CompletionStage;

/**
 * The publication of what a function returns that a topic has called.
 *
 * @param topic where it is published
 * @param guarantee how far it is kept
 * @param messageId its id, the same for every run of the call
 * @param by who provides the function, and publishes
 */
public record ResultPublication(String topic, Guarantee guarantee, Ulid messageId, Caller by) {

    /** The publication of what a function returns for a message. */
    public static ResultPublication of(
            FunctionOffer offer, String topic, UnifiedMessage message, Caller by) {
        return new ResultPublication(
                topic,
                message.guarantee() == Guarantee.EXACTLY_ONCE
                        ? Guarantee.EXACTLY_ONCE
                        : Guarantee.AT_LEAST_ONCE,
                derived(message.id(), offer.name()),
                by);
    }

    /* Another id of the same time, so that neither message is a duplicate of the other. */
    private static Ulid derived(Ulid id, String function) {
        return new Ulid(id.high(), id.low() ^ (function.hashCode() * 0x9E3779B97F4A7C15L | 1));
    }

    public Publication publication(Payload value, String correlationId) {
        return publication(topic, value, correlationId, by)
                .guarantee(guarantee)
                .messageId(messageId);
    }

    /** A publication of the value of a call, by the provider of its function. */
    public static Publication publication(
            String topic, Payload value, String correlationId, Caller provider) {
        Publication plain = Publication.on(topic).payload(value).correlationId(correlationId);
        return provider.principal().isEmpty()
                ? plain
                : plain.header(Headers.PRINCIPAL, provider.principal());
    }

    /** Whether a function has returned nothing, which is not published. */
    public static boolean isNothing(Payload value) {
        return value.isJson()
                && value.sizeBound() == Payload.NULL.size()
                && value.equals(Payload.NULL);
    }

    /** The publisher of the values that durable calls return. */
    @FunctionalInterface
    public interface Publisher {
        CompletionStage<PublishReceipt> publish(
                ResultPublication publication, Payload value, String correlationId);
    }
}
