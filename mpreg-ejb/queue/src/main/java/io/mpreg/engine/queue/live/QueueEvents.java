package io.mpreg.engine.queue.live;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.BlockHeads;
import io.mpreg.engine.queue.state.Lease;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Payloads;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Reports message events to the monitor, and to the control topics that have subscribers.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #reserve} is called under a lock.
 */
public final class QueueEvents {

    /** Marks an event without a reserved position in the timeline. */
    static final long NO_SEQUENCE = -1;

    private static final long[] NO_SEQUENCES = {};

    private static final String ENQUEUED = "queue.enqueued";
    private static final String DELIVERED = "queue.delivered";
    private static final String ACKNOWLEDGED = "queue.acknowledged";

    private static final int MAX_CHUNK = 64;

    private final QueueContext shared;
    private final Monitor monitor;
    private final EventSource source;
    private final LongAdder operations = new LongAdder();

    /** The last topic, which saves parsing it again. It is immutable, so a race is harmless. */
    private @Nullable TopicName lastTopic;

    QueueEvents(QueueContext shared, Monitor monitor) {
        this.shared = shared;
        this.monitor = monitor;
        this.source =
                new EventSource(
                        MpregSystem.QUEUE,
                        shared.node,
                        shared.router,
                        shared.ulids,
                        shared.platform.clock());
        monitor.counts(MpregSystem.QUEUE, operations::sum);
    }

    static String correlation(StoredMessage message) {
        return correlation(message.content(), message.head().id()).toString();
    }

    /** Returns an object whose {@code toString} is the message's correlation id. */
    public static Object correlation(MessageContent content, Ulid id) {
        Map<String, String> headers = content.headers().values();
        String given = headers.isEmpty() ? null : headers.get(Headers.CORRELATION_ID);
        return given != null ? given : id;
    }

    /**
     * Reserves positions in the timeline. Called under the queue's lock, so that the consequences
     * of these events get later positions.
     */
    long[] reserve(int count) {
        long[] sequences = count == 0 ? NO_SEQUENCES : new long[count];
        for (int i = 0; i < count; i++) {
            sequences[i] = monitor.reserve(MpregSystem.QUEUE, 1);
        }
        return sequences;
    }

    /** Adds a step between two nodes to a message's timeline. Only the owner counts the message. */
    public void passed(String type, String queue, Ulid id, MessageContent content) {
        if (monitor.watches(MpregSystem.QUEUE)) {
            monitor.remember(
                    event(type, id, content, 0, true, Map.of("queue", queue)), shared.millis());
        }
    }

    /** Publishes a new or changed binding. */
    public void bound(QueueBinding binding, Caller by) {
        Map<String, Object> facts =
                new TreeMap<>(
                        Map.of(
                                "patterns",
                                binding.patterns(),
                                "priority",
                                binding.priority(),
                                "weight",
                                binding.weight(),
                                "enabled",
                                binding.enabled()));
        binding.guarantee().ifPresent(guarantee -> facts.put("guarantee", guarantee));
        binding.selector().ifPresent(selector -> facts.put("selector", selector));
        if (binding.all()) {
            facts.put("all", true);
        }
        announce(Taxonomy.QUEUE_BOUND.topic(binding.queue()), binding.queue(), facts, by);
    }

    /** Publishes the removal of bindings. */
    public void unbound(String queue, List<String> patterns, Caller by) {
        announce(Taxonomy.QUEUE_UNBOUND.topic(queue), queue, Map.of("patterns", patterns), by);
    }

