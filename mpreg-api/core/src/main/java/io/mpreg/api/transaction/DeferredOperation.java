package io.mpreg.api.transaction;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.wire.Fields;
import io.mpreg.wire.transaction.DeferredFormat;
import io.mpreg.wire.transaction.DeferredMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operation that takes effect with a commit. {@link DeferredOperations} creates it, with its ids
 * assigned and its values encoded. Its delay and its time to live count from the commit, or from
 * its creation if an outbox keeps it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.2
 */
public sealed interface DeferredOperation {
    /** The kinds of operations. */
    enum Kind {
        PUBLISH,
        SEND,
        SEND_VIA,
        INVALIDATE,
        CALL
    }

    /** The entries that an invalidation drops, after the methods of {@code CacheClient}. */
    enum Scope {
        KEY,
        PATTERN,
        TAG,
        DEPENDENCY,
        REMOVE,
        CLEAR
    }

    /**
     * Returns the unique id by which a node recognises a repetition. It is also the id of the
     * message or request, unless the sender chose one.
     */
    Ulid id();

    /** Returns the kind of this operation. */
    Kind kind();

    /** Returns the topic, queue or region, or the request id of a call. */
    String target();

    /** Returns the encoded value or request; JSON null for an invalidation. */
    Payload payload();

    /** Returns a new map with all but the payload, as the protocol and the stored form have it. */
    Map<String, Object> fields();

    /**
     * Creates an operation from its {@link #fields} and its payload.
     *
     * @throws MpregRequestException if a field is missing or invalid
     */
    static DeferredOperation of(Map<?, ?> object, Payload payload) {
        Fields fields = new Fields(object, Fields.Source.CLIENT);
        Ulid id = fields.ulid("operation");
        String target = fields.text("target");
        Kind kind =
                fields.choice("kind", Kind.class)
                        .orElseThrow(() -> MpregRequestException.field("kind", "it is missing"));
        return switch (kind) {
            case PUBLISH -> new Publish(id, DeferredMessages.publication(target, fields, payload));
            case SEND -> new Send(id, target, DeferredMessages.message(fields, payload));
            case SEND_VIA ->
                    new SendVia(
                            id,
                            target,
                            DeferredMessages.message(fields, payload),
                            fields.choice("strategy", SendStrategy.class, SendStrategy.FANOUT_ALL),
                            fields.has("strategy"));
            case INVALIDATE ->
                    new Invalidate(
                            id,
                            target,
                            fields.choice("scope", Scope.class, Scope.KEY),
                            fields.text("selector", ""),
                            fields.optionalText("correlationId"));
            case CALL -> new Call(id, target, payload);
        };
    }

    /** Returns the stored form, which all later versions can read. */
    default byte[] toBytes() {
        return DeferredFormat.write(fields(), payload());
    }

    /**
     * Reads the stored form.
     *
     * @throws io.mpreg.api.MpregRequestException if the bytes are damaged or from a later version
     */
    static DeferredOperation fromBytes(byte[] bytes) {
        return DeferredFormat.read(bytes, DeferredOperation::of);
    }

