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
 * <p>One message may wait in many places. It counts them, so that its bytes are booked once.
 *
 * <p><b>Threads.</b> Immutable, but for that count, which is safe for use by any number of threads.
 */
public final class UnifiedMessage {

    /** The deadline of a message that keeps its worth. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** The header that names the cluster that a message is for. */
    public static final String TARGET_CLUSTER = "targetCluster";

    private static final AtomicIntegerFieldUpdater<UnifiedMessage> PLACES =
            AtomicIntegerFieldUpdater.newUpdater(UnifiedMessage.class, "places");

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
    private volatile int places;

    /**
     * @param id unique, and ordered by the time of its making
     * @param topic where it is published
     * @param kind what kind of message it is
     * @param guarantee what its sender was promised
     * @param priority how urgent it is
     * @param payload its body, opaque
     * @param headers the named strings beside it
     * @param provenance where it comes from
     * @param timestamp when it was made, in milliseconds since 1970
     * @param deadline when it is worthless, in milliseconds since 1970; {@link #NO_DEADLINE} for
     *     never
     */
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

    /** The id, unique, and ordered by the time of its making unless the publisher gave it. */
    public Ulid id() {
        return id;
    }

    /** The topic on which it is published. */
    public TopicName topic() {
        return topic;
    }

    /** The kind of message. */
    public MessageKind kind() {
        return kind;
    }

    /** The promise that its sender was given. */
    public Guarantee guarantee() {
        return guarantee;
    }

    /** Its urgency. */
    public Priority priority() {
        return priority;
    }

    /** The body, opaque. */
    public Payload payload() {
        return payload;
    }

    /** The named strings beside the payload. */
    public Headers headers() {
        return headers;
    }

    /** The system and the clusters that it comes from. */
    public Provenance provenance() {
        return provenance;
    }

    /** The time of its making, in milliseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /** The time from which on it is worthless, in milliseconds since 1970. */
    public long deadline() {
        return deadline;
    }

    /** The cluster that it is for, if it is not for all. */
    public Optional<String> targetCluster() {
        return Optional.ofNullable(headers.values().get(TARGET_CLUSTER));
    }

    /** What ties it to everything else that one action caused: the header, or its own id. */
    public String correlationId() {
        String given = headers.values().get(Headers.CORRELATION_ID);
        return given != null ? given : id.toString();
    }

    /** The same message with another payload. */
    public UnifiedMessage withPayload(Payload other) {
        return with(other, headers);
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

    /** The same message with another payload and other headers. */
    UnifiedMessage with(Payload body, Headers beside) {

        return new UnifiedMessage(
                id,
                topic,
                kind,
                guarantee,
                priority,
                body,
                beside,
                provenance,
                timestamp,
                deadline);
    }

    /**
     * Counts one more place where the message waits.
     *
     * @return whether it is the first
     */
    public boolean hold() {
        return PLACES.getAndIncrement(this) == 0;
    }

    /**
     * Counts one place less.
     *
     * @return whether it was the last
     */
    public boolean release() {
        return PLACES.decrementAndGet(this) == 0;
    }

    /** Compares what the message says, not where it waits. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof UnifiedMessage that
                        && id.equals(that.id)
                        && topic.equals(that.topic)
                        && kind == that.kind
                        && guarantee == that.guarantee
                        && priority == that.priority
                        && payload.equals(that.payload)
                        && headers.equals(that.headers)
                        && provenance.equals(that.provenance)
                        && timestamp == that.timestamp
                        && deadline == that.deadline;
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
