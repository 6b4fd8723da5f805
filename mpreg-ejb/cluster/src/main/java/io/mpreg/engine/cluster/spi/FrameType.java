package io.mpreg.engine.cluster.spi;

import java.util.Locale;

/**
 * The types of all frames and requests between members, with their numbers in the protocol. A
 * member skips types that it does not know, and ignores bytes after the last field that it knows. A
 * number is from 1 to 255, and a released number never gets another meaning.
 */
public enum FrameType {
    // The cluster itself.
    REQUEST(1),
    REPLY(2),
    CATALOG_DELTA(3),
    CATALOG_SNAPSHOT(4),
    CATALOG_FETCH(5),
    CATALOG_VERSION(6),
    CATALOG_PROBE(7),
    CATALOG_CONFIRM(8),
    CATALOG_CONFIRMED(9),
    CATALOG_DIGEST(10),
    CATALOG_VERSIONS(11),
    CLOCK_TIME(12),

    // Topics.
    TOPIC_BATCH(16),
    TOPIC_STORED_BATCH(17),
    TOPIC_CREDIT(18),
    TOPIC_BACKLOG(19),
    TOPIC_LATEST(20),
    TOPIC_EXPLAIN(21),
    TOPIC_WAITS(22),
    TOPIC_DRAIN(23),
    NAME_CLAIM(106),
    NAME_PAGE(107),
    NAME_TAKEN(108),
    NAME_ADOPT(109),

    // Calls.
    CALL_INVOKE(32),
    CALL_END(33),
    CALL_CANCEL(34),
    CALL_PROGRESS(35),
    CALL_QUERY(36),
    REPLICATED_CALL_STORE(110),
    REPLICATED_CALL_QUERY(111),
    REPLICATED_CALL_MOVE(38),
    CALL_MOVE(39),

    // Sessions, administration and monitoring.
    SESSION_LIST(48),
    SESSION_END(49),
    TICKET_REDEEM(50),
    ACCESS_SETTLE(214),
    ACCESS_USAGE(215),
    ADMIN_INQUIRY(74),
    MONITOR_SEARCH(100),
    MONITOR_ACTIVE(101),
    MONITOR_HISTORY(102),
    MONITOR_ALERTS(103),
    MONITOR_PAIRS(104),
    MONITOR_FIGURES(105),
    MONITOR_TIMELINE(112),

    // Queues.

    QUEUE_SENDS(60),
    QUEUE_TO_OWNER(61),
    QUEUE_TO_CONSUMERS(62),
    QUEUE_TRANSFER(63),
    QUEUE_COPY(221),
    BACKUP_STEP(200),
    BACKUP_FENCE(201),
    BACKUP_COUNTER(202),
    QUEUE_ROLL_CALL(129),
    QUEUE_DELETE_TEMPORARY(190),
    QUEUE_PURGE(52),
    QUEUE_PURGE_DEAD(53),
    QUEUE_REMOVE(206),
    QUEUE_DROP_OLDEST(54),
    QUEUE_PAUSE(55),
    QUEUE_INFO(56),
    QUEUE_LIST(57),
    QUEUE_REDRIVE(58),
    QUEUE_HOLD(175),
    QUEUE_FORGET_HOLDS(177),
    STREAM_READ(132),
    STREAM_SEEK(133),
    STREAM_DELETE_GROUP(134),
    STREAM_REDELIVER(222),
    STREAM_SETTLED(223),
    // The number 135 was used up to 0.4.0.
    STREAM_PROBE(136),

    // The replicas of queues.
    REPLICA_RAFT(80),
    REPLICA_UNKNOWN(81),
    REPLICA_FETCH(82),
    REPLICA_JOIN(83),
    REPLICA_FOUND(84),
    REPLICA_PLACE(85),
    REPLICA_SURVEY(86),
    REPLICA_SECEDE(87),
    REPLICA_FILES(88),
    REPLICA_SALVAGE(178),
    REPLICA_OUTLINES(179),
    REPLICA_ENTRY(180),
    REPLICA_HOLD(176),

    // The cache.
    CACHE_MESSAGES(92),
    CACHE_BARRIER(93),
    CACHE_LEASE(94),
    CACHE_FETCH(95),
    CACHE_PREPARE(96),
    CACHE_CONFIRM(97),
    CACHE_LEAVE(98),
    CACHE_RECALL(99),
    CACHE_SHARE(130),
    CACHE_GREET(131),

    // Between the gateway of a federation and the other members of its cluster.
    FEDERATION_OUTBOUND(116),
    FEDERATION_ANSWER(117),
    FEDERATION_ARRIVED(118),
    FEDERATION_STATUS(119),
    FEDERATION_PLAN(120),
    FEDERATION_CHECK(121),
    FEDERATION_BREAKER(122),
    FEDERATION_CHANGED(123),
    FEDERATION_ANNOUNCE(124),
    FEDERATION_ACKNOWLEDGED(125),

    // The registry and its voters.
    VOTER_RAFT(140),
    VOTER_UNKNOWN(141),
    VOTER_FETCH(142),
    VOTER_JOIN(143),
    REGISTRY_RENEW(144),
    REGISTRY_PROPOSE(145),
    REGISTRY_RETIRE(146),
    REGISTRY_NODES(147),
    REGISTRY_RECOVER(148),

    // Transactions.
    TRANSACTION_FIND(170),
    BRANCH_DECIDE(171),
    BRANCH_LIST(172),
    DEPOSIT_STORE(181),
    DEPOSIT_CLAIM(182),
    DEPOSIT_RELEASE(183),
    CALLS_SAVE(184),
    REPLICATED_CALLS_SAVE(185),

    // Workflows.
    STEP_RUNNING(186),
    WORKFLOW_CHANGED(187),
    WORKFLOW_HOLDERS(188),
    WORKFLOW_ARCHIVED_IDS(199),
    STEP_VALUE(198),
    OUTBOX_BACKLOGS(197),
    OUTBOX_SEARCH(196),
    TRANSACTION_START(195),

    // Locks and counters.
    LOCK_ACQUIRE(150),
    LOCK_RENEW(151),
    LOCK_RELEASE(152),
    LOCK_REVOKE(153),
    LOCK_LIST(154),
    COUNTER_ADD(155),
    COUNTER_GET(156),
    COUNTER_REMOVE(157),
    COUNTER_LIST(149);

    private final int code;

    FrameType(int code) {
        this.code = code;
    }

    /** Returns the number in the protocol. */
    public int code() {
        return code;
    }

    /** Returns the name in errors and log lines, such as {@code queue purge}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
