package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The transactions of one node. They keep their records in the journal of the queues, and have no
 * file or thread of their own.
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
    private final Optional<Takeovers> takeovers;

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
            Optional<? extends Registry> registry,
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
                        new LongAdder(),
                        cluster.map(
                                members ->
                                        new Deposits(
                                                members,
                                                registry.orElseThrow(),
                                                store,
                                                platform,
                                                memory)));
        table = new TransactionTable(services, platform);
        ids = new DeliveredIds(account, memory.limit());
        deliveries =
                new OutboxDeliveries(
                        services,
                        new OperationRunner(store.withoutParking(), targets, contexts),
                        ids,
                        clock);
        RecoveredTransactions recovered = new RecoveredTransactions(services, deliveries);
        store.drainRecovered(note -> TransactionNotes.read(note, recovered));
        recovered.transactions.values().forEach(table::resume);
        TransactionSearch search = new TransactionSearch(table, services.members());
        intake = new WorkIntake(table, search, services, clock);
        takeovers = cluster.map(members -> new Takeovers(members, table, services, deliveries));
        decisions = new BranchDecisions(table, search, services, takeovers);
        takeovers.ifPresent(Takeovers::start);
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

    /** Returns whether a transaction that has not ended starts a workflow. It does not block. */
    public boolean starts(String workflow) {
        return table.all().anyMatch(one -> one.starts(workflow));
    }

    /** Returns the number of transactions that have not ended. */
    public long open() {
        return table.all().count();
    }

    /**
     * Returns the number of transactions that wait for an operator or a receiver, and of the
     * branches of an age that no other node can finish.
     */
    public long lasting(Duration age) {
        long before = clock.millis() - age.toMillis();
        return table.all()
                        .filter(
                                one ->
                                        one.isBranch()
                                                && one.branchState() == BranchState.PREPARED
                                                && one.since <= before
                                                && !one.deposit.isStored())
                        .count()
                + undecided()
                + table.delayed();
    }

    /**
     * Deposits the prepared branches, so that they can be decided without this node, and passes the
     * parked messages on. It blocks for a bounded time.
     */
    public void handOver() {
        takeovers.ifPresent(one -> one.depositAll(true));
        services.store().handOver();
    }

    /** Returns a reason for each transaction that stems from an old copy of the folder. */
    public List<String> heldBack() {
        return table.all().flatMap(one -> one.heldBack().stream()).toList();
    }

    /** Describes the committed transactions that wait for the absent partner, by its id. */
    public Map<String, String> commitsAway() {
        return takeovers.map(Takeovers::waiting).orElse(Map.of());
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
        services.deposits().ifPresent(deposits -> deposits.gauges(registry));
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
        services.deposits().ifPresent(Deposits::close);
    }
}