    private void announce(TopicName topic, String queue, Map<String, Object> facts, Caller by) {
        if (!TemporaryQueue.isTemporary(queue)
                && shared.router.reachesAnyone(topic, MessageKind.CONTROL)) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("queue", queue);
            body.putAll(facts);
            body.put("node", shared.node.node());
            source.publish(
                    topic,
                    body,
                    ControlView.headers(
                            Correlation.current().orElseGet(() -> shared.ulids.next().toString()),
                            by.principal()));
        }
    }

    /** Reports messages that were stored together. Similar neighbours are recorded as one chunk. */
    void enqueued(QueueTopics topics, List<PendingSend> sends) {
        int to;
        for (int from = 0; from < sends.size(); from = to) {
            to = endOfChunk(sends, from);
            boolean recorded =
                    to - from > 1
                            && !topics.parking
                            && recordChunk(topics, sends.subList(from, to));
            for (int i = from; i < to; i++) {
                if (recorded) {
                    publishEnqueued(topics, sends.get(i).message);
                } else {
                    enqueued(topics, sends.get(i).message);
                }
            }
        }
    }

    private int endOfChunk(List<PendingSend> sends, int from) {
        int limit = Math.min(sends.size(), from + MAX_CHUNK);
        int to = from + 1;
        while (to < limit && fitOneChunk(sends.get(from).message, sends.get(to).message)) {
            to++;
        }
        return to;
    }

    private boolean fitOneChunk(StoredMessage first, StoredMessage other) {
        return isForwarded(first) == isForwarded(other)
                && first.content().topic().isEmpty() == other.content().topic().isEmpty();
    }

    /** Returns false if the monitor takes no chunk, for example because it samples. */
    private boolean recordChunk(QueueTopics topics, List<PendingSend> sends) {
        long place = monitor.reserve(MpregSystem.QUEUE, sends.size());
        if (place < 0) {
            return false;
        }
        long millis = shared.millis();
        EventChunk chunk =
                new EventChunk(
                        ENQUEUED,
                        MpregSystem.QUEUE,
                        topics.details(isForwarded(sends.get(0).message)),
                        sends.size());
        for (PendingSend send : sends) {
            Ulid id = send.message.head().id();
            MessageContent content = send.message.content();
            chunk.add(id, correlation(content, id), topic(content), millis, 0);
        }
        monitor.place(place, chunk, millis);
        operations.add(sends.size());
        return true;
    }

    void enqueued(QueueTopics topics, StoredMessage message) {
        Ulid id = message.head().id();
        if (topics.parking) {
            passed(
                    "queue.parked",
                    topics.queue.substring(OwnerSettings.PARKED.length()),
                    id,
                    message.content());
            return;
        }
        record(
                ENQUEUED,
                id,
                message.content(),
                0,
                true,
                topics.details(isForwarded(message)),
                NO_SEQUENCE);
        publishEnqueued(topics, message);
    }

    private boolean isForwarded(StoredMessage message) {
        String sender = message.origin().node();
        return !sender.isEmpty() && !sender.equals(shared.node.node());
    }

    private void publishEnqueued(QueueTopics topics, StoredMessage message) {
        trace(Spans.Step.SEND, topics, message.content(), 0, true);
        publish(topics, topics.enqueued, message.head().id(), message.content(), 0, Map.of());
    }

    /**
     * Reports a delivery.
     *
     * @param waited the result of {@link LocalDelivery#waited}; negative if there is none
     */
    void delivered(
            QueueTopics topics, LocalDelivery delivery, MessageContent content, long waited) {
        long latency = waited < 0 ? 0 : Math.max(1, waited * QueueContext.NANOS_PER_MILLI);
        Map<String, String> details = delivery.consumer().details;
        record(DELIVERED, delivery.messageId(), content, latency, true, details, NO_SEQUENCE);
        publish(topics, topics.processing, delivery, content, details);
    }

    /**
     * Reports an acknowledgement.
     *
     * @param now the monotonic time in nanoseconds
     * @param millis the time in epoch milliseconds
     */
    void acknowledged(
            QueueTopics topics,
            LocalDelivery delivery,
            MessageContent content,
            long now,
            long millis) {
        long latency = Math.max(1, now - delivery.handedAt());
        Map<String, String> details = delivery.consumer().details;
        if (monitor.watches(MpregSystem.QUEUE)) {
            // The duration is the consumer's processing time, not a latency of the queue system. So
            // count the operation and add the event to the timeline, but do not call record(),
            // which would add the duration to the monitor's latency figures. QueueStats reports
            // processing times separately.
            operations.increment();
            monitor.remember(
                    event(ACKNOWLEDGED, delivery.messageId(), content, latency, true, details),
                    millis);
        }
        trace(Spans.Step.PROCESS, topics, content, latency, true);
        publish(topics, topics.completed, delivery, content, details);
    }

    /** Returns whether deliveries or acknowledgements have events with their payloads. */
    boolean reportsSingly(QueueTopics topics) {
        return topics.processing.reachesAnyone() || topics.completed.reachesAnyone();
    }

    /** Reports the deliveries of a lease. As in a batch, only the first is measured. */
    void delivered(LocalConsumer consumer, Lease lease, BitSet places) {
        int first = places.nextSetBit(0);
        StoredHead head = lease.block().head(first);
        long waited = shared.millis() - head.sentAt();
        boolean measured =
                head.terms().notBefore() == 0
                        && head.terms().orderingKey().isEmpty()
                        && waited >= 0
                        && waited <= shared.now() - consumer.availableSince();
        if (measured) {
            shared.router.measured(TrafficClass.QUEUE, (double) waited);
        }
        record(
                DELIVERED,
                head.id(),
                lease.block().envelope(first),
                measured ? Math.max(1, waited * QueueContext.NANOS_PER_MILLI) : 0,
                true,
                consumer.details,
                NO_SEQUENCE);
        remember(DELIVERED, consumer, lease.block(), places, first + 1, 0);
    }

    /** Reports the acknowledgements at some places of a lease, at a monotonic time. */
    void acknowledged(LocalConsumer consumer, Lease lease, BitSet places, long nanos) {
        long latency = Math.max(1, nanos - lease.handedAt());
        remember(ACKNOWLEDGED, consumer, lease.block(), places, 0, latency);
        if (monitor.spans() != null) {
            QueueTopics topics = consumer.live.topics();
            for (int at = places.nextSetBit(0); at >= 0; at = places.nextSetBit(at + 1)) {
                trace(Spans.Step.PROCESS, topics, lease.block().envelope(at), latency, true);
            }
        }
    }

    /** Counts the events of the places from one on, and adds them to the timeline in chunks. */
    private void remember(
            String type,
            LocalConsumer consumer,
            BlockHeads block,
            BitSet places,
            int start,
            long latency) {
        long millis = shared.millis();
        int from = monitor.watches(MpregSystem.QUEUE) ? places.nextSetBit(start) : -1;
        while (from >= 0) {
            int to = endOfChunk(block, from, places.nextClearBit(from));
            long place = monitor.reserve(MpregSystem.QUEUE, to - from);
            EventChunk chunk = new EventChunk(type, MpregSystem.QUEUE, consumer.details, to - from);
            for (int i = from; i < to; i++) {
                Ulid id = block.head(i).id();
                MessageContent envelope = block.envelope(i);
                chunk.add(id, correlation(envelope, id), topic(envelope), millis, latency);
            }
            if (place >= 0) {
                monitor.place(place, chunk, millis);
            } else {
                for (int i = 0; i < chunk.size(); i++) {
                    monitor.remember(chunk.event(i), millis);
                }
            }
            operations.add(to - from);
            from = places.nextSetBit(to);
        }
    }

    private static int endOfChunk(BlockHeads block, int from, int end) {
        int limit = Math.min(end, from + MAX_CHUNK);
        boolean hasTopic = block.envelope(from).topic().isPresent();
        int to = from + 1;
        while (to < limit && block.envelope(to).topic().isPresent() == hasTopic) {
            to++;
        }
        return to;
    }

    /** Reports a delivery that was returned without failing. */
    void returned(
            QueueTopics topics, LocalDelivery delivery, MessageContent content, long sequence) {
        record("queue.requeued", delivery.messageId(), content, 0, true, topics.details, sequence);
    }

    /** Reports a failed delivery that will be repeated. */
    void requeued(
            QueueTopics topics,
            LocalDelivery delivery,
            MessageContent content,
            String error,
            long sequence) {
        Map<String, String> details = Map.of("queue", topics.queue, "error", error);
        record("queue.requeued", delivery.messageId(), content, 0, false, details, sequence);
    }

    /** Publishes a failed delivery on the control topic. */
    void failed(QueueTopics topics, LocalDelivery delivery, MessageContent content, String error) {
        trace(
                Spans.Step.PROCESS,
                topics,
                content,
                delivery.handedAt() < 0 ? 0 : shared.platform.clock().nanos() - delivery.handedAt(),
                false);
        publish(topics, topics.failed, delivery, content, Map.of("error", error));
    }

    void deadLettered(
            QueueTopics topics,
            Ulid id,
            MessageContent content,
            DeadLetterCause cause,
            long sequence) {
        Map<String, String> details =
                Map.of("queue", topics.queue, "reason", cause.reason(), "error", cause.lastError());
        record("queue.dead_lettered", id, content, 0, false, details, sequence);
        publish(topics, topics.dlq, id, content, cause.attempts(), details);
    }

    private void record(
            String type,
            Ulid id,
            MessageContent content,
            long latency,
            boolean success,
            Map<String, String> details,
            long sequence) {
        if (!monitor.watches(MpregSystem.QUEUE)) {
            return;
        }
        Event event = event(type, id, content, latency, success, details);
        if (sequence < 0 && success && latency == 0) {
            operations.increment();
            monitor.remember(event, shared.millis());
        } else if (sequence < 0) {
            monitor.record(event);
        } else {
            monitor.place(sequence, event, shared.millis());
            monitor.countAll(new Event[] {event}, 1);
        }
    }

    private Event event(
            String type,
            Ulid id,
            MessageContent content,
            long latency,
            boolean success,
            Map<String, String> details) {
        return new Event(
                id,
                correlation(content, id),
                type,
                MpregSystem.QUEUE,
                null,
                topic(content),
                latency,
                success,
                details);
    }

    private void publish(
            QueueTopics topics,
            QueueTopics.Topic topic,
            LocalDelivery delivery,
            MessageContent content,
            Map<String, String> facts) {
        publish(topics, topic, delivery.messageId(), content, delivery.attempt(), facts);
    }

    private void publish(
            QueueTopics topics,
            QueueTopics.Topic topic,
            Ulid id,
            MessageContent content,
            int attempt,
            Map<String, String> facts) {
        if (!topic.reachesAnyone()) {
            return;
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("queue", topics.queue);
        body.put("messageId", id.toString());
        body.put("topic", content.topic().orElse(null));
        body.put("payload", Payloads.toFrame(content.payload()));
        body.put("headers", content.headers().values());
        if (attempt > 0) {
            body.put("attempt", attempt);
        }
        body.put("node", shared.node.node());
        facts.forEach(body::putIfAbsent);
        source.publish(
                topic.name(),
                body,
                ControlView.headers(
                        correlation(content, id).toString(),
                        content.headers().principal().orElse("")));
    }

    private @Nullable TopicName topic(MessageContent content) {
        if (content.topic().isEmpty()) {
            return null;
        }
        TopicName topic = lastTopic;
        if (topic == null || !topic.value().equals(content.topic().get())) {
            topic = TopicName.of(content.topic().get());
            lastTopic = topic;
        }
        return topic;
    }

    private void trace(
            Spans.Step step,
            QueueTopics topics,
            MessageContent content,
            long nanos,
            boolean success) {
        Spans spans = monitor.spans();
        if (spans != null) {
            spans.record(step, topics.queue, content.headers(), nanos, success);
        }
    }
}
