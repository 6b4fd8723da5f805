package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.time.Platform;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The transactions of one node. They keep their records in the journal of the queues, and have no
 * file, thread or timer while they are unused.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TransactionEngine implements AutoCloseable {
    private final PreparedTransaction.Services services;
    private final TransactionTable table;
    private final DeliveredIds ids;
    private final OutboxDeliveries deliveries;

    /**
     * Recovers the transactions, and continues the commits that a crash has interrupted.
     *
     * @param contexts creates the context in which a sender's operations run
     */
    public TransactionEngine(
            DeferredSends queues,
            OperationTargets targets,
            Function<Caller, ClientContext> contexts,
            Platform platform,
            MemoryBudget memory) {
        MemoryAccount account = memory.account("transactions");
        OperationRunner runner = new OperationRunner(queues, targets, contexts);
        services =
                new PreparedTransaction.Services(
                        runner, queues, new TransactionMemory(memory, account), new LongAdder());
        table = new TransactionTable(services, platform);
        ids = new DeliveredIds(account, memory.limit());
        deliveries = new OutboxDeliveries(runner, queues, ids);
        Recovered recovered = new Recovered();
        queues.drainRecovered(note -> TransactionNotes.read(note, recovered));
        recovered.transactions.values().forEach(table::resume);
    }

    /** Creates the transaction API of one client. */
    public LocalTransactions client(ClientContext context) {
        return new LocalTransactions(table, services.runner(), deliveries, context);
    }

    /** Lists the open transactions of a stopped application in this process as undecided. */
    public void left(String application) {
        table.all()
                .filter(
                        one ->
                                one.sender.origin() == Caller.Origin.LOCAL
                                        && one.sender.application().equals(application))
                .forEach(one -> one.hold("its application has stopped"));
    }

    /** Passes each metric to a registry. */
    public void gauges(BiConsumer<String, Supplier<Long>> registry) {
        registry.accept("transactions.open", () -> table.all().count());
        registry.accept("transactions.undecided", this::undecided);
        registry.accept("transactions.delayed", table::delayed);
        registry.accept("transactions.committed", table.committed::sum);
        registry.accept("transactions.rolledBack", table.rolledBack::sum);
        registry.accept("transactions.refused", services.memory()::refused);
        registry.accept("transactions.dropped", services.dropped()::sum);
        registry.accept("transactions.delivered", deliveries.delivered::sum);
        registry.accept("transactions.duplicates", deliveries.duplicates::sum);
        registry.accept("transactions.evictedIds", ids::evicted);
    }

    /** Returns the number of transactions that wait for an operator. */
    public long undecided() {
        return table.all().filter(one -> one.undecided().isPresent()).count();
    }

    /** Refuses further requests. Open transactions stay in the journal. */
    @Override
    public void close() {
        table.close();
    }

    /** Rebuilds the state from the notes, which come in the order of writing. */
    private final class Recovered implements TransactionNotes.Visitor {
        final Map<Ulid, PreparedTransaction> transactions = new LinkedHashMap<>();

        @Override
        public void prepared(long ref, TransactionNotes.Prepared note, int size) {
            transactions
                    .computeIfAbsent(
                            note.transaction(),
                            id ->
                                    new PreparedTransaction(
                                            id, note.sender(), note.since(), services))
                    .recover(ref, note, size);
        }

        @Override
        public void committed(long ref, Ulid transaction, boolean queued) {
            PreparedTransaction known = transactions.get(transaction);
            if (known == null) {
                services.store().removeNotes(List.of(ref), Durability.MEMORY);
            } else {
                known.recoverCommit(ref, queued);
            }
        }

        @Override
        public void delivered(long ref, String source, List<Ulid> done) {
            deliveries.remember(ref, source, done);
        }
    }
}
