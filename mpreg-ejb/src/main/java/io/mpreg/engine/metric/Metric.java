package io.mpreg.engine.metric;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The exported metrics. A constant's name gives the metric's name and unit. */
@SuppressWarnings("ImmutableEnumChecker") // the labels are an immutable list
public enum Metric {
    QUEUE_MESSAGES(Type.GAUGE, "Messages in a queue", "queue", "state"),
    QUEUE_OLDEST_SECONDS(Type.GAUGE, "Age of the oldest ready message", "queue"),
    QUEUE_OLDEST_HOLD_SECONDS(
            Type.GAUGE, "Time for which a transaction has held a message of a queue", "queue"),
    QUEUE_CONSUMERS(Type.GAUGE, "Consumers of a queue", "queue"),
    QUEUE_THROTTLED_SECONDS(
            Type.COUNTER, "Time for which the limits of a queue have held consumers back", "queue"),
    QUEUE_STANDSTILL_SECONDS(
            Type.GAUGE,
            "Time without a delivery that the rate of a queue does not explain",
            "queue"),
    QUEUE_SENT(Type.COUNTER, "Messages accepted by a queue", "queue"),
    QUEUE_ACKNOWLEDGED(Type.COUNTER, "Deliveries acknowledged", "queue"),
    QUEUE_REDELIVERED(Type.COUNTER, "Deliveries returned for redelivery", "queue"),
    QUEUE_DEAD(Type.COUNTER, "Messages that became dead letters", "queue"),
    QUEUE_EXPIRED(Type.COUNTER, "Messages that expired", "queue"),
    QUEUE_EXAMINED(
            Type.COUNTER, "Waiting messages examined by the selectors of consumers", "queue"),
    QUEUE_RESCANS(Type.COUNTER, "Times that a selector had to examine messages again", "queue"),
    QUEUE_FORGOTTEN_KEYS(Type.COUNTER, "Resting ordering keys taken from their consumers", "queue"),
    QUEUE_UNREADABLE(Type.COUNTER, "Deliveries that their consumers could not decode", "queue"),
    QUEUE_MISSED_PUBLICATIONS(
            Type.COUNTER,
            "Publications without a guarantee that a bound queue did not take",
            "queue"),
    QUEUE_WORK_SECONDS(Type.HISTOGRAM, "Time from delivery to acknowledgement", "queue"),
    STREAM_FIRST_OFFSET(Type.GAUGE, "Offset of the oldest message of a stream", "queue"),
    STREAM_NEXT_OFFSET(Type.GAUGE, "Offset that the next message of a stream gets", "queue"),
    STREAM_BYTES(Type.GAUGE, "Size of a stream on disk", "queue"),
    STREAM_DAMAGED_FILES(Type.GAUGE, "Files of a stream with unreadable messages", "queue"),
    STREAM_FULL_WINDOWS(
            Type.COUNTER,
            "Times that a group could load no more because too many messages were unsettled",
            "queue"),
    STREAM_LAG(Type.GAUGE, "Retained messages that a group has yet to settle", "queue", "group"),
    STREAM_MISSED(
            Type.COUNTER,
            "Messages that a group lost to the retention or to a damaged file",
            "queue",
            "group"),
    TOPIC_PUBLISHED(Type.COUNTER, "Messages published", "pattern"),
    TOPIC_DELIVERED(Type.COUNTER, "Messages delivered to subscribers", "pattern"),
    TOPIC_DROPPED(Type.COUNTER, "Messages that a subscriber did not get", "pattern", "reason"),
    TOPIC_SUBSCRIPTIONS(Type.GAUGE, "Subscriptions"),
    RPC_CALLS(Type.COUNTER, "Finished calls, at the node of the caller", "function", "outcome"),
    RPC_SECONDS(Type.HISTOGRAM, "Running time of calls", "function", "outcome"),
    RPC_WORKFLOWS(Type.GAUGE, "Submitted requests that have not ended", "state"),
    RPC_WORKFLOWS_STUCK(Type.GAUGE, "Submitted requests that need an operator"),
    RPC_WORKFLOWS_ENDED(Type.COUNTER, "Submitted requests that have ended", "state"),
    RPC_COMPENSATION_FAILURES(Type.COUNTER, "Failed tries of compensations"),
    RPC_RESULTS_DROPPED(Type.COUNTER, "Results of durable requests dropped early to make room"),
    CACHE_REQUESTS(Type.COUNTER, "Reads of a region", "region", "result"),
    CACHE_ENTRIES(Type.GAUGE, "Entries in a region", "region"),
    CACHE_BYTES(Type.GAUGE, "Size of the values in a region", "region"),
    CACHE_REFUSED(Type.COUNTER, "Writes that a full region refused", "region"),
    CACHE_INVALIDATED(Type.COUNTER, "Entries invalidated", "region"),
    LOCKS_HELD(Type.GAUGE, "Locks that are held, at the registry's leader"),
    LOCK_WAITERS(Type.GAUGE, "Requests that wait for a lock, at the registry's leader"),
    LOCK_REQUESTS(
            Type.COUNTER, "Finished requests for a lock, at the node of the client", "outcome"),
    LOCKS_EXPIRED(Type.COUNTER, "Leases that ended by their time"),
    COUNTERS(Type.GAUGE, "Durable counters, at the registry's leader"),
    COUNTER_ADDITIONS(Type.COUNTER, "Additions to counters, at the node of the client", "outcome"),

