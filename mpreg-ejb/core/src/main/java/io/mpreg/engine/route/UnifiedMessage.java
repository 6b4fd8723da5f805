package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.topic.TopicName;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/**
 * A message as it travels between the systems of a node.
 *
 * <p>Many buffers may hold the same message. A reference count ensures that its bytes are booked
 * once.
 *
 * <p><b>Threads.</b> Immutable, except for the reference count, which is thread-safe.
 */
public final class UnifiedMessage {

    /** The deadline of a message that never expires. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** The header that names the cluster that a message is for. */
    public static final String TARGET_CLUSTER = "targetCluster";

    private static final AtomicIntegerFieldUpdater<UnifiedMessage> REFERENCES =
            AtomicIntegerFieldUpdater.newUpdater(UnifiedMessage.class, "references");

    private final Ulid id;
    private final TopicName topic;
    private final MessageKind kind;
    private final Guarantee guarantee;
    private final Priority priority;
    private final Payload payload;
    private final Headers headers;
    private final Provenance provenance;
    private final long timestamp;
    private final long deadline;

    @SuppressWarnings("UnusedVariable") // accessed through REFERENCES
    private volatile int references;

    /** Creates a message; the accessors describe the arguments. */
    public UnifiedMessage(
            Ulid id,
            TopicName topic,
            MessageKind kind,
            Guarantee guarantee,
            Priority priority,
            Payload payload,
            Headers headers,
            Provenance provenance,
            long timestamp,
            long deadline) {
        this.id = id;
        this.topic = topic;
        this.kind = kind;
        this.guarantee = guarantee;
        this.priority = priority;
        this.payload = payload;
        this.headers = headers;
        this.provenance = provenance;
        this.timestamp = timestamp;
        this.deadline = deadline;
    }

    /** Returns the unique id, which sorts by creation time unless the publisher chose it. */
    public Ulid id() {
        return id;
    }

    public TopicName topic() {
        return topic;
    }

    public MessageKind kind() {
        return kind;
    }

    public Guarantee guarantee() {
        return guarantee;
    }

    public Priority priority() {
        return priority;
    }

    /** Returns the opaque body. */
    public Payload payload() {
        return payload;
    }

    public Headers headers() {
        return headers;
    }

    /** Returns the system and the clusters that it comes from. */
    public Provenance provenance() {
        return provenance;
    }

    /** Returns the creation time in milliseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /** Returns the expiry time in milliseconds since 1970, or {@link #NO_DEADLINE}. */
    public long deadline() {
        return deadline;
    }

    /** Returns the only cluster that the message is for, if any. */
    public Optional<String> targetCluster() {
        return Optional.ofNullable(headers.values().get(TARGET_CLUSTER));
    }

    /** Returns the id of the message's timeline: the correlation header, or else the message id. */
    public String correlationId() {
        String given = headers.values().get(Headers.CORRELATION_ID);
        return given != null ? given : id.toString();
    }

    /** Returns a copy of another kind. */
    public UnifiedMessage withKind(MessageKind other) {
        return new UnifiedMessage(
                id,
                topic,
                other,
                guarantee,
                priority,
                payload,
                headers,
                provenance,
                timestamp,
                deadline);
    }

    /** Returns a copy with another payload and other headers. */
    public UnifiedMessage with(Payload body, Headers newHeaders) {

        return new UnifiedMessage(
                id,
                topic,
                kind,
                guarantee,
                priority,
                body,
                newHeaders,
                provenance,
                timestamp,
                deadline);
    }

    /**
     * Increments the reference count.
     *
     * @return whether this is the first reference
     */
    public boolean hold() {
        return REFERENCES.getAndIncrement(this) == 0;
    }

    /**
     * Decrements the reference count.
     *
     * @return whether this was the last reference
     */
    public boolean release() {
        return REFERENCES.decrementAndGet(this) == 0;
    }

    /** Compares the contents and ignores the reference count. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof UnifiedMessage that
                        && id.equals(that.id)
                        && topic.equals(that.topic)
                        && kind == that.kind
                        && guarantee == that.guarantee
                        && priority == that.priority
                        && payload.equals(that.payload)
                        && headers.equals(that.headers)
                        && provenance.equals(that.provenance)
                        && timestamp == that.timestamp
                        && deadline == that.deadline);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, topic);
    }

    @Override
    public String toString() {
        return "UnifiedMessage[" + kind + " " + id + " on " + topic + "]";
    }
}
