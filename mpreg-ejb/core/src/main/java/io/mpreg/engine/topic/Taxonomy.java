package io.mpreg.engine.topic;

import io.mpreg.engine.topic.TopicTemplate.One;
import io.mpreg.engine.topic.TopicTemplate.Two;

/** The templates of the topics that are reserved for the node. */
public final class Taxonomy {

    /**
     * The prefix of the events of functions. Every call has them, so a broad pattern must not turn
     * them on.
     */
    public static final String FUNCTION_EVENTS = "mpreg.rpc.function.";

    /**
     * The prefix of the changes of cache entries. They carry values, so a broad pattern must not
     * turn them on; and each node has its own.
     */
    public static final String ENTRY_EVENTS = "mpreg.cache.changes.";

    public static final One RPC_COMMAND_STARTED =
            TopicTemplate.one("mpreg.rpc.command.{command_id%}.started");

    public static final One RPC_COMMAND_PROGRESS =
            TopicTemplate.one("mpreg.rpc.command.{command_id%}.progress");

    public static final One RPC_COMMAND_COMPLETED =
            TopicTemplate.one("mpreg.rpc.command.{command_id%}.completed");

    public static final One RPC_COMMAND_FAILED =
            TopicTemplate.one("mpreg.rpc.command.{command_id%}.failed");

    public static final One RPC_FUNCTION_COMPLETED =
            TopicTemplate.one("mpreg.rpc.function.{function+}.completed");
    public static final One RPC_FUNCTION_FAILED =
            TopicTemplate.one("mpreg.rpc.function.{function+}.failed");
    public static final One RPC_LEVEL_STARTED =
            TopicTemplate.one("mpreg.rpc.level.{level}.started");

    public static final One RPC_LEVEL_COMPLETED =
            TopicTemplate.one("mpreg.rpc.level.{level}.completed");

    public static final Two RPC_DEPENDENCY_RESOLVED =
            TopicTemplate.two("mpreg.rpc.dependency.{from_cmd%}.{to_cmd%}.resolved");

    public static final One QUEUE_ENQUEUED =
            TopicTemplate.one("mpreg.queue.{queue_name%}.enqueued");

    public static final One QUEUE_PROCESSING =
            TopicTemplate.one("mpreg.queue.{queue_name%}.processing");

    public static final One QUEUE_COMPLETED =
            TopicTemplate.one("mpreg.queue.{queue_name%}.completed");

    public static final One QUEUE_FAILED = TopicTemplate.one("mpreg.queue.{queue_name%}.failed");

    public static final One QUEUE_DLQ = TopicTemplate.one("mpreg.queue.{queue_name%}.dlq");

    public static final One QUEUE_BOUND = TopicTemplate.one("mpreg.queue.{queue_name%}.bound");

    public static final One QUEUE_UNBOUND = TopicTemplate.one("mpreg.queue.{queue_name%}.unbound");

    public static final One SUBSCRIPTION_CREATED =
            TopicTemplate.one("mpreg.pubsub.subscription.{id%}.created");

    public static final One SUBSCRIPTION_DELETED =
            TopicTemplate.one("mpreg.pubsub.subscription.{id%}.deleted");

    public static final Two CACHE_INVALIDATION =
            TopicTemplate.two("mpreg.cache.invalidation.{region%}.{key%}");

    public static final Two CACHE_COORDINATION =
            TopicTemplate.two("mpreg.cache.coordination.{operation}.{region%}");

    public static final One CACHE_GOSSIP = TopicTemplate.one("mpreg.cache.gossip.{node}");

    public static final Two CACHE_EVENTS =
            TopicTemplate.two("mpreg.cache.events.{region%}.{event}");

    public static final One CACHE_CHANGES = TopicTemplate.one("mpreg.cache.changes.{region%}");

    public static final Two CACHE_ANALYTICS =
            TopicTemplate.two("mpreg.cache.analytics.{metric}.{region%}");

    public static final Two CACHE_FEDERATION_SYNC =
            TopicTemplate.two("mpreg.cache.federation.sync.{source}.{target}");

    public static final One CLUSTER_JOIN =
            TopicTemplate.one("mpreg.federation.cluster.{cluster_id}.join");

    public static final One CLUSTER_LEAVE =
            TopicTemplate.one("mpreg.federation.cluster.{cluster_id}.leave");

    public static final One FEDERATION_FORWARD =
            TopicTemplate.one("mpreg.federation.forward.{target_cluster}.#");

    public static final Two GOSSIP_MEMBERSHIP =
            TopicTemplate.two("mpreg.gossip.membership.{change}.{node}");

    public static final Two MONITORING_ALERT =
            TopicTemplate.two("mpreg.monitoring.alert.{severity}.{type}");

    public static final One SECURITY_DENIED =
            TopicTemplate.one("mpreg.security.denied.{principal%}");

    public static final Two FEDERATION_ENVELOPE =
            TopicTemplate.two("federation.{source_cluster}.{target_pattern%}");

    private Taxonomy() {}
}
