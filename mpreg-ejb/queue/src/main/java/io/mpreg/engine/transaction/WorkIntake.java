package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import io.mpreg.wire.transaction.BranchForms;
import java.util.Optional;

/**
 * Takes the whole work of a transaction: commits it at once, or prepares it as a branch. A
 * repetition gets the result of the first request.
 *
 * <p><b>Threads.</b> Thread-safe. A repetition waits for the first request.
 */
final class WorkIntake {
    private final TransactionTable table;
    private final TransactionSearch search;
    private final TransactionServices services;
    private final Clock clock;

    WorkIntake(
            TransactionTable table,
            TransactionSearch search,
            TransactionServices services,
            Clock clock) {
        this.table = table;
        this.search = search;
        this.services = services;
        this.clock = clock;
    }

    /**
     * Takes the work.
     *
     * @param xid empty for an atomic commit
     * @param repeated true if another node may have got the same request
     */
    void take(
            Ulid id,
            Optional<BranchId> xid,
            Caller sender,
            TransactionWork work,
            boolean repeated) {
        table.checkOpen();
        table.resumeUnclaimed();
        String node = services.members().self();
        TransactionHead head = TransactionHead.of(id, sender, clock.millis(), node, xid, work);
        if (repeated && search.here(id).isEmpty()) {
            // The client has repeated this request, so another node may be handling it too. A node
            // that is asked about an unknown id fences it: it refuses to start that transaction. A
            // node that gets a repeat first lifts its own fence and then asks the others. In this
            // order at least one of two nodes finds the other's transaction or is fenced, so the
            // work is not done twice.
            table.unfence(id);
            Optional<TransactionSearch.Place> first = search.elsewhere(id, true);
            if (first.isPresent()) {
                answer(head, first.get().state());
                return;
            }
        }
        PreparedTransaction fresh = new PreparedTransaction(head, services);
        synchronized (fresh) {
            if (table.add(fresh)) {
                run(fresh, work);
                return;
            }
        }
        answer(head, stateOfFirst(head));
    }

    private void run(PreparedTransaction transaction, TransactionWork work) {
        try {
            transaction.prepare(work);
        } catch (RuntimeException e) {
            table.rollback(transaction);
            throw BranchForms.rolledBack(ErrorCodec.typed(e));
        }
        if (!transaction.isBranch()) {
            table.commit(transaction);
            answer(transaction.head.orElseThrow(), transaction.state());
        }
    }

    private State stateOfFirst(TransactionHead head) {
        Ulid id = head.id();
        PreparedTransaction first = table.find(id).orElse(null);
        if (first == null) {
            return table.outcome(id).orElseThrow(() -> TransactionMessages.underWay(id));
        }
        if (!head.sender().isOwner(first.sender.owner())) {
            throw TransactionMessages.foreign(id);
        }
        if (first.head.filter(one -> one.isRepeatedBy(head)).isEmpty()) {
            throw TransactionMessages.inUse(id);
        }
        synchronized (first) {
            return first.state();
        }
    }

    private static void answer(TransactionHead head, State first) {
        if (head.isBranch() ? first == State.PREPARED : first.isCommitted()) {
            return;
        }
        if (!first.isDecided()) {
            throw TransactionMessages.underWay(head.id());
        }
        MpregException conflict = TransactionMessages.conflict(head.id(), first);
        throw first == State.ROLLED_BACK ? BranchForms.rolledBack(conflict) : conflict;
    }
}
