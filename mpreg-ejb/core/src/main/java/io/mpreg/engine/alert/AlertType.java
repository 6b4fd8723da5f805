package io.mpreg.engine.alert;

import java.util.Locale;

/** The values that have thresholds, each with its defaults and its sentence. */
public enum AlertType {
    /** The p95 latency of a system other than RPC and pub/sub. */
    LATENCY(
            "system",
            Unit.SECONDS,
            1,
            5,
            "The 95th percentile of the latency of {subject} is {value}"),
    /** The share of a system's operations that fail, once 20 have within a minute. */
    ERROR_RATE("system", Unit.SHARE, 0.05, 0.15, "{value} of the operations of {subject} fail"),
    /**
     * The age of a queue's oldest ready message. A persistent name counts only while it is at least
     * half full, or has guaranteed messages and no subscriber.
     */
    QUEUE_AGE(
            "queue",
            Unit.SECONDS,
            300,
            1800,
            "The oldest ready message of queue '{subject}' has waited {value}"),
    /** The time for which a message that waits for another try has been failing or postponed. */
    MESSAGE_FAILING(
            "queue",
            Unit.SECONDS,
            300,
            AlertSettings.OFF,
            "A message of queue '{subject}' has not got through for {value}"),
    /**
     * The used share of a queue that has several consumer groups. The alert names the one that
     * fills it.
     */
    GROUP_BACKLOG(
            "queue",
            Unit.SHARE,
            0.8,
            0.95,
            "Queue '{subject}' is {value} full, and at its limit no group gets new messages"),
    /** A queue's new dead letters in five minutes. */
    DEAD_LETTERS(
            "queue",
            Unit.COUNT,
            1,
            100,
            "The dead letters of queue '{subject}' have grown by {value} in five minutes"),
    /**
     * The messages whose time to live or retention has ended in five minutes while they were
     * failing.
     */
    EXPIRED_FAILING(
            "queue",
            Unit.COUNT,
            1,
            100,
            "The messages of queue '{subject}' that expired while they were failing have grown by {value} in five minutes; the node's log has their errors"),
    /** The messages that a stream's groups have missed in five minutes. */
    MISSED_MESSAGES(
            "queue",
            Unit.COUNT,
            1,
            10_000,
            "The messages that groups of stream '{subject}' have missed have grown by {value} in five minutes"),
    /**
     * A queue's dead letters beyond 10,000, unless {@code mpreg.queue.max-dead-letters} deletes
     * them.
     */
    DEAD_BACKLOG(
            "queue",
            Unit.COUNT,
            1,
            50_000,
            "The number of dead letters that take room in queue '{subject}' is {value}"),
    /**
     * A name, group or function that has lost its receiver: 1 while it has room, 2 once it has
     * missed messages.
     */
    ORPHAN("queue", Unit.COUNT, 1, 2, "Queue '{subject}' collects for a receiver that is gone"),
    /**
     * The groups of a queue, or the names and functions of an owner, that have been unused for half
     * the time after which they are deleted, for at most 20 subjects. A warning does not fail
     * {@code mpreg check}.
     */
    EXPIRING(
            "queue",
            Unit.COUNT,
            1,
            AlertSettings.OFF,
            "Unused receivers of '{subject}' are about to be deleted"),
    /** A stream's files with unreadable messages. */
    DAMAGED_FILES(
            "queue",
            Unit.COUNT,
            1,
            10,
            "The number of damaged files of stream '{subject}' is {value}"),
    /**
     * The time that the journal of the replicas or of the registry has waited to be fetched again.
     */
    DAMAGED_STORE(
            "store", Unit.SECONDS, 10, 900, "The store '{subject}' has been damaged for {value}"),

    /**
     * The time since the node has started from an old copy of a store, for an hour or while it
     * holds data back.
     */
    OLD_STORE(
            "store",
            Unit.SECONDS,
            1,
            7200,
            "The store '{subject}' was found older than the cluster knew it, {value} ago"),

