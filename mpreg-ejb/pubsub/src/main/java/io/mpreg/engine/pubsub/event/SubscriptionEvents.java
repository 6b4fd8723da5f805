package io.mpreg.engine.pubsub.event;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.ControlView;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.SegmentEscape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Publishes the control events {@code mpreg.pubsub.subscription.{id}.created}, {@code deleted} and
 * {@code failed}, and the slow-consumer alert. An event is built only if it has a receiver.
 */
public final class SubscriptionEvents {

    private static final String PREFIX = TopicName.CONTROL_PREFIX + "pubsub.subscription.";

    private static final String WARNING = "warning";
    private static final String SLOW = "slow_consumer";
    private static final TopicName SLOW_CONSUMER = Taxonomy.MONITORING_ALERT.topic(WARNING, SLOW);

    private final NodeInfo node;
    private final Router router;
    private final EventSource source;

    public SubscriptionEvents(NodeInfo node, Router router, UlidSource ulids, Clock clock) {
        this.node = node;
        this.router = router;
        this.source = new EventSource(MpregSystem.PUBSUB, node, router, ulids, clock);
    }

    /**
     * Announces a new subscription.
     *
     * @param user the subscription's user; empty for none
     */
    public void created(String id, SubscriptionTerms terms, String user) {
        lifecycle(id, terms, user, "created");
    }

    /** Announces the end of a subscription. */
    public void deleted(String id, SubscriptionTerms terms, String user) {
        lifecycle(id, terms, user, "deleted");
    }

    /** Announces a message that was not delivered because its payload could not be converted. */
    public void failed(String id, String user, UnifiedMessage message, String code, String reason) {
        if (message.topic().isControl()) {
            // An event about an event could loop forever.
            return;
        }
        TopicName topic = topic(id, "failed");
        if (router.reachesAnyone(topic, MessageKind.CONTROL)) {
            Map<String, Object> facts = new LinkedHashMap<>();
            facts.put("subscription", id);
            facts.put("node", node.node());
            facts.put("topic", message.topic().value());
            facts.put("messageId", message.id().toString());
            facts.put("error", Map.of("code", code, "message", reason));
            source.publish(topic, facts, ControlView.headers(message.correlationId(), user));
        }
    }

    /** Raises the alert that a slow subscriber loses messages. */
    void slow(DropChunk drops, long dropped, SubscriptionOwner owner) {
        Event first = drops.first();
        TopicName topic = first.topic();
        if (topic != null
                && !topic.isControl()
                && router.reachesAnyone(SLOW_CONSUMER, MessageKind.CONTROL)) {
            Map<String, Object> facts = new LinkedHashMap<>();
            facts.put("severity", WARNING);
            facts.put("type", SLOW);
            facts.put("node", node.node());
            facts.put("subscription", drops.subscription());
            facts.putAll(owner.facts());
            facts.put("topic", topic.value());
            facts.put("messageId", first.trackingId().toString());
            facts.put("reason", drops.reason().name());
            facts.put("dropped", dropped);
            source.publish(
                    SLOW_CONSUMER,
                    facts,
                    Headers.of(Headers.CORRELATION_ID, first.correlationId().toString()));
        }
    }

    private void lifecycle(String id, SubscriptionTerms terms, String user, String what) {
        TopicName topic = topic(id, what);
        if (router.reachesAnyone(topic, MessageKind.CONTROL)) {
            Map<String, Object> facts = new LinkedHashMap<>();
            facts.put("subscription", id);
            facts.put("node", node.node());
            facts.put(
                    "patterns",
                    List.copyOf(
                            terms.patterns().patterns().stream().map(Object::toString).toList()));
            terms.group().ifPresent(group -> facts.put("group", group));
            source.publish(
                    topic,
                    facts,
                    user.isEmpty() ? Headers.NONE : Headers.of(Headers.PRINCIPAL, user));
        }
    }

    private static TopicName topic(String id, String what) {
        return TopicName.of(PREFIX + SegmentEscape.segment(id) + "." + what);
    }
}
