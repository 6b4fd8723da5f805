package io.mpreg.engine.consensus.raft;

/**
 * The state of a replica, as the upkeep of its node needs it.
 *
 * @param lastIndex the end of its log
 * @param caughtUp true once it has had all that a leader had
 * @param abstains true while its old log keeps it from voting
 * @param orphaned true if too many voters have answered that they have lost their logs
 * @param wedged true if only its deletion frees the space that it needs to catch up
 * @param learner true while it is being filled, and does not vote
 */
public record ReplicaCondition(
        long lastIndex,
        boolean caughtUp,
        boolean abstains,
        boolean orphaned,
        boolean wedged,
        boolean learner) {
    static final ReplicaCondition STARTING =
            new ReplicaCondition(0, false, false, false, false, false);
}
