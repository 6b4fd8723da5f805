package io.mpreg.engine.rpc.history;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import java.util.concurrent.CompletionStage;

/**
 * The publication of a value that a topic-triggered function returned.
 *
 * @param topic the destination
 * @param guarantee the delivery guarantee
 * @param messageId the message id, identical for every run of the call
 * @param by the function's provider, who acts as publisher
 * @param headers the trace context and the chain of the call
 */
public record ResultPublication(
        String topic, Guarantee guarantee, Ulid messageId, Caller by, Headers headers) {

    /** Creates the publication for the call that a message triggers. */
    public static ResultPublication of(
            FunctionDescriptor descriptor,
            String topic,
            UnifiedMessage message,
            Caller by,
            Headers headers) {
        return new ResultPublication(
                topic,
                message.guarantee() == Guarantee.EXACTLY_ONCE
                        ? Guarantee.EXACTLY_ONCE
                        : Guarantee.AT_LEAST_ONCE,
                derived(message.id(), descriptor.name()),
                by,
                headers);
    }

    /*
     * Keeps the timestamp but changes the id, so that the result is not deduplicated against its trigger, also after several rounds of a circle.
     */
    private static Ulid derived(Ulid id, String function) {
        return new Ulid(id.high(), id.low() * 31 + (function.hashCode() * 0x9E3779B97F4A7C15L | 1));
    }

    public Publication publication(Payload value, String correlationId) {
        return publication(topic, value, correlationId, by, headers)
                .guarantee(guarantee)
                .messageId(messageId);
    }

    /** Creates a publication of a call's value on behalf of the function's provider. */
    public static Publication publication(
            String topic, Payload value, String correlationId, Caller provider, Headers headers) {
        Publication plain =
                Publication.on(topic).payload(value).headers(headers).correlationId(correlationId);
        return new PrincipalHeader(provider).stamp(plain);
    }

    /** Returns whether a value is JSON null, which is not published. */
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