    SCHEDULES(Type.GAUGE, "Schedules in the cluster"),
    SCHEDULES_FAILING(Type.GAUGE, "Schedules that cannot send, at the registry's leader"),
    SCHEDULE_FIRED(Type.COUNTER, "Due times that were sent"),
    SCHEDULE_MISSED(Type.COUNTER, "Due times that the missed policy dropped"),
    SCHEDULE_SKIPPED(Type.COUNTER, "Due times that the overlap policy dropped"),
    SCHEDULE_LATE_SECONDS(Type.HISTOGRAM, "Time from a due time until its message was stored"),
    CONNECTIONS(Type.GAUGE, "Open connections", "kind"),
    CONNECTION_BYTES(Type.COUNTER, "Traffic of connections", "kind", "direction"),
    JOURNAL_FORCE_SECONDS(Type.HISTOGRAM, "Time to force the journal to disk"),
    JOURNAL_BYTES(Type.GAUGE, "Size of the journal on disk"),
    DISK_FREE_BYTES(Type.GAUGE, "Space that the node can still use on the disk of its data"),
    DISK_SIZE_BYTES(Type.GAUGE, "Used and usable space of that disk"),
    MEMORY_BYTES(Type.GAUGE, "Used part of the memory budget", "use"),
    MEMORY_LIMIT_BYTES(Type.GAUGE, "Size of the memory budget"),
    CLUSTER_MEMBERS(Type.GAUGE, "Members that this node sees", "state"),
    NODE_CURRENT(Type.GAUGE, "1 while this node misses no definition"),
    NOT_CURRENT_REFUSED(
            Type.COUNTER,
            "Guaranteed publications, routed sends, atomic operations and queries refused while this node was not current"),
    NODE_ID_TAKEN(Type.GAUGE, "1 while another node has this node's id"),
    NODES_AWAY(Type.GAUGE, "Nodes that have left without an orderly stop"),
    REGISTRY_HAS_LEADER(Type.GAUGE, "1 while this node reaches a leader of the registry"),
    PROVISIONAL_DEFINITIONS(Type.GAUGE, "Definitions that only this node knows"),
    OWNERLESS_QUEUES(Type.GAUGE, "Queues that no member owns or leads"),
    LEADERLESS_GROUPS(Type.GAUGE, "Replica groups in use without a leader"),
    INCOMPLETE_GROUPS(Type.GAUGE, "Replica groups in use that lack a current replica"),
    REPLICAS_BEHIND(Type.GAUGE, "Replicas on a node that are silent or catching up", "holder"),
    LINK_UP(Type.GAUGE, "1 while the link to another cluster is up", "cluster", "remote_cluster"),
    LINK_SECONDS(
            Type.HISTOGRAM,
            "Round trip of the link to another cluster",
            "cluster",
            "remote_cluster"),
    TRANSACTIONS_UNDECIDED(Type.GAUGE, "Prepared transactions that wait for an operator"),
    TRANSACTIONS_BRANCHES(Type.GAUGE, "Prepared branches that wait for their transaction manager"),
    TRANSACTIONS_OLDEST_BRANCH_SECONDS(Type.GAUGE, "Age of the oldest prepared branch"),
    OUTBOX_ROWS(Type.GAUGE, "Rows in an outbox", "application", "origin", "state"),
    OUTBOX_OLDEST_SECONDS(Type.GAUGE, "Age of the oldest waiting row of an outbox", "application"),
    MONITOR_STATUS(
            Type.GAUGE,
            "0 if a monitor is healthy, 1 if degraded, 2 if critical",
            "application",
            "monitor"),
    MONITOR_VALUE(
            Type.GAUGE, "A value of an application's monitor", "application", "monitor", "name"),
    MONITOR_REFUSED(Type.COUNTER, "Reports of monitors for which the node had no room"),
    DENIED(Type.COUNTER, "Requests and connections denied", "action"),
    ALERTS(Type.GAUGE, "Active alerts", "severity"),
    ALERTS_BY_TYPE(Type.GAUGE, "Active alerts of a type", "type", "severity"),
    OPERATIONS(Type.COUNTER, "Operations of a system", "system", "outcome"),
    NODE_INFO(Type.GAUGE, "Always 1", "node", "cluster", "version");

    /** The kinds of metrics. */
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    private final Type type;
    private final String help;
    private final List<String> labels;
    private final String stem = "mpreg_" + name().toLowerCase(Locale.ROOT);

    Metric(Type type, String help, String... labels) {
        this.type = type;
        this.help = help;
        this.labels = List.of(labels);
    }

    public Type type() {
        return type;
    }

    public String help() {
        return help;
    }

    /**
     * Returns the names of the labels. Only the first can have many values, apart from {@code
     * group} and the labels of applications' monitors, which their sources bound.
     */
    public List<String> labels() {
        return labels;
    }

    /** Returns a name such as {@code mpreg_queue_sent_total}. */
    public String prometheusName() {
        return type == Type.COUNTER ? stem + "_total" : stem;
    }

    /** Returns a name such as {@code mpreg.queue.sent.total}. */
    public String dottedName() {
        return prometheusName().replace('_', '.');
    }

    /** Returns {@code seconds}, {@code bytes}, or an empty string for a count. */
    public String unit() {
        return Stream.of("seconds", "bytes").filter(stem::endsWith).findFirst().orElse("");
    }
}
