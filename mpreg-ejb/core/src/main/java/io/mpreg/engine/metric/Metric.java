package io.mpreg.engine.metric;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The exported metrics. A constant's name gives the metric's name and unit, and its Javadoc follows
 * the help text in the reference.
 */
@SuppressWarnings("ImmutableEnumChecker") // the labels are an immutable list
public enum Metric {
    /**
     * States: {@code ready}, {@code unacknowledged} (in flight or held), {@code delayed}, {@code
     * dead}. A message counts once per group.
     */
    QUEUE_MESSAGES(Type.GAUGE, "Messages in a queue", "queue", "state"),
    QUEUE_OLDEST_SECONDS(Type.GAUGE, "Age of the oldest ready message", "queue"),
    /** Absent while none is held. */
    QUEUE_OLDEST_HOLD_SECONDS(
            Type.GAUGE, "Time for which a transaction has held a message of a queue", "queue"),
    QUEUE_CONSUMERS(Type.GAUGE, "Consumers of a queue", "queue"),
    /** Only with {@code ratePerSecond} or {@code maxInFlight}. */
    QUEUE_THROTTLED_SECONDS(
            Type.COUNTER, "Time for which the limits of a queue have held consumers back", "queue"),
    /** Only for a throttled queue. */
    QUEUE_STANDSTILL_SECONDS(
            Type.GAUGE, "Time without a delivery, not counting waits for the rate limit", "queue"),
    QUEUE_SENT(Type.COUNTER, "Messages accepted by a queue", "queue"),
    QUEUE_ACKNOWLEDGED(Type.COUNTER, "Deliveries acknowledged", "queue"),
    QUEUE_REDELIVERED(Type.COUNTER, "Deliveries returned for redelivery", "queue"),
    QUEUE_DEAD(Type.COUNTER, "Messages that became dead letters", "queue"),
    QUEUE_EXPIRED(Type.COUNTER, "Messages that expired", "queue"),
    /** This and the next two counters are absent while all three are 0. */
    QUEUE_EXAMINED(
            Type.COUNTER, "Waiting messages examined by the selectors of consumers", "queue"),
    /** A selector remembers 1024 matches or returned messages. */
    QUEUE_RESCANS(Type.COUNTER, "Times that a selector had to examine messages again", "queue"),
    QUEUE_FORGOTTEN_KEYS(
            Type.COUNTER,
            "Idle ordering keys that lost their consumer at the group's limit of keys",
            "queue"),
    /** Absent while 0. */
    QUEUE_UNREADABLE(Type.COUNTER, "Deliveries that their consumers could not decode", "queue"),
    /**
     * Counted at the publisher's node. Temporary queues are summed as {@code mpreg.temporary.*}.
     */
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
    STREAM_LEASED(Type.COUNTER, "Deliveries that went to remote consumers in blocks", "queue"),
    STREAM_EXPANDED(
            Type.COUNTER,
            "Deliveries of blocks that needed a state of their own, as for a rejection",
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
    /**
     * Outcomes: {@code succeeded}, {@code failed}, and after the first business refusal {@code
     * refused}.
     */
    RPC_CALLS(Type.COUNTER, "Finished calls, at the node of the caller", "function", "outcome"),
    RPC_SECONDS(Type.HISTOGRAM, "Running time of calls", "function", "outcome"),
    /** States on this node: {@code waiting}, {@code running}, {@code compensating}. */
    RPC_WORKFLOWS(Type.GAUGE, "Workflows that have not ended", "state"),
    RPC_WORKFLOWS_STUCK(Type.GAUGE, "Workflows that need an operator"),
    /** States: {@code succeeded}, {@code failed}, {@code compensated}, {@code cancelled}. */
    RPC_WORKFLOWS_ENDED(Type.COUNTER, "Workflows that have ended", "state"),
    RPC_COMPENSATION_FAILURES(Type.COUNTER, "Failed tries of compensations"),
    RPC_RESULTS_DROPPED(Type.COUNTER, "Results of workflows dropped early to make room"),
    RPC_IDS_DROPPED(Type.COUNTER, "Ids of ended workflows dropped early to make room"),
    /** Results: {@code hit}, {@code miss}. */
    CACHE_REQUESTS(Type.COUNTER, "Reads of a region", "region", "result"),
    CACHE_ENTRIES(Type.GAUGE, "Entries in a region", "region"),
    CACHE_BYTES(Type.GAUGE, "Size of the values in a region", "region"),
    /** Only with {@code NO_EVICTION}. */
    CACHE_REFUSED(Type.COUNTER, "Writes that a full region refused", "region"),
    CACHE_INVALIDATED(Type.COUNTER, "Entries invalidated", "region"),
    LOCKS_HELD(Type.GAUGE, "Locks that are held, at the registry's leader"),
    LOCK_WAITERS(Type.GAUGE, "Requests that wait for a lock, at the registry's leader"),
    /** Outcomes: {@code acquired}, {@code refused}, {@code failed}. */
    LOCK_REQUESTS(
            Type.COUNTER, "Finished requests for a lock, at the node of the client", "outcome"),
    LOCKS_EXPIRED(Type.COUNTER, "Leases that expired because their holder died or paused"),
    COUNTERS(Type.GAUGE, "Durable counters, at the registry's leader"),
    /** Outcomes: {@code added}, {@code failed}. */
    COUNTER_ADDITIONS(Type.COUNTER, "Additions to counters, at the node of the client", "outcome"),

    /** Equal on all nodes. */
    SCHEDULES(Type.GAUGE, "Schedules in the cluster"),
    SCHEDULES_FAILING(Type.GAUGE, "Schedules that cannot send, at the registry's leader"),
    SCHEDULE_FIRED(Type.COUNTER, "Due times that were sent"),
    /** At most 1000 per schedule and outage. */
    SCHEDULE_MISSED(Type.COUNTER, "Due times that the missed policy dropped"),
    SCHEDULE_SKIPPED(Type.COUNTER, "Due times that the overlap policy dropped"),
    SCHEDULE_LATE_SECONDS(Type.HISTOGRAM, "Time from a due time until its message was stored"),
    /** Kinds: {@code client}, {@code cluster}, {@code federation}. */
    CONNECTIONS(Type.GAUGE, "Open connections", "kind"),
    /** Directions: {@code in}, {@code out}. */
    CONNECTION_BYTES(Type.COUNTER, "Traffic of connections", "kind", "direction"),
    JOURNAL_FORCE_SECONDS(Type.HISTOGRAM, "Duration of the journal's fsync"),
    JOURNAL_BYTES(Type.GAUGE, "Size of the journal on disk"),
    DISK_FREE_BYTES(Type.GAUGE, "Usable space of the data disk"),
    DISK_SIZE_BYTES(Type.GAUGE, "Used and usable space of the data disk"),
    MEMORY_BYTES(Type.GAUGE, "Used part of the memory budget", "use"),
    MEMORY_LIMIT_BYTES(Type.GAUGE, "Size of the memory budget"),
    /** States: {@code alive}, {@code joining}. */
    CLUSTER_MEMBERS(Type.GAUGE, "Members that this node sees", "state"),
    NODE_CURRENT(Type.GAUGE, "1 while this node is current, that is, up to date with the registry"),
    NOT_CURRENT_REFUSED(
            Type.COUNTER,
            "Guaranteed publications, routed sends, atomic operations and queries refused while this node was not current"),
    NODE_ID_TAKEN(Type.GAUGE, "1 while another node has this node's id"),
    NODES_AWAY(Type.GAUGE, "Nodes that have left without an orderly stop"),
    REGISTRY_HAS_LEADER(Type.GAUGE, "1 while this node reaches a leader of the registry"),
    /** Only in a pair with a witness. */
    TAKEOVER_POSSIBLE(Type.GAUGE, "1 while this node could serve without its partner"),
    /** Only in a pair with a witness. */
    CASTING_VOTE(
            Type.GAUGE, "1 while this node has the database's vote, and may confirm on one disk"),
    PROVISIONAL_DEFINITIONS(Type.GAUGE, "Definitions that only this node knows"),
    OWNERLESS_QUEUES(Type.GAUGE, "Queues that no member owns or leads"),
    LEADERLESS_GROUPS(Type.GAUGE, "Replica groups in use without a leader"),
    INCOMPLETE_GROUPS(Type.GAUGE, "Replica groups in use that lack a current replica"),
    /** The node is the {@code holder}. Absent while 0. */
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
    /** States: {@code waiting}, {@code refused}. The origin is the server that wrote them. */
    OUTBOX_ROWS(Type.GAUGE, "Rows in an outbox", "application", "origin", "state"),
    OUTBOX_OLDEST_SECONDS(Type.GAUGE, "Age of the oldest waiting row of an outbox", "application"),
    MONITOR_STATUS(
            Type.GAUGE,
            "0 if a monitor is healthy, 1 if degraded, 2 if critical",
            "application",
            "monitor"),
    MONITOR_VALUE(
            Type.GAUGE, "A value of an application's monitor", "application", "monitor", "name"),
    RECEIVER_STATE(
            Type.GAUGE,
            "0 if a method, channel or bean runs, 1 if it waits for its registration, 2 if paused, 3 if ended",
            "application",
            "receiver"),
    /** The limits are 200 monitors and 5,000 receivers. */
    MONITOR_REFUSED(Type.COUNTER, "Reports of monitors for which the node had no room"),
    DENIED(Type.COUNTER, "Requests and connections denied", "action"),
    /** Severities: {@code warning}, {@code critical}. */
    ALERTS(Type.GAUGE, "Active alerts", "severity"),
    /** Absent while 0. */
    ALERTS_BY_TYPE(Type.GAUGE, "Active alerts of a type", "type", "severity"),
    /** Outcomes: {@code succeeded}, {@code failed}. */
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