    private static Map<String, Object> commonFields(DeferredOperation operation) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("operation", operation.id().toString());
        fields.put("kind", operation.kind().name());
        fields.put("target", operation.target());
        return fields;
    }

    private static Payload requireEncoded(@Nullable Object payload) {
        if (!(payload instanceof Payload encoded)) {
            throw MpregRequestException.field(
                    "payload", "it is not encoded; create the operation with DeferredOperations");
        }
        return encoded;
    }

    private static QueueMessage identified(Ulid id, QueueMessage message) {
        requireEncoded(message.payload());
        return message.messageId().isPresent() ? message : message.messageId(id);
    }

    private static String correlation(QueueMessage message) {
        return message.headers()
                .correlationId()
                .orElseGet(message.messageId().orElseThrow()::toString);
    }

    /** A publication. */
    record Publish(Ulid id, Publication publication) implements DeferredOperation {
        public Publish {
            Objects.requireNonNull(id, "id");
            requireEncoded(publication.payload());
            publication = publication.messageId(publication.messageId().orElse(id));
        }

        @Override
        public Kind kind() {
            return Kind.PUBLISH;
        }

        @Override
        public String target() {
            return publication.topic();
        }

        @Override
        public Payload payload() {
            return requireEncoded(publication.payload());
        }

        @Override
        public Map<String, Object> fields() {
            return DeferredMessages.describe(id, publication, commonFields(this));
        }

        /** Returns a receipt that awaits the commit, and so names no receivers. */
        public PublishReceipt receipt() {
            return new PublishReceipt(
                    publication.messageId().orElseThrow(),
                    publication.headers().correlationId(),
                    0,
                    List.of(),
                    List.of(),
                    false,
                    true);
        }
    }

    /** A send to a queue. */
    record Send(Ulid id, String queue, QueueMessage message) implements DeferredOperation {
        public Send {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(queue, "queue");
            message = identified(id, message);
        }

        @Override
        public Kind kind() {
            return Kind.SEND;
        }

        @Override
        public String target() {
            return queue;
        }

        @Override
        public Payload payload() {
            return requireEncoded(message.payload());
        }

        @Override
        public Map<String, Object> fields() {
            return DeferredMessages.describe(id, message, commonFields(this));
        }

        /** Returns a receipt that awaits the commit. */
        public SendReceipt receipt() {
            return new SendReceipt(
                    message.messageId().orElseThrow(),
                    correlation(message),
                    false,
                    Durability.MEMORY,
                    true);
        }
    }

    /** A send to the queues that are bound to a topic. */
    record SendVia(
            Ulid id, String topic, QueueMessage message, SendStrategy strategy, boolean strategySet)
            implements DeferredOperation {
        public SendVia {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(strategy, "strategy");
            message = identified(id, message).topic(topic);
        }

        /** Creates a send whose strategy the sender has chosen. */
        public SendVia(Ulid id, String topic, QueueMessage message, SendStrategy strategy) {
            this(id, topic, message, strategy, true);
        }

        /** Returns a copy that takes the node's default strategy. */
        public SendVia byDefaultStrategy() {
            return new SendVia(id, topic, message, SendStrategy.FANOUT_ALL, false);
        }

        @Override
        public Kind kind() {
            return Kind.SEND_VIA;
        }

        @Override
        public String target() {
            return topic;
        }

        @Override
        public Payload payload() {
            return requireEncoded(message.payload());
        }

        @Override
        public Map<String, Object> fields() {
            Map<String, Object> fields = commonFields(this);
            if (strategySet) {
                fields.put("strategy", strategy.name());
            }
            return DeferredMessages.describe(id, message, fields);
        }

        /** Returns a receipt that awaits the commit, and so names no queues. */
        public RoutedReceipt receipt() {
            return new RoutedReceipt(
                    message.messageId().orElseThrow(),
                    correlation(message),
                    List.of(),
                    List.of(),
                    strategy,
                    true);
        }
    }

    /**
     * An invalidation of cache entries.
     *
     * @param selector the key, pattern or tag; empty for {@link Scope#CLEAR}
     */
    record Invalidate(
            Ulid id, String region, Scope scope, String selector, Optional<String> correlationId)
            implements DeferredOperation {
        public Invalidate {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(region, "region");
            Objects.requireNonNull(scope, "scope");
            Objects.requireNonNull(selector, "selector");
            Objects.requireNonNull(correlationId, "correlationId");
        }

        @Override
        public Kind kind() {
            return Kind.INVALIDATE;
        }

        @Override
        public String target() {
            return region;
        }

        @Override
        public Payload payload() {
            return Payload.NULL;
        }

        @Override
        public Map<String, Object> fields() {
            Map<String, Object> fields = commonFields(this);
            fields.put("scope", scope.name());
            fields.put("selector", selector);
            correlationId.ifPresent(value -> fields.put("correlationId", value));
            return fields;
        }
    }

    /**
     * A durable call.
     *
     * @param requestId the id under which its result can be fetched
     * @param request the fields of {@code rpc.submit} as a JSON object
     */
    record Call(Ulid id, String requestId, Payload request) implements DeferredOperation {
        public Call {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(requestId, "requestId");
            Objects.requireNonNull(request, "request");
        }

        @Override
        public Kind kind() {
            return Kind.CALL;
        }

        @Override
        public String target() {
            return requestId;
        }

        @Override
        public Payload payload() {
            return request;
        }

        @Override
        public Map<String, Object> fields() {
            return commonFields(this);
        }
    }
}
