package io.mpreg.engine.transaction;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.transaction.DeferredCall;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The transaction API for one client of this node. Only the owner of a transaction and operators
 * see it and decide it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LocalTransactions implements TransactionClient, EarlyDeclarer, RelayClient {
    private final TransactionTable table;
    private final OperationRunner runner;
    private final OutboxDeliveries deliveries;
    private final WorkIntake intake;
    private final BranchDecisions decisions;
    private final StagedWork staged;
    private final Permissions permissions;
    private final ClientContext context;
    private final Caller caller;
    private volatile boolean used;
    private volatile boolean lost;

    LocalTransactions(TransactionEngine engine, ClientContext context) {
        this.table = engine.table;
        this.runner = engine.services.runner();
        this.deliveries = engine.deliveries;
        this.intake = engine.intake;
        this.decisions = engine.decisions;
        this.staged = new StagedWork(engine.services, engine.clock, context.caller());
        this.permissions = context.permissions();
        this.context = context;
        this.caller = context.caller();
    }

    @Override
    public void check(DeferredOperation operation) {
        check(operation, context.codec().edition(), false);
    }

    @Override
    public boolean checkRow(DeferredOperation operation) {
        return check(operation, context.codec().edition(), true);
    }

    /**
     * Checks an operation for a client of the given edition.
     *
     * @param atOnce true to work like {@link #checkRow}
     * @return false if it has left checks out for that
     */
    public boolean check(DeferredOperation operation, Edition edition, boolean atOnce) {
        table.checkOpen();
        boolean partial = atOnce && !runner.knowsAll();
        if (EarlyOperations.isMarked(operation)
                || (partial && OperationRunner.isRouted(operation))) {
            runner.admitEarly(caller, operation);
        } else {
            runner.check(caller, operation);
        }
        runner.checkTimes(context, operation, edition);
        return !partial;
    }

    @Override
    public boolean isJoining() {
        return table.isJoining();
    }

    @Override
    public boolean hasJoined() {
        return table.early().hasJoined();
    }

    @Override
    public boolean lacksBindings() {
        return table.early().lacksBindings();
    }

    @Override
    public boolean delays(String queue) {
        return table.early().delays(queue);
    }

    @Override
    public Runnable holdEarlyMessages() {
        return table.early().suspend();
    }

    @Override
    public void prepare(Ulid transaction, List<? extends DeferredOperation> operations) {
        table.checkOpen();
        used = true;
        table.prepare(transaction, caller, this, operations);
        if (lost) {
            table.lost(this);
        }
    }

    @Override
    public boolean commit(Ulid transaction) {
        Optional<PreparedTransaction> found = accessible(transaction, "transaction.commit");
        found.ifPresent(one -> one.decideByHand(true));
        found.ifPresent(table::commit);
        return found.isPresent()
                || table.hasEnded(transaction, PreparedTransaction.State.COMMITTED);
    }

    @Override
    public boolean rollback(Ulid transaction) {
        Optional<PreparedTransaction> found = accessible(transaction, "transaction.rollback");
        found.ifPresent(one -> one.decideByHand(false));
        found.ifPresent(table::rollback);
        return found.isPresent()
                || table.hasEnded(transaction, PreparedTransaction.State.ROLLED_BACK);
    }

    @Override
    public void execute(Ulid transaction, TransactionWork work) {
        execute(transaction, work, false);
    }

    /**
     * Commits work for a client that may change its node.
     *
     * @param repeated true if another node may have got the same request
     */
    public void execute(Ulid transaction, TransactionWork work, boolean repeated) {
        table.checkOpen();
        if (!work.isEmpty()) {
            intake.take(transaction, Optional.empty(), caller, work, repeated);
        }
    }

    @Override
    public LocalBranches branches() {
        return new LocalBranches(intake, decisions, caller);
    }

    /** Returns the parts of work that this client's connection has sent ahead. */
    public StagedWork staged() {
        return staged;
    }

    /** Returns the branches that this node stores: all for an operator, else the caller's own. */
    public Stream<Branch> storedBranches() {
        table.checkOpen();
        return table.all().filter(this::sees).flatMap(one -> decisions.listed(one).stream());
    }

    @Override
    public Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations) {
        table.checkOpen();

        return deliveries.deliver(caller, operations);
    }

    @Override
    public Map<Ulid, MpregException> relay(RowDelivery delivery) {
        table.checkOpen();
        return deliveries.relay(caller, delivery);
    }

    @Override
    public List<UndecidedTransaction> undecided(int limit) {
        table.checkOpen();
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        return table.all()
                .filter(this::sees)
                .flatMap(one -> one.undecided().stream())
                .sorted(
                        Comparator.comparing(UndecidedTransaction::preparedAt)
                                .thenComparing(UndecidedTransaction::id))
                .limit(limit)
                .toList();
    }

    @Override
    public List<DeferredOperation> operations(Ulid transaction) {
        PreparedTransaction found = prepared(transaction);
        List<DeferredOperation> operations = found.operations();
        if (!owns(found)) {
            operations.forEach(this::authorizeReading);
        }
        return operations;
    }

    /** The operations of a transaction, and the test for those whose content the caller may see. */
    public record Inspection(
            List<DeferredOperation> operations, Predicate<DeferredOperation> readable) {}

    /** Works like {@link #operations}, but does not fail for one that the caller may not read. */
    public Inspection inspect(Ulid transaction) {
        PreparedTransaction found = prepared(transaction);
        return new Inspection(found.operations(), one -> owns(found) || mayRead(one));
    }

    private PreparedTransaction prepared(Ulid transaction) {
        return accessible(transaction, "transaction.get")
                .orElseThrow(
                        () ->
                                MpregRequestException.notFound(
                                        "transaction", transaction.toString()));
    }

    private boolean mayRead(DeferredOperation operation) {
        try {
            authorizeReading(operation);
            return true;
        } catch (MpregAccessException denied) {
            return false;
        }
    }

    /** Lists this client's open transactions as undecided, because its connection has ended. */
    public void disconnected() {
        lost = true;
        staged.close();
        if (used) {
            table.lost(this);
        }
    }

    private Optional<PreparedTransaction> accessible(Ulid transaction, String op) {
        table.checkOpen();
        Optional<PreparedTransaction> found = table.find(transaction);
        if (found.isPresent() && !owns(found.get())) {
            permissions.authorize(Action.TRANSPORT, op);
        }
        return found;
    }

    private boolean sees(PreparedTransaction transaction) {
        return owns(transaction) || permissions.allows(Action.TRANSPORT, "transaction.list");
    }

    private boolean owns(PreparedTransaction transaction) {
        return caller.isOwner(transaction.sender.owner());
    }

    /** Checks that the caller could also read the operation's content where it is going. */
    private void authorizeReading(DeferredOperation operation) {
        switch (operation.kind()) {
            case SEND -> permissions.authorizeRead(Action.BROWSE, operation.target());
            case PUBLISH, SEND_VIA -> permissions.authorize(Action.SUBSCRIBE, operation.target());
            case INVALIDATE -> {
                permissions.authorizeGuard(Action.CACHE_READ, operation.target());
                permissions.authorize(Action.CACHE_READ, operation.target());
            }
            case CALL ->
                    DeferredCall.request((DeferredOperation.Call) operation)
                            .commands()
                            .forEach(this::authorizeReading);
        }
    }

    private void authorizeReading(Command command) {
        permissions.authorize(Action.CALL, command.function());
        command.compensation()
                .ifPresent(undoing -> permissions.authorize(Action.CALL, undoing.function()));
    }
}