    /** The time without a link to another cluster. */
    LINK_DOWN(
            "link",
            Unit.SECONDS,
            5,
            60,
            "The link to cluster '{subject}' has been down for {value}"),
    /** The time since a member vanished without an orderly stop. */
    MEMBER_MISSING("node", Unit.SECONDS, 5, 60, "Member '{subject}' has been missing for {value}"),
    /** The time that a replica group has had no leader. */
    LEADER_MISSING(
            "replicas",
            Unit.SECONDS,
            10,
            60,
            "Replica group {subject} has had no leader for {value}"),
    /** The time that a replica has been missing or behind. */
    REPLICA_MISSING(
            "replicas",
            Unit.SECONDS,
            60,
            900,
            "A replica of group {subject} has been missing or behind for {value}"),
    /** The time that no node has served a queue, for at most 100 queues. */
    OWNER_MISSING(
            "queue", Unit.SECONDS, 10, 60, "No node has served queue '{subject}' for {value}"),
    /** The time that the registry has had no leader. */
    REGISTRY_LEADER_MISSING(
            "registry",
            Unit.SECONDS,
            10,
            60,
            "The registry of cluster '{subject}' has had no leader for {value}"),
    /** The time that the node has not been up to date with the registry. */
    NOT_CURRENT("node", Unit.SECONDS, 10, 60, "Node '{subject}' has not been current for {value}"),
    /**
     * The time that a node without a registry has waited for the other nodes, as at the first
     * start.
     */
    JOINING(
            "node",
            Unit.SECONDS,
            10,
            900,
            "Node '{subject}' has waited {value} to join its cluster"),
    /** The time that another node has had this node's id. */
    ID_TAKEN(
            "node",
            Unit.SECONDS,
            10,
            60,
            "Node '{subject}' has been kept out of its cluster for {value}, because another node has its id"),
    /** The time that a release level has kept a running node apart from this one. */
    NODE_REFUSED("node", Unit.SECONDS, 10, 60, "Node '{subject}' has been refused for {value}"),
    /**
     * The state of a pair with a witness: 1 if a node has been unable to take over for a minute, or
     * for 10 s because of its database or disk; 2 if a split or an old folder keeps a node apart.
     */
    NO_FAILOVER("registry", Unit.COUNT, 1, 2, "Cluster '{subject}' has no failover"),
    /** The time that the node has had provisional definitions. */
    PROVISIONAL_DEFINITIONS(
            "node",
            Unit.SECONDS,
            10,
            3600,
            "Node '{subject}' has had provisional definitions for {value}"),
    /** The used share of the data disk. A full or failed journal counts as 100%. */
    STORAGE(
            "node",
            Unit.SHARE,
            0.9,
            0.97,
            "{value} of the storage of node '{subject}' is used or unusable"),
    /** The used share of {@code mpreg.node.memory}. A refusal counts as 100%. */
    MEMORY("node", Unit.SHARE, 0.92, 0.98, "Node '{subject}' needs {value} of its memory budget"),
    /** The transactions that wait for an operator. */
    UNDECIDED_TRANSACTIONS(
            "transactions",
            Unit.COUNT,
            1,
            100,
            "The number of undecided transactions on node '{subject}' is {value}"),
    /** The time that a prepared branch has waited for its transaction manager. */
    BRANCH_AGE(
            "transactions",
            Unit.SECONDS,
            300,
            1800,
            "A branch on node '{subject}' has waited {value} for its transaction manager"),
    /** The time that committed transactions have waited for the absent node of a pair. */
    COMMITS_AWAY(
            "node",
            Unit.SECONDS,
            1,
            300,
            "Committed transactions have waited {value} for node '{subject}'"),
    /** The time that a transaction has held a queue's message. */
    HOLD_AGE(
            "queue",
            Unit.SECONDS,
            300,
            1800,
            "A transaction has held a message of queue '{subject}' for {value}"),
    /** The time that a schedule has been unable to send, for at most 20 schedules. */
    SCHEDULE_FAILING(
            "schedule",
            Unit.SECONDS,
            10,
            300,
            "Schedule '{subject}' has been unable to send for {value}"),
    /** The time that a node has been shut down without having handed over its workflows. */
    WORKFLOWS_AWAY(
            "node",
            Unit.SECONDS,
            300,
            3600,
            "The workflows of node '{subject}' have waited for {value}; start it, or run 'mpreg node forget' to give them up"),
    /** The time that a workflow has needed an operator, for at most 20 workflows. */
    WORKFLOW_STUCK(
            "workflow",
            Unit.SECONDS,
            1,
            600,
            "Workflow '{subject}' has needed an operator for {value}; 'mpreg workflow info' says why, and what to do"),
    /**
     * The time since a workflow has ended with a step that may have had its effect. The alert lasts
     * an hour, for at most 20 steps.
     */
    STEP_UNKNOWN(
            "step",
            Unit.SECONDS,
            1,
            600,
            "Step '{subject}' may have had its effect, but its workflow ended {value} ago without undoing it; check that, and undo it by hand. This alert ends by itself after an hour"),
    /**
     * The open workflows with a step that the deployed functions do not fit, for at most 20 steps.
     */
    WORKFLOW_MISFIT(
            "step",
            Unit.COUNT,
            1,
            1000,
            "The number of open workflows whose step '{subject}' does not fit the deployment is {value}"),
    /** The age of the oldest waiting row in an application's outbox. */
    OUTBOX_AGE(
            "outbox",
            Unit.SECONDS,
            300,
            1800,
            "The oldest row in the outbox of '{subject}' has waited {value}"),
    /** The refused rows in an application's outbox. */
    OUTBOX_REFUSED(
            "outbox",
            Unit.COUNT,
            1,
            100,
            "The number of refused rows in the outbox of '{subject}' is {value}"),
    /**
     * The named messages and steps whose commits an application's database has forgotten; 1 if none
     * is named. The alert lasts until an operator dismisses them.
     */
    COMMITS_FORGOTTEN(
            "outbox", Unit.COUNT, 1, 1, "The database of '{subject}' has forgotten commits"),
    /** The time for which an application's database has not answered its server. */
    DATABASE_AWAY(
            "application",
            Unit.SECONDS,
            5,
            300,
            "Application '{subject}' has not reached its database for {value}"),
    /** The time that the work of a method has waited for a lock in its database. */
    LOCK_WAIT(
            "receiver",
            Unit.SECONDS,
            10,
            300,
            "Receiver '{subject}' has waited {value} for a lock in the database"),
    /** The status of an application's monitor: 1 is degraded, 2 critical. */
    APPLICATION("monitor", Unit.COUNT, 1, 2, "Monitor '{subject}' is not healthy"),
    /**
     * The time that a method, channel or bean of an application has been unregistered, paused or
     * ended.
     */
    RECEIVER("receiver", Unit.SECONDS, 10, 300, "Receiver '{subject}' has not worked for {value}"),

