package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.hold.HoldPart;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    final TransactionServices services;
    final TransactionTable table;
    final OutboxDeliveries deliveries;
    final WorkIntake intake;
    final BranchDecisions decisions;
    final Clock clock;
    private final DeliveredIds ids;

    /**
     * Recovers the transactions, and continues the decisions that a crash has interrupted.
     *
     * @param contexts creates the context in which a sender's operations run
     * @param node the id of this node
     */
    public TransactionEngine(
            QueueEngine queues,
            OperationTargets targets,
            Function<Caller, ClientContext> contexts,
            Optional<Cluster> cluster,
            String node,
            Platform platform,
            MemoryBudget memory) {
        MemoryAccount account = memory.account("transactions");
        DeferredSends store = queues.deferred();
        OperationRunner runner = new OperationRunner(store, targets, contexts);
        clock = platform.clock();
        services =
                new TransactionServices(
                        runner,
                        store,
                        queues.holds(),
                        new TransactionMembers(cluster, node),
                        new TransactionMemory(memory, account),
                        new EarlyCommits(store),
                        new EarlyDeclarations(queues, targets, clock),
                        new DeliveredIds(account, memory.limit()),
                        new LongAdder());
        table = new TransactionTable(services, platform);
        ids = new DeliveredIds(account, memory.limit());
        deliveries = new OutboxDeliveries(runner, store, ids, services.early());
        Recovered recovered = new Recovered();
        store.drainRecovered(note -> TransactionNotes.read(note, recovered));
        recovered.transactions.values().forEach(table::resume);
        TransactionSearch search = new TransactionSearch(table, services.members());
        intake = new WorkIntake(table, search, services, clock);
        decisions = new BranchDecisions(table, search, services);
    }

    /** Creates the transaction API of one client. */
    public LocalTransactions client(ClientContext context) {
        return new LocalTransactions(this, context);
    }

    /** Lists the open transactions of a stopped application in this process as undecided. */
    public void left(String application) {
        table.all()
                .filter(
                        one ->
                                one.head.isEmpty()
                                        && one.sender.origin() == Caller.Origin.LOCAL
                                        && one.sender.application().equals(application))
                .forEach(one -> one.await("its application has stopped"));
    }

    /** Returns whether a transaction of any owner has not ended. */
    public boolean has(Ulid id) {
        return table.find(id).isPresent();
    }

    /** Returns the number of transactions that have not ended. */
    public long open() {
        return table.all().count();
    }

    /**
     * Returns the number of transactions that wait for an operator or a receiver, and of the
     * branches if one has an age.
     */
    public long lasting(Duration age) {
        return (oldestBranchSeconds() >= age.toMillis() / 1e3 ? branches() : 0)
                + undecided()
                + table.delayed();
    }

    /** Returns a reason for each transaction that stems from an old copy of the folder. */
    public List<String> heldBack() {
        return table.all().flatMap(one -> one.heldBack().stream()).toList();
    }

    /** Passes each metric to a registry. */
    public void gauges(BiConsumer<String, Supplier<Long>> registry) {
        registry.accept("transactions.open", this::open);
        registry.accept("transactions.undecided", this::undecided);
        registry.accept("transactions.delayed", table::delayed);
        registry.accept("transactions.committed", table.committed::sum);
        registry.accept("transactions.rolledBack", table.rolledBack::sum);
        registry.accept("transactions.refused", services.memory()::refused);
        registry.accept("transactions.dropped", services.dropped()::sum);
        registry.accept("transactions.delivered", deliveries.delivered::sum);
        registry.accept("transactions.duplicates", deliveries.duplicates::sum);
        registry.accept(
                "transactions.evictedIds", () -> ids.evicted() + services.executed().evicted());
        registry.accept("transactions.branches", this::branches);
        registry.accept("transactions.heuristic", () -> branches(true));
    }

    /** Returns the number of branches that wait for their transaction manager. */
    public long branches() {
        return branches(false);
    }

    /** Returns the seconds for which the oldest of those has waited; 0 if there is none. */
    public double oldestBranchSeconds() {
        long now = clock.millis();
        return table.all()
                        .filter(one -> one.isBranch() && one.branchState() == BranchState.PREPARED)
                        .mapToLong(one -> now - one.since)
                        .reduce(0, Math::max)
                / 1e3;
    }

    private long branches(boolean heuristic) {
        return table.all()
                .flatMap(one -> decisions.listed(one).stream())
                .filter(one -> BranchDecisions.isHeuristic(one.state()) == heuristic)
                .count();
    }

    /** Returns the number of transactions that wait for an operator. */
    public long undecided() {
        return table.all().filter(one -> one.undecided().isPresent()).count();
    }

    /** Returns the declarations of startup code that wait or were refused, each with its reason. */
    public Map<String, String> failingDeclarations() {
        return services.declarations().troubles();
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
        public void mark(long ref, Ulid transaction, TransactionNotes.Mark mark, String owner) {
            PreparedTransaction known = transactions.get(transaction);
            if (known != null) {
                known.recover(ref, mark);
            } else if (mark == TransactionNotes.Mark.EXECUTED) {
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
}
