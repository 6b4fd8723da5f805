package io.mpreg.engine.event;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.Json;
import java.util.Map;

/**
 * The publisher of one system's events. It gives each a new id, the time and its provenance.
 *
 * <p><b>Threads.</b> Thread-safe. Receivers run on the calling thread, which must hold no lock.
 */
public final class EventSource {

    private final Provenance provenance;
    private final Router router;
    private final UlidSource ulids;
    private final Clock clock;

    public EventSource(
            MpregSystem system, NodeInfo node, Router router, UlidSource ulids, Clock clock) {
        this.provenance = Provenance.local(system, node.cluster());
        this.router = router;
        this.ulids = ulids;
        this.clock = clock;
    }

    /** Publishes a control event whose payload is a JSON object. */
    public void publish(TopicName topic, Map<String, ?> facts, Headers headers) {
        router.dispatch(control(topic, facts, headers));
    }

    /** Publishes an event of any kind. */
    public void publish(
            TopicName topic,
            MessageKind kind,
            Guarantee guarantee,
            Priority priority,
            Payload payload,
            Headers headers) {
        router.dispatch(message(topic, kind, guarantee, priority, payload, headers));
    }

    /** Makes a control event for a caller that must dispatch it on another thread. */
    public UnifiedMessage control(TopicName topic, Map<String, ?> facts, Headers headers) {
        Payload payload = Payload.json(Json.write(facts));
        return message(
                topic,
                MessageKind.CONTROL,
                Guarantee.FIRE_AND_FORGET,
                Priority.NORMAL,
                payload,
                headers);
    }

    private UnifiedMessage message(
            TopicName topic,
            MessageKind kind,
            Guarantee guarantee,
            Priority priority,
            Payload payload,
            Headers headers) {
        return new UnifiedMessage(
                ulids.next(),
                topic,
                kind,
                guarantee,
                priority,
                payload,
                headers,
                provenance,
                clock.millis(),
                UnifiedMessage.NO_DEADLINE);
    }
}
