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
 * @since 0.2
 */
public final class ControlTopics {

    /**
     * <code>mpreg.rpc.command.{command_id}.started</code>: a command started. It has {@code
     * estimatedMs} once this node has called the function successfully.
     */
    public static final One RPC_COMMAND_STARTED =
            new One("mpreg.rpc.command.{command_id%}.started");

    /**
     * <code>mpreg.rpc.command.{command_id}.progress</code>: a command reported {@code percent},
     * {@code step} and {@code estimatedLeftMs}.
     */
    public static final One RPC_COMMAND_PROGRESS =
            new One("mpreg.rpc.command.{command_id%}.progress");

    /**
     * <code>mpreg.rpc.command.{command_id}.completed</code>: a command succeeded: {@code status},
     * {@code result}.
     */
    public static final One RPC_COMMAND_COMPLETED =
            new One("mpreg.rpc.command.{command_id%}.completed");

    /**
     * <code>mpreg.rpc.command.{command_id}.failed</code>: a command did not succeed: {@code
     * status}, {@code error}, {@code skippedBecause}.
     */
    public static final One RPC_COMMAND_FAILED = new One("mpreg.rpc.command.{command_id%}.failed");

    /** <code>mpreg.rpc.function.{function}.completed</code>: a call succeeded. */
    public static final One RPC_FUNCTION_COMPLETED =
            new One("mpreg.rpc.function.{function+}.completed");

    /** <code>mpreg.rpc.function.{function}.failed</code>: a call reached a provider and failed. */
    public static final One RPC_FUNCTION_FAILED = new One("mpreg.rpc.function.{function+}.failed");

    /**
     * <code>mpreg.rpc.level.{level}.started</code>: a level started: {@code requestId}, {@code
     * level}.
     */
    public static final One RPC_LEVEL_STARTED = new One("mpreg.rpc.level.{level}.started");

    /**
     * <code>mpreg.rpc.level.{level}.completed</code>: a level ended. With {@code intermediate}, the
     * event also has its results.
     */
    public static final One RPC_LEVEL_COMPLETED = new One("mpreg.rpc.level.{level}.completed");

    /**
     * <code>mpreg.rpc.dependency.{from_cmd}.{to_cmd}.resolved</code>: a dependency was met: {@code
     * requestId}, {@code from}, {@code to}.
     */
    public static final Two RPC_DEPENDENCY_RESOLVED =
            new Two("mpreg.rpc.dependency.{from_cmd%}.{to_cmd%}.resolved");

    /** <code>mpreg.queue.{queue_name}.enqueued</code>: a message was enqueued. */
    public static final One QUEUE_ENQUEUED = new One("mpreg.queue.{queue_name%}.enqueued");

    /** <code>mpreg.queue.{queue_name}.processing</code>: a message was delivered. */
    public static final One QUEUE_PROCESSING = new One("mpreg.queue.{queue_name%}.processing");

    /** <code>mpreg.queue.{queue_name}.completed</code>: a message was acknowledged. */
    public static final One QUEUE_COMPLETED = new One("mpreg.queue.{queue_name%}.completed");

    /** <code>mpreg.queue.{queue_name}.failed</code>: a delivery failed. */
    public static final One QUEUE_FAILED = new One("mpreg.queue.{queue_name%}.failed");

    /** <code>mpreg.queue.{queue_name}.dlq</code>: a message became a dead letter. */
    public static final One QUEUE_DLQ = new One("mpreg.queue.{queue_name%}.dlq");

    /**
     * <code>mpreg.queue.{queue_name}.bound</code>: a binding was added or changed: {@code queue},
     * {@code patterns}, {@code node}, {@code priority}, {@code weight}, {@code enabled}, {@code
     * guarantee}, {@code all}, {@code selector}.
     */
    public static final One QUEUE_BOUND = new One("mpreg.queue.{queue_name%}.bound");

    /**
     * <code>mpreg.queue.{queue_name}.unbound</code>: bindings were removed: {@code queue}, {@code
     * patterns}, {@code node}.
     */
    public static final One QUEUE_UNBOUND = new One("mpreg.queue.{queue_name%}.unbound");

    /**
     * <code>mpreg.pubsub.subscription.{id}.created</code>: a subscription began: {@code
     * subscription}, {@code node}, {@code patterns}, {@code group}.
     */
    public static final One SUBSCRIPTION_CREATED =
            new One("mpreg.pubsub.subscription.{id%}.created");

    /**
     * <code>mpreg.pubsub.subscription.{id}.deleted</code>: a subscription ended, with the fields of
     * {@code created}.
     */
    public static final One SUBSCRIPTION_DELETED =
            new One("mpreg.pubsub.subscription.{id%}.deleted");

    /**
     * <code>mpreg.pubsub.subscription.{id}.failed</code>: a payload could not be converted for the
     * listener: {@code subscription}, {@code node}, {@code topic}, {@code messageId}, {@code
     * error}.
     */
    public static final One SUBSCRIPTION_FAILED = new One("mpreg.pubsub.subscription.{id%}.failed");

