package io.mpreg.api.transaction;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.trace.CarriedHeaders;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The factory of deferred operations, which needs no node. It checks names, encodes values and
 * captures the calling thread's correlation id. Its ids ascend.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.2
 */
public final class DeferredOperations {
    private final ValueCodec codec;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final AtomicLong lastHigh = new AtomicLong();

    /** Creates a factory whose ids carry the time of the given clock. */
    public DeferredOperations(ValueCodec codec, Clock clock) {
        this.codec = codec;
        this.clock = clock;
    }

    /**
     * Returns a new id for an operation or a transaction. It cannot be guessed from earlier ones.
     */
    public Ulid nextId() {
        long high =
                lastHigh.accumulateAndGet(
                        clock.millis() << 16, (last, now) -> Math.max(last + 1, now));
        return new Ulid(high, random.nextLong());
    }

    /** Defers a publication. */
    public DeferredOperation.Publish publish(Publication publication) {
        TopicGrammar.checkTopic(publication.topic());
        return new DeferredOperation.Publish(
                nextId(),
                publication
                        .payload(codec.encode(publication.payload()))
                        .headers(inherited(publication.headers())));
    }

    /** Defers a send to a queue. */
    public DeferredOperation.Send send(String queue, QueueMessage message) {
        NameGrammar.checkQueue(queue);
        return new DeferredOperation.Send(nextId(), queue, encoded(message));
    }

    /** Defers a send to the queues that are bound to a topic. */
    public DeferredOperation.SendVia sendVia(
            String topic, QueueMessage message, SendStrategy strategy) {
        TopicGrammar.checkTopic(topic);
        return new DeferredOperation.SendVia(nextId(), topic, encoded(message), strategy);
    }

    /**
     * Defers an invalidation.
     *
     * @param selector the key, pattern or tag; empty to clear the region
     */
    public DeferredOperation.Invalidate invalidate(
            String region, DeferredOperation.Scope scope, String selector) {
        NameGrammar.checkRegion(region);
        return new DeferredOperation.Invalidate(
                nextId(), codec.edition().region(region), scope, selector, Correlation.current());
    }

    /** Defers the submission of a durable request. */
    public DeferredOperation.Call call(RpcRequest request) {
        Ulid id = nextId();
        RpcRequest correlated =
                request.correlationId()
                        .or(Correlation::current)
                        .map(request::correlationId)
                        .orElse(request);
        return new DeferredOperation.Call(
                id,
                request.requestId().orElseGet(id::toString),
                Payload.json(
                        Json.write(
                                new CallWriter(codec)
                                        .of(CallScope.carrying(CallScope.traced(correlated))))));
    }

    private static Headers inherited(Headers given) {
        return CarriedHeaders.ofThread(Correlation.onto(given));
    }

    private QueueMessage encoded(QueueMessage message) {
        return new QueueMessage(
                codec.encode(message.payload()),
                message.topic(),
                inherited(message.headers()),
                message.messageId(),
                message.guarantee(),
                message.priority(),
                message.delay(),
                message.timeToLive(),
                message.dedupeId(),
                message.orderingKey(),
                message.requiredAcks(),
                message.deliverAt(),
                Optional.empty(),
                message.guaranteeSet(),
                false);
    }
}
