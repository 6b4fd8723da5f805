package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The services that all transactions of a node share.
 *
 * @param executed the ids of the atomic commits that have ended
 * @param dropped counts the committed operations that have expired, or that their system has
 *     refused for good
 * @param deposits empty without a cluster
 */
record TransactionServices(
        OperationRunner runner,
        DeferredSends store,
        QueueHolds holds,
        TransactionMembers members,
        TransactionMemory memory,
        EarlyCommits early,
        EarlyDeclarations declarations,
        DeliveredIds executed,
        LongAdder dropped,
        Optional<Deposits> deposits) {

    /** Keeps the decision of an atomic commit that has ended, until newer ones displace it. */
    void remember(long ref, String owner, Ulid transaction) {
        store.removeNotes(executed.add(ref, owner, List.of(transaction)), Durability.MEMORY);
    }
}