    /**
     * <code>mpreg.cache.invalidation.{region}.{key}</code>: a key was invalidated, with or without
     * an entry.
     */
    public static final Two CACHE_INVALIDATION =
            new Two("mpreg.cache.invalidation.{region%}.{key%}");

    /**
     * <code>mpreg.cache.coordination.{operation}.{region}</code>: a key was written ({@code
     * invalidation}, or {@code replication} in a {@code REPLICATED} region, nothing in a {@code
     * LOCAL} one), or the region was removed ({@code remove}).
     */
    public static final Two CACHE_COORDINATION =
            new Two("mpreg.cache.coordination.{operation}.{region%}");

    /**
     * <code>mpreg.cache.gossip.{node}</code>: this node sent the digest of its regions to other
     * nodes.
     */
    public static final One CACHE_GOSSIP = new One("mpreg.cache.gossip.{node}");

    /**
     * <code>mpreg.cache.events.{region}.{event}</code>: {@code put}, {@code remove}, {@code
     * invalidate}, {@code evict} ({@code cause} is {@code SIZE} or {@code MEMORY}), {@code expire},
     * {@code hit}, {@code miss} or {@code conflict}, as the key {@code mpreg.cache.events} and
     * event rules select.
     */
    public static final Two CACHE_EVENTS = new Two("mpreg.cache.events.{region%}.{event}");

    /**
     * <code>mpreg.cache.changes.{region}</code>: an entry was {@code created}, {@code updated},
     * {@code removed}, {@code invalidated}, {@code expired} or {@code evicted} on the subscriber's
     * node.
     */
    public static final One CACHE_CHANGES = new One("mpreg.cache.changes.{region%}");

    /**
     * <code>mpreg.cache.analytics.{metric}.{region}</code>: a periodic figure: {@code hits}, {@code
     * misses}, {@code hit_rate}, {@code size}, {@code bytes}, {@code loads}, {@code load_ms},
     * {@code evictions}, {@code memory_evictions}, {@code refusals}, {@code expirations}, {@code
     * invalidations} or {@code refreshes}.
     */
    public static final Two CACHE_ANALYTICS = new Two("mpreg.cache.analytics.{metric}.{region%}");

    /**
     * <code>mpreg.cache.federation.sync.{source}.{target}</code>: another cluster's change was
     * applied here: {@code cluster}, {@code region}, {@code by}.
     */
    public static final Two CACHE_FEDERATION_SYNC =
            new Two("mpreg.cache.federation.sync.{source}.{target}");

    /**
     * <code>mpreg.federation.cluster.{cluster_id}.join</code>: a cluster is reachable, and its
     * receivers are known: {@code cluster}, {@code path}.
     */
    public static final One CLUSTER_JOIN = new One("mpreg.federation.cluster.{cluster_id}.join");

    /**
     * <code>mpreg.federation.cluster.{cluster_id}.leave</code>: a cluster is unreachable: {@code
     * cluster}, {@code path}.
     */
    public static final One CLUSTER_LEAVE = new One("mpreg.federation.cluster.{cluster_id}.leave");

    /**
     * <code>mpreg.federation.cluster.{cluster_id}.sync</code>: a cluster's receivers changed:
     * {@code cluster}, {@code path}.
     */
    public static final One CLUSTER_SYNC = new One("mpreg.federation.cluster.{cluster_id}.sync");

    /**
     * <code>mpreg.federation.cluster.{cluster_id}.cache.{region}</code>: a cluster's change was
     * applied here: {@code cluster}, {@code region}, {@code by}.
     */
    public static final Two CLUSTER_CACHE =
            new Two("mpreg.federation.cluster.{cluster_id}.cache.{region%}");

    /**
     * <code>mpreg.federation.forward.{target_cluster}.#</code>: a message left on a link: {@code
     * messageId}, {@code kind}, {@code name}, {@code path}. The topic ends with {@code name}.
     */
    public static final One FEDERATION_FORWARD =
            new One("mpreg.federation.forward.{target_cluster}.#");

    /**
     * <code>mpreg.gossip.membership.{change}.{node}</code>: a member {@code joined} or {@code
     * left}, as the subscriber's node sees it: {@code node}, {@code incarnation}, {@code members}.
     */
    public static final Two GOSSIP_MEMBERSHIP = new Two("mpreg.gossip.membership.{change}.{node}");

    /**
     * <code>mpreg.monitoring.alert.{severity}.{type}</code>: an alert became {@code warning},
     * {@code critical} or {@code resolved}.
     */
    public static final Two MONITORING_ALERT = new Two("mpreg.monitoring.alert.{severity}.{type}");

    /**
     * <code>mpreg.security.denied.{principal}</code>: a request or connection was refused: {@code
     * user}, {@code client}, {@code action}, {@code name}, {@code reason}, {@code node}.
     */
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
