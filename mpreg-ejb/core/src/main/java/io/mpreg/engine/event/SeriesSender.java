package io.mpreg.engine.event;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.MessageSeries;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sender of {@link MessageSeries}. A message has the rights and the name of its author, but
 * comes from the node, which alone may send a series.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SeriesSender {

    private static final int MAX_AUTHORS = 256;

    /** The clients that act for an author. */
    public record Clients(QueueClient queues, TopicClient topics, PrincipalHeader signature) {

        /** Returns the queue message with an id of a series. */
        public QueueMessage message(
                Ulid id, Headers headers, @Nullable Object payload, MessageSeries.Rule rule) {
            return signature.stamp(
                    QueueMessage.of(payload)
                            .headers(headers)
                            .messageId(id)
                            .dedupeId(rule.dedupeId(id))
                            .guarantee(Guarantee.EXACTLY_ONCE));
        }

        /** Returns the publication with an id, outside any series. */
        public Publication publication(
                String topic, Ulid id, Headers headers, @Nullable Object payload) {
            return signature.stamp(
                    new Publication(
                            topic, payload, headers, Optional.of(id), Guarantee.EXACTLY_ONCE));
        }
    }

    private final Function<ClientContext, ? extends QueueClient> queues;
    private final Function<ClientContext, ? extends TopicClient> topics;
    private final ClientContext node;

    // Guarded by this.
    private final Map<Caller, Clients> clients = RecentMap.lastUsed(MAX_AUTHORS);

    public SeriesSender(
            Function<ClientContext, ? extends QueueClient> queues,
            Function<ClientContext, ? extends TopicClient> topics,
            ClientContext node) {
        this.queues = queues;
        this.topics = topics;
        this.node = node;
    }

    /** Returns the clients of an author. */
    public synchronized Clients as(Caller author) {
        return clients.computeIfAbsent(author, this::connect);
    }

    private Clients connect(Caller author) {
        ClientContext context =
                new ClientContext(
                        node.caller(),
                        node.codec(),
                        node.gate(),
                        node.callbacks(),
                        node.gate().permissions(author));
        return new Clients(
                queues.apply(context), topics.apply(context), new PrincipalHeader(author));
    }

    /**
     * Sends a message of a series to a queue. It may be repeated, by any node and at any later
     * time.
     */
    public CompletionStage<SendReceipt> send(
            Caller author,
            String queue,
            Ulid id,
            Headers headers,
            @Nullable Object payload,
            MessageSeries.Rule rule) {
        Clients as = as(author);
        return as.queues.sendAsync(queue, as.message(id, headers, payload, rule));
    }

    /** Publishes a message of a series. It may be repeated likewise. */
    public CompletionStage<PublishReceipt> publish(
            Caller author, String topic, Ulid id, Headers headers, @Nullable Object payload) {
        Clients as = as(author);
        return as.topics.publishAsync(
                as.publication(topic, id, headers, payload).header(MessageSeries.HEADER, "true"));
    }
}
