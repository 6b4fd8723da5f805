package io.mpreg.api.cdi.transaction;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.outbox.DatabaseCall;
import io.mpreg.api.cdi.outbox.DatabaseCall.HandBack;
import io.mpreg.api.cdi.outbox.DatabaseCall.Work;
import io.mpreg.api.cdi.outbox.OpenCommit;
import io.mpreg.api.cdi.outbox.StepKey;
import io.mpreg.api.cdi.outbox.StepOutcome;
import io.mpreg.api.cdi.outbox.StepRows;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThrownFailures;
import io.mpreg.wire.text.LogText;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The transactions of one function's calls as a step or a compensation. With an outbox, the first
 * outcome of a step is its row, and every other try reports that row and changes nothing.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StepTransaction {

    private final ConsumerTransaction around;
    private final ApplicationTransactions transactions;
    private final Method member;
    private final InboxShare.Calls calls = new InboxShare.Calls(true);

    StepTransaction(
            ConsumerTransaction around, ApplicationTransactions transactions, Method member) {
        this.around = around;
        this.transactions = transactions;
        this.member = member;
    }

    /** Returns whether the method is to be called through {@link #run}. */
    public boolean applies() {
        return around.has(EditionOption.DURABLE_TRANSACTIONS) && around.applies();
    }

    public boolean keepsRows() {
        return applies() && transactions.outbox().isPresent();
    }

    /** Lines a call up for {@link #awaitPlace}; empty if that would not wait. */
    public Optional<InboxShare.Turn> lineUp() {
        return applies() ? around.lineUp(calls) : Optional.empty();
    }

    /** Waits until the steps' share of the connection pool has room. */
    public InboxShare.Place awaitPlace(int concurrency, BooleanSupplier givesUp) {
        return applies() ? around.awaitPlace(calls, concurrency, givesUp) : InboxShare.Place.NONE;
    }

    /**
     * Calls the method in a new transaction, unless its step has an outcome.
     *
     * @param handBack refuses the try, if the database falls silent before the method begins
     * @param body calls the method, and returns the encoding of its value, which follows JPA's
     *     flush
     * @throws MethodNotCalledException if the database fails first
     * @throws Exception if this try fails, and the step still has no outcome
     */
    public StepOutcome run(
            RpcContext context,
            StepKey key,
            StepTry terms,
            Duration timeout,
            Consumer<String> handBack,
            Callable<Supplier<Payload>> body)
            throws Exception {
        return transactions.outbox().isEmpty()
                ? commit(kind(terms), timeout, () -> Optional.of(outcome -> true), body)
                        .orElseThrow()
                : around.watched(
                        work(key, handBack), call -> run(call, context, key, terms, timeout, body));
    }

    private static DurableKind kind(StepTry terms) {
        return terms.purpose() == StepTry.Purpose.UNDO
                ? DurableKind.COMPENSATION
                : DurableKind.STEP;
    }

    /** Stores the refusal of a step without an outcome, if one of some compensations has a row. */
    public void refuseAfter(List<StepKey> undos, StepKey key, Consumer<String> handBack)
            throws Exception {
        if (undos.isEmpty() || !keepsRows()) {
            return;
        }
        around.watched(
                work(key, handBack),
                call -> {
                    for (StepKey undo : undos) {
                        if (inquire(call, undo, false).isPresent()) {
                            settle(call, key, StepOutcome.UNDONE);
                            return true;
                        }
                    }
                    return false;
                });
    }

    private Work work(StepKey key, Consumer<String> handBack) {
        return new Work(
                DefinitionErrors.name(member),
                "a step of workflow '" + key.workflow() + "'",
                key.id(),
                HandBack.BEFORE_METHOD,
                handBack);
    }

    private StepOutcome run(
            DatabaseCall call,
            RpcContext context,
            StepKey key,
            StepTry terms,
            Duration timeout,
            Callable<Supplier<Payload>> body)
            throws Exception {
        if (rows().looksWhileBeginning() && !call.expectsLock()) {
            // Nearly every try is the first of its step, and then needs only one transaction.
            RowStart first = () -> rows().beginFirst(call, key);
            Optional<StepOutcome> own = attempt(call, context, key, terms, timeout, first, body);
            if (own.isPresent()) {
                return own.get();
            }
        }
        Optional<StepOutcome> earlier = inquire(call, key, false);
        if (earlier.isPresent()) {
            TransactionTrouble.logSkip(
                    kind(terms), member, "workflow '" + LogText.of(key.workflow()) + "'");
            return earlier.get();
        }
        if (call.expectsLock()) {
            // A try takes its key last, so it would run the method only to wait then.
            around.transact(
                    kind(terms),
                    Jta.BRIEF,
                    () -> rows().insert(call, key, StepOutcome.VOID),
                    () -> false,
                    () -> true);
        }
        RowStart row = () -> Optional.of(rows().begin(call, key));
        return attempt(call, context, key, terms, timeout, row, body).orElseThrow();
    }

    /** The beginning of a try's row. */
    @FunctionalInterface
    private interface RowStart {
        /** Returns the action that ends the row; empty if the method is not to be called. */
        Optional<Predicate<StepOutcome>> begin();
    }

    /** Returns the step's outcome after a call of the method; empty if the row has not begun. */
    private Optional<StepOutcome> attempt(
            DatabaseCall call,
            RpcContext context,
            StepKey key,
            StepTry terms,
            Duration timeout,
            RowStart row,
            Callable<Supplier<Payload>> body)
            throws Exception {
        try {
            return commit(kind(terms), timeout, () -> begin(call, context, key, row), body);
        } catch (MethodNotCalledException e) {
            throw e;
        } catch (Exception e) {
            FunctionFailure failure = ThrownFailures.of(e);
            // A refusal that cannot be stored is none, because another try may have committed.
            return Optional.of(
                    terms.endsWith(failure)
                            ? settle(call, key, StepOutcome.of(failure))
                            : findAfter(e, key));
        }
    }

    private Optional<Predicate<StepOutcome>> begin(
            DatabaseCall call, RpcContext context, StepKey key, RowStart row) {
        OpenCommit commit = transactions.outbox().orElseThrow().audit().open();
        commit.does(DefinitionErrors.name(member), AuditedWork.subject(context), key);
        Optional<Predicate<StepOutcome>> store = row.begin();
        if (store.isPresent()) {
            transactions.audit(commit);
            call.enterMethod();
        }
        return store;
    }

    private Optional<StepOutcome> commit(
            DurableKind kind, Duration timeout, RowStart row, Callable<Supplier<Payload>> body)
            throws Exception {
        var attempt =
                new Object() {
                    Optional<Predicate<StepOutcome>> store = Optional.empty();
                    StepOutcome outcome = StepOutcome.VOID;
                };
        around.transact(
                kind,
                timeout,
                () -> {
                    attempt.store = row.begin();
                    return attempt.store.isPresent();
                },
                () -> {
                    Supplier<Payload> value = body.call();
                    jta().afterFlush(
                                    () -> {
                                        attempt.outcome = StepOutcome.of(value.get());
                                        return attempt.store.orElseThrow().test(attempt.outcome);
                                    });
                    return true;
                },
                () -> true);
        return attempt.store.map(any -> attempt.outcome);
    }

    /* The try may have lost against another, or its commit may have passed although it has failed. */
    private StepOutcome findAfter(Exception failure, StepKey key) throws Exception {
        Optional<StepOutcome> found = Optional.empty();
        try {
            found = find(key);
        } catch (Exception second) {
            failure.addSuppressed(second);
        }
        return found.orElseThrow(() -> failure);
    }

    /**
     * Returns the outcome in a step's row.
     *
     * @param voids whether a step without a row gets a void one, against which all its tries lose
     */
    public Optional<StepOutcome> inquire(StepKey key, boolean voids, Consumer<String> handBack)
            throws Exception {
        return around.watched(work(key, handBack), call -> inquire(call, key, voids));
    }

    private Optional<StepOutcome> inquire(DatabaseCall call, StepKey key, boolean voids)
            throws MethodNotCalledException {
        try {
            Optional<StepOutcome> found = find(key);
            return found.isEmpty() && voids
                    ? Optional.of(settle(call, key, StepOutcome.VOID))
                    : found;
        } catch (Exception e) {
            throw new MethodNotCalledException(e, member);
        }
    }

    /** Stores an outcome that has no effects, and returns it or the one that came first. */
    private StepOutcome settle(DatabaseCall call, StepKey key, StepOutcome outcome)
            throws Exception {
        jta().transact(Jta.BRIEF, () -> rows().insert(call, key, outcome));
        return find(key).orElseThrow();
    }

    /*
     * In the step's own transaction, this query could fix the snapshot that the method reads, and at
     * a high isolation level lock the key. Outside JTA, Liberty would keep the connection.
     */
    private Optional<StepOutcome> find(StepKey key) throws Exception {
        List<StepOutcome> found = new ArrayList<>(1);
        jta().transact(
                        Jta.BRIEF,
                        () -> {
                            rows().find(key).ifPresent(found::add);
                            return true;
                        });
        return found.stream().findFirst();
    }

    private Jta jta() {
        return Objects.requireNonNull(transactions.findJta());
    }

    private StepRows rows() {
        return transactions.outbox().orElseThrow().steps();
    }
}
