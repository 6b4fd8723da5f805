package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A consumer that sends on what it gets, with a transaction manager whose log survives. */
final class Relay {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final Set<BranchId> committed = new HashSet<>();
    private final boolean branches;
    private final List<String> outputs;
    private int count;

    Relay(boolean branches, String... outputs) {
        this.branches = branches;
        this.outputs = List.of(outputs);
    }

    static BranchId xid(int number) {
        return new BranchId(7, ByteBuffer.allocate(4).putInt(number).array(), new byte[0]);
    }

    /** Returns work whose messages have new ids, so that no queue can hide a duplicate. */
    TransactionWork work(List<Delivery<String>> deliveries) {
        List<DeferredOperation> sends = new ArrayList<>();
        for (Delivery<String> one : deliveries) {
            outputs.forEach(queue -> sends.add(deferred.send(queue, QueueMessage.of(one.body()))));
        }
        return new TransactionWork(sends, deliveries.stream().map(Acknowledgement::of).toList());
    }

    void pass(TransactionClient transactions, List<Delivery<String>> deliveries) {
        if (!branches) {
            transactions.execute(deferred.nextId(), work(deliveries));
            return;
        }
        BranchId xid = xid(++count);
        transactions.branches().prepare(xid, work(deliveries));
        committed.add(xid);
        assertThat(transactions.branches().commit(xid)).isEqualTo(BranchState.COMMITTED);
    }

    /** Commits the branches that are in the log, and rolls the others back. */
    void recover(TransactionClient transactions) {
        for (Branch branch : transactions.branches().recover()) {
            if (committed.contains(branch.xid())) {
                assertThat(transactions.branches().commit(branch.xid()))
                        .isEqualTo(BranchState.COMMITTED);
            } else {
                assertThat(transactions.branches().rollback(branch.xid()))
                        .isEqualTo(BranchState.ROLLED_BACK);
            }
        }
    }
}
