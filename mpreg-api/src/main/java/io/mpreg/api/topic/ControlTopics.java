package io.mpreg.api.topic;

import io.mpreg.api.topic.ControlTopic.One;
import io.mpreg.api.topic.ControlTopic.Two;

/**
 * The templates of the topics on which a node publishes its events.
 *
 * <pre>{@code
 * mpreg.topics().subscribe(ControlTopics.QUEUE_DLQ.topic("orders.eu"), Map.class, this::alarm);
 * mpreg.topics().subscribe(ControlTopics.QUEUE_DLQ.pattern(), Map.class, this::alarm);
 * }</pre>
 *
 * @since 0.1
 */
public final class ControlTopics {

    /** <code>mpreg.rpc.command.{command_id}.started</code>. */
    public static final One RPC_COMMAND_STARTED =
            new One("mpreg.rpc.command.{command_id%}.started");

    /** <code>mpreg.rpc.command.{command_id}.progress</code>. */
    public static final One RPC_COMMAND_PROGRESS =
            new One("mpreg.rpc.command.{command_id%}.progress");

    /** <code>mpreg.rpc.command.{command_id}.completed</code>. */
    public static final One RPC_COMMAND_COMPLETED =
            new One("mpreg.rpc.command.{command_id%}.completed");

    /** <code>mpreg.rpc.command.{command_id}.failed</code>. */
    public static final One RPC_COMMAND_FAILED = new One("mpreg.rpc.command.{command_id%}.failed");

    /** <code>mpreg.rpc.function.{function}.completed</code>. */
    public static final One RPC_FUNCTION_COMPLETED =
            new One("mpreg.rpc.function.{function+}.completed");

    /** <code>mpreg.rpc.function.{function}.failed</code>. */
    public static final One RPC_FUNCTION_FAILED = new One("mpreg.rpc.function.{function+}.failed");

    /** <code>mpreg.rpc.level.{level}.started</code>. */
    public static final One RPC_LEVEL_STARTED = new One("mpreg.rpc.level.{level}.started");

    /** <code>mpreg.rpc.level.{level}.completed</code>. */
    public static final One RPC_LEVEL_COMPLETED = new One("mpreg.rpc.level.{level}.completed");

    /** <code>mpreg.rpc.dependency.{from_cmd}.{to_cmd}.resolved</code>. */
    public static final Two RPC_DEPENDENCY_RESOLVED =
            new Two("mpreg.rpc.dependency.{from_cmd%}.{to_cmd%}.resolved");

    /** <code>mpreg.queue.{queue_name}.enqueued</code>. */
    public static final One QUEUE_ENQUEUED = new One("mpreg.queue.{queue_name%}.enqueued");

    /** <code>mpreg.queue.{queue_name}.processing</code>. */
    public static final One QUEUE_PROCESSING = new One("mpreg.queue.{queue_name%}.processing");

    /** <code>mpreg.queue.{queue_name}.completed</code>. */
    public static final One QUEUE_COMPLETED = new One("mpreg.queue.{queue_name%}.completed");

    /** <code>mpreg.queue.{queue_name}.failed</code>. */
    public static final One QUEUE_FAILED = new One("mpreg.queue.{queue_name%}.failed");

    /** <code>mpreg.queue.{queue_name}.dlq</code>. */
    public static final One QUEUE_DLQ = new One("mpreg.queue.{queue_name%}.dlq");

    /** <code>mpreg.queue.{queue_name}.bound</code>. */
    public static final One QUEUE_BOUND = new One("mpreg.queue.{queue_name%}.bound");

    /** <code>mpreg.queue.{queue_name}.unbound</code>. */
    public static final One QUEUE_UNBOUND = new One("mpreg.queue.{queue_name%}.unbound");

    /** <code>mpreg.pubsub.subscription.{id}.created</code>. */
    public static final One SUBSCRIPTION_CREATED =
            new One("mpreg.pubsub.subscription.{id%}.created");

    /** <code>mpreg.pubsub.subscription.{id}.deleted</code>. */
    public static final One SUBSCRIPTION_DELETED =
            new One("mpreg.pubsub.subscription.{id%}.deleted");

    /** <code>mpreg.pubsub.subscription.{id}.failed</code>. */
    public static final One SUBSCRIPTION_FAILED = new One("mpreg.pubsub.subscription.{id%}.failed");

    /** <code>mpreg.cache.invalidation.{region}.{key}</code>. */
    public static final Two CACHE_INVALIDATION =
            new Two("mpreg.cache.invalidation.{region%}.{key%}");

    /** <code>mpreg.cache.coordination.{operation}.{region}</code>. */
    public static final Two CACHE_COORDINATION =
            new Two("mpreg.cache.coordination.{operation}.{region%}");

    /** <code>mpreg.cache.gossip.{node}</code>. */
    public static final One CACHE_GOSSIP = new One("mpreg.cache.gossip.{node}");

    /** <code>mpreg.cache.events.{region}.{event}</code>. */
    public static final Two CACHE_EVENTS = new Two("mpreg.cache.events.{region%}.{event}");

    /** <code>mpreg.cache.changes.{region}</code>. */
    public static final One CACHE_CHANGES = new One("mpreg.cache.changes.{region%}");

