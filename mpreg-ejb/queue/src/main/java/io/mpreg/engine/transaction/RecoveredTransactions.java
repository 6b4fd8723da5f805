package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.client.HoldPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Rebuilds the state from the notes, which come in the order of writing. */
final class RecoveredTransactions implements TransactionNotes.Visitor {
    final Map<Ulid, PreparedTransaction> transactions = new LinkedHashMap<>();

    private final TransactionServices services;
    private final OutboxDeliveries deliveries;

    RecoveredTransactions(TransactionServices services, OutboxDeliveries deliveries) {
        this.services = services;
        this.deliveries = deliveries;
    }

    @Override
    public void prepared(long ref, TransactionNotes.Prepared note, int size) {
        transactions
                .computeIfAbsent(
                        note.transaction(),
                        id -> new PreparedTransaction(id, note.sender(), note.since(), services))
                .recover(ref, note, size);
    }

    @Override
    public void head(long ref, TransactionHead head, int size) {
        transactions
                .computeIfAbsent(head.id(), id -> new PreparedTransaction(head, services))
                .recover(ref, size);
    }

    @Override
    public void deliveries(long ref, Ulid transaction, HoldPart some, int size) {
        PreparedTransaction known = transactions.get(transaction);
        if (known == null) {
            remove(ref);
        } else {
            known.recover(ref, size);
            known.deliveries.add(some);
        }
    }

    @Override
    public void step(long ref, Ulid transaction, TransactionNotes.Step step, String owner) {
        PreparedTransaction known = transactions.get(transaction);
        if (known != null) {
            known.recover(ref, step);
        } else if (step == TransactionNotes.Step.EXECUTED) {
            services.remember(ref, owner, transaction);
        } else {
            remove(ref);
        }
    }

    private void remove(long ref) {
        services.store().removeNotes(List.of(ref), Durability.MEMORY);
    }

    @Override
    public void delivered(long ref, String source, List<Ulid> done) {
        deliveries.remember(ref, source, done);
    }
}
