package io.mpreg.engine.route;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;

/** A class of messages with similar latency from sender to receiver. */
public enum TrafficClass {
    CACHE_INVALIDATION(2),
    CACHE_COORDINATION(3),
    CACHE_GOSSIP(5),
    CACHE_MONITORING(10),
    RPC(10),
    PUBSUB(5),
    QUEUE(15),
    /** Events of the node: as fast as pub/sub. */
    CONTROL(5),
    /** Messages between clusters; the link's latency is added. */
    FEDERATION(5);

    private static final TopicPattern INVALIDATION = TopicPattern.of("mpreg.cache.invalidation.#");
    private static final TopicPattern COORDINATION = TopicPattern.of("mpreg.cache.coordination.#");
    private static final TopicPattern GOSSIP = TopicPattern.of("mpreg.cache.gossip.#");
    private static final TopicPattern OTHER = TopicPattern.of("mpreg.cache.#");

    private final double initialMs;

    TrafficClass(double initialMs) {
        this.initialMs = initialMs;
    }

    /** Returns the latency assumed before any measurement, in milliseconds. */
    public double initialMs() {
        return initialMs;
    }

    /** Returns the class of a message on a topic for a kind of interest. */
    public static TrafficClass of(InterestKind kind, TopicName topic) {
        return switch (kind) {
            case PROVIDER -> RPC;
            case QUEUE_BINDING -> QUEUE;
            case FEDERATION_RULE -> FEDERATION;
            case CACHE_RULE -> topic.isControl() ? ofControl(topic) : CACHE_INVALIDATION;
            default -> topic.isControl() ? ofControl(topic) : PUBSUB;
        };
    }

    private static TrafficClass ofControl(TopicName topic) {
        if (!OTHER.matches(topic)) {
            return CONTROL;
        }
        if (INVALIDATION.matches(topic)) {
            return CACHE_INVALIDATION;
        }
        if (COORDINATION.matches(topic)) {
            return CACHE_COORDINATION;
        }
        return GOSSIP.matches(topic) ? CACHE_GOSSIP : CACHE_MONITORING;
    }
}