    /** <code>mpreg.cache.analytics.{metric}.{region}</code>. */
    public static final Two CACHE_ANALYTICS = new Two("mpreg.cache.analytics.{metric}.{region%}");

    /** <code>mpreg.cache.federation.sync.{source}.{target}</code>. */
    public static final Two CACHE_FEDERATION_SYNC =
            new Two("mpreg.cache.federation.sync.{source}.{target}");

    /** <code>mpreg.federation.cluster.{cluster_id}.join</code>. */
    public static final One CLUSTER_JOIN = new One("mpreg.federation.cluster.{cluster_id}.join");

    /** <code>mpreg.federation.cluster.{cluster_id}.leave</code>. */
    public static final One CLUSTER_LEAVE = new One("mpreg.federation.cluster.{cluster_id}.leave");

    /** <code>mpreg.federation.cluster.{cluster_id}.sync</code>. */
    public static final One CLUSTER_SYNC = new One("mpreg.federation.cluster.{cluster_id}.sync");

    /** <code>mpreg.federation.cluster.{cluster_id}.cache.{region}</code>. */
    public static final Two CLUSTER_CACHE =
            new Two("mpreg.federation.cluster.{cluster_id}.cache.{region%}");

    /** <code>mpreg.federation.forward.{target_cluster}.#</code>. */
    public static final One FEDERATION_FORWARD =
            new One("mpreg.federation.forward.{target_cluster}.#");

    /** <code>mpreg.gossip.membership.{change}.{node}</code>. */
    public static final Two GOSSIP_MEMBERSHIP = new Two("mpreg.gossip.membership.{change}.{node}");

    /** <code>mpreg.monitoring.alert.{severity}.{type}</code>. */
    public static final Two MONITORING_ALERT = new Two("mpreg.monitoring.alert.{severity}.{type}");

    /** <code>mpreg.security.denied.{principal}</code>. */
    public static final One SECURITY_DENIED = new One("mpreg.security.denied.{principal%}");

    private ControlTopics() {}

    /**
     * The pattern of each template as a constant, for annotations such as {@link MpregSubscribe}.
     */
    public static final class Patterns {

        public static final String RPC_COMMAND_STARTED = "mpreg.rpc.command.*.started";
        public static final String RPC_COMMAND_PROGRESS = "mpreg.rpc.command.*.progress";
        public static final String RPC_COMMAND_COMPLETED = "mpreg.rpc.command.*.completed";
        public static final String RPC_COMMAND_FAILED = "mpreg.rpc.command.*.failed";
        public static final String RPC_FUNCTION_COMPLETED = "mpreg.rpc.function.#.completed";
        public static final String RPC_FUNCTION_FAILED = "mpreg.rpc.function.#.failed";
        public static final String RPC_LEVEL_STARTED = "mpreg.rpc.level.*.started";
        public static final String RPC_LEVEL_COMPLETED = "mpreg.rpc.level.*.completed";
        public static final String RPC_DEPENDENCY_RESOLVED = "mpreg.rpc.dependency.*.*.resolved";
        public static final String QUEUE_ENQUEUED = "mpreg.queue.*.enqueued";
        public static final String QUEUE_PROCESSING = "mpreg.queue.*.processing";
        public static final String QUEUE_COMPLETED = "mpreg.queue.*.completed";
        public static final String QUEUE_FAILED = "mpreg.queue.*.failed";
        public static final String QUEUE_DLQ = "mpreg.queue.*.dlq";
        public static final String QUEUE_BOUND = "mpreg.queue.*.bound";
        public static final String QUEUE_UNBOUND = "mpreg.queue.*.unbound";
        public static final String SUBSCRIPTION_CREATED = "mpreg.pubsub.subscription.*.created";
        public static final String SUBSCRIPTION_DELETED = "mpreg.pubsub.subscription.*.deleted";
        public static final String SUBSCRIPTION_FAILED = "mpreg.pubsub.subscription.*.failed";
        public static final String CACHE_INVALIDATION = "mpreg.cache.invalidation.*.*";
        public static final String CACHE_COORDINATION = "mpreg.cache.coordination.*.*";
        public static final String CACHE_GOSSIP = "mpreg.cache.gossip.*";
        public static final String CACHE_EVENTS = "mpreg.cache.events.*.*";
        public static final String CACHE_CHANGES = "mpreg.cache.changes.*";
        public static final String CACHE_ANALYTICS = "mpreg.cache.analytics.*.*";
        public static final String CACHE_FEDERATION_SYNC = "mpreg.cache.federation.sync.*.*";
        public static final String CLUSTER_JOIN = "mpreg.federation.cluster.*.join";
        public static final String CLUSTER_LEAVE = "mpreg.federation.cluster.*.leave";
        public static final String CLUSTER_SYNC = "mpreg.federation.cluster.*.sync";
        public static final String CLUSTER_CACHE = "mpreg.federation.cluster.*.cache.*";
        public static final String FEDERATION_FORWARD = "mpreg.federation.forward.*.#";
        public static final String GOSSIP_MEMBERSHIP = "mpreg.gossip.membership.*.*";
        public static final String MONITORING_ALERT = "mpreg.monitoring.alert.*.*";
        public static final String SECURITY_DENIED = "mpreg.security.denied.*";

        private Patterns() {}
    }
}
