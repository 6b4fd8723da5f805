package io.mpreg.api.transaction;

import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.List;

/**
 * A prepared transaction whose client has not reported the outcome. The node holds its operations
 * until somebody commits it or rolls it back.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param application the application or connection that prepared it
 * @param principal the user who prepared it; empty if anonymous
 * @param reason the reason why the node no longer expects an outcome
 * @param operations the number of its operations, which {@link TransactionClient#operations}
 *     returns
 * @param targets the first ten queues, topics, regions and request ids that they address
 * @since 0.2
 */
public record UndecidedTransaction(
        Ulid id,
        String application,
        String principal,
        Instant preparedAt,
        String reason,
        int operations,
        List<String> targets) {
    public UndecidedTransaction {
        targets = List.copyOf(targets);
    }
}
