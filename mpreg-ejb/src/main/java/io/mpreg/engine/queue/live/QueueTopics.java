package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The control topics of one queue. */
final class QueueTopics {
    final String queue;
    final Map<String, String> details;
    private final Map<String, String> forwardedDetails;
    final Topic enqueued;
    final Topic processing;
    final Topic completed;
    final Topic failed;
    final Topic dlq;

    /** True for a parking queue, whose messages have not reached their queue yet. */
    final boolean parking;

    QueueTopics(String queue, Router router) {
        this.queue = queue;
        this.parking = queue.startsWith(OwnerSettings.PARKED);
        this.details = Map.of("queue", queue);
        this.forwardedDetails = Map.of("queue", queue, "forwarded", "true");
        this.enqueued = Topic.of(Taxonomy.QUEUE_ENQUEUED.topic(queue), router);
        this.processing = Topic.of(Taxonomy.QUEUE_PROCESSING.topic(queue), router);
        this.completed = Topic.of(Taxonomy.QUEUE_COMPLETED.topic(queue), router);
        this.failed = Topic.of(Taxonomy.QUEUE_FAILED.topic(queue), router);
        this.dlq = Topic.of(Taxonomy.QUEUE_DLQ.topic(queue), router);
    }

    /** Returns the details of an event about a message from this node or from another. */
    Map<String, String> details(boolean forwarded) {
        return forwarded ? forwardedDetails : details;
    }

    /** A control topic with a cached check for receivers, which saves a match for each message. */
    record Topic(TopicName name, BooleanSupplier audience) {
        static Topic of(TopicName name, Router router) {
            return new Topic(name, router.audience(name, MessageKind.CONTROL));
        }

        boolean reachesAnyone() {
            return audience.getAsBoolean();
        }
    }
}
