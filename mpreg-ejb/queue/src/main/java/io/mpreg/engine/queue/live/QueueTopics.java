package io.mpreg.engine.queue.live;

import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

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
        this.parking = QueueKind.of(queue) == QueueKind.PARKED;
        this.details = Map.of("queue", queue);
        this.forwardedDetails = Map.of("queue", queue, "forwarded", "true");
        // Two kinds of queue publish no events. The queue of a durable subscription could match its
        // own events, and each stored event would cause another. The events of a temporary queue
        // would reveal its name, which is secret because it is enough to send to the queue.
        Function<TopicName, Topic> events =
                QueueKind.of(queue).isSubscription() || TemporaryQueue.isTemporary(queue)
                        ? name -> new Topic(name, () -> false)
                        : name -> Topic.of(name, router);
        this.enqueued = events.apply(Taxonomy.QUEUE_ENQUEUED.topic(queue));
        this.processing = events.apply(Taxonomy.QUEUE_PROCESSING.topic(queue));
        this.completed = events.apply(Taxonomy.QUEUE_COMPLETED.topic(queue));
        this.failed = events.apply(Taxonomy.QUEUE_FAILED.topic(queue));
        this.dlq = events.apply(Taxonomy.QUEUE_DLQ.topic(queue));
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
