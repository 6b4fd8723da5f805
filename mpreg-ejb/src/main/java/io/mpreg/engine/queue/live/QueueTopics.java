package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import java.util.Map;

/** The control topics of one queue. */
final class QueueTopics {
    final String queue;
    final Map<String, String> details;
    final Map<String, String> forwardedDetails;
    final TopicName enqueued;
    final TopicName processing;
    final TopicName completed;
    final TopicName failed;
    final TopicName dlq;

    /** True for a parking queue, whose messages have not reached their queue yet. */
    final boolean parking;

    QueueTopics(String queue) {
        this.queue = queue;
        this.parking = queue.startsWith(OwnerSettings.PARKED);
        this.details = Map.of("queue", queue);
        this.forwardedDetails = Map.of("queue", queue, "forwarded", "true");
        this.enqueued = Taxonomy.QUEUE_ENQUEUED.topic(queue);
        this.processing = Taxonomy.QUEUE_PROCESSING.topic(queue);
        this.completed = Taxonomy.QUEUE_COMPLETED.topic(queue);
        this.failed = Taxonomy.QUEUE_FAILED.topic(queue);
        this.dlq = Taxonomy.QUEUE_DLQ.topic(queue);
    }
}
