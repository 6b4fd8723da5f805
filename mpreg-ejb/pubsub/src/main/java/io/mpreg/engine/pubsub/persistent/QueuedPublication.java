package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.topic.TopicName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The format of a publication in a subscription queue. One further header has what a queue does not
 * deliver, separated by blanks: the timestamp, the guarantee, the time to live in milliseconds (0
 * for none), the publisher's node, and for selectors a priority that is not normal. A copy that a
 * subscription has stored has the priority in any case, and then the id of that copying.
 */
final class QueuedPublication {

    private static final String HEADER = "mpreg.publication";

    private QueuedPublication() {}

    /**
     * Returns a message as its queue gets it.
     *
     * @param keyHeader the header by which the queue coalesces; null for none
     */
    static SubscriptionQueues.Entry entry(
            UnifiedMessage message, String node, @Nullable String keyHeader, int priority) {
        return entry(message, node, keyHeader, priority, null);
    }

    /**
     * Returns a message as its queue gets it.
     *
     * @param copying tells this copy from others in the queue; null if that is not needed
     */
    static SubscriptionQueues.Entry entry(
            UnifiedMessage message,
            String node,
            @Nullable String keyHeader,
            int priority,
            @Nullable Ulid copying) {
        // A later subscriber may coalesce by another header, which has the same values.
        Optional<String> key =
                keyHeader == null
                        ? Optional.empty()
                        : message.headers().get(keyHeader).map(value -> keyHeader + '=' + value);
        return keyed(message, node, key, priority, copying);
    }

    /** Returns a message for a queue that orders by its key, and does not coalesce. */
    static SubscriptionQueues.Entry ordered(
            UnifiedMessage message, String node, Optional<String> key, int priority) {
        return keyed(message, node, key, priority, null);
    }

    private static SubscriptionQueues.Entry keyed(
            UnifiedMessage message,
            String node,
            Optional<String> key,
            int priority,
            @Nullable Ulid copying) {
        boolean expires = message.deadline() != UnifiedMessage.NO_DEADLINE;
        long life = expires ? Math.max(1, message.deadline() - message.timestamp()) : 0;
        String fields = message.timestamp() + " " + message.guarantee() + " " + life + " " + node;
        if (copying != null) {
            fields += " " + message.priority() + " " + copying;
        } else if (message.priority() != Priority.NORMAL) {
            fields += " " + message.priority();
        }
        return new SubscriptionQueues.Entry(
                message.id(),
                new MessageContent(
                        Optional.of(message.topic().value()),
                        message.headers().with(HEADER, fields),
                        message.payload()),
                new DeliveryTerms(
                                message.guarantee(),
                                priority,
                                0,
                                expires ? message.deadline() : DeliveryTerms.NEVER,
                                key,
                                MessageSeries.includes(
                                                message.guarantee(),
                                                message.id(),
                                                message.headers())
                                        ? Optional.of(
                                                MessageSeries.Rule.NEXT.dedupeId(message.id()))
                                        : Optional.empty(),
                                1)
                        .inSeries()
                        .undirected()
                        .canonical());
    }

    /** Returns the id of the copying that has stored a message; empty if there is none. */
    static String copying(Headers stored) {
        String[] fields = stored.get(HEADER).orElseThrow().split(" ");
        return fields.length > 5 ? fields[5] : "";
    }

    /** Returns the publication that a message of a subscription queue stands for. */
    static UnifiedMessage message(ExchangeContext shared, Ulid id, MessageContent content) {
        String[] fields = content.headers().get(HEADER).orElseThrow().split(" ");
        long timestamp = Long.parseLong(fields[0]);
        long life = Long.parseLong(fields[2]);
        boolean here = fields[3].equals(shared.node.node());
        TopicName topic = TopicName.of(content.topic().orElseThrow());
        Headers headers = content.headers().without(HEADER);
        // The queue has let it pass, and another node's clock cannot tell more.
        long since = here ? timestamp : shared.platform.clock().millis();
        return new UnifiedMessage(
                id,
                topic,
                topic.isControl() ? MessageKind.CONTROL : MessageKind.PUBSUB,
                Guarantee.valueOf(fields[1]),
                fields.length > 4 ? Priority.valueOf(fields[4]) : Priority.NORMAL,
                content.payload(),
                topic.isControl() && !here
                        ? headers.with(OtherNodes.NODE_HEADER, fields[3])
                        : headers,
                Provenance.local(MpregSystem.PUBSUB, shared.node.cluster()),
                timestamp,
                life == 0 ? UnifiedMessage.NO_DEADLINE : Deadlines.after(since, life));
    }

    static UnifiedMessage message(ExchangeContext shared, WaitingMessage waiting) {
        return message(
                shared,
                waiting.messageId(),
                new MessageContent(waiting.topic(), waiting.headers(), waiting.payload()));
    }
}
