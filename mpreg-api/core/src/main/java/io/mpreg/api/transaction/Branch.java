package io.mpreg.api.transaction;

import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.List;

/**
 * A stored branch of a distributed transaction: prepared, or decided by an operator.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param transaction the id by which operators name it
 * @param node the node that stores it
 * @param application the application or connection that prepared it
 * @param principal the user who prepared it; empty if anonymous
 * @param operations the number of its operations
 * @param acknowledgements the number of its acknowledgements
 * @param targets the first ten queues, topics, regions and request ids that they address
 * @since 0.3
 */
public record Branch(
        BranchId xid,
        Ulid transaction,
        BranchState state,
        String node,
        String application,
        String principal,
        Instant preparedAt,
        int operations,
        int acknowledgements,
        List<String> targets) {
    public Branch {
        targets = List.copyOf(targets);
    }
}