    /**
     * A method that has lost MPREG's transaction while its application runs, so that it can repeat
     * its work.
     */
    NO_TRANSACTION(
            "receiver",
            Unit.COUNT,
            1,
            AlertSettings.OFF,
            "Receiver '{subject}' runs without its transaction and inbox");

    /** The unit of a value and its thresholds. */
    public enum Unit {
        SECONDS,
        SHARE,
        COUNT
    }

    final String subjectKind;
    final double warning;
    final double critical;
    private final Unit unit;
    private final String sentence;

    AlertType(String subjectKind, Unit unit, double warning, double critical, String sentence) {
        this.subjectKind = subjectKind;
        this.unit = unit;
        this.warning = warning;
        this.critical = critical;
        this.sentence = sentence;
    }

    public Unit unit() {
        return unit;
    }

    /** Returns the last segment of the topic. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns whether a value that has raised an alert means that a part of the service is gone.
     */
    boolean isOutage(double value) {
        return this == LINK_DOWN
                || this == APPLICATION
                || this == RECEIVER
                || this == DATABASE_AWAY
                || this == LOCK_WAIT
                || this == MEMBER_MISSING
                || this == LEADER_MISSING
                || this == REGISTRY_LEADER_MISSING
                || (this == STORAGE && value >= 1);
    }

    String sentence(String subject, double value) {
        String amount =
                switch (unit) {
                    case SECONDS -> duration(value);
                    case SHARE -> Math.round(100 * value) + " %";
                    case COUNT -> Long.toString(Math.round(value));
                };
        return sentence.replace("{value}", amount).replace("{subject}", subject);
    }

    private static String duration(double seconds) {
        if (seconds < 5) {
            return Math.round(seconds * 1000) + " ms";
        }
        return seconds < 120 ? Math.round(seconds) + " s" : Math.round(seconds / 60) + " min";
    }
}
