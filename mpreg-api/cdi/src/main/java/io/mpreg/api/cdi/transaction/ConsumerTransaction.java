package io.mpreg.api.cdi.transaction;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.outbox.DatabaseCall;
import io.mpreg.api.cdi.outbox.DatabaseCall.HandBack;
import io.mpreg.api.cdi.outbox.DatabaseCall.Work;
import io.mpreg.api.cdi.outbox.InboxClaim;
import io.mpreg.api.cdi.outbox.InboxKey;
import io.mpreg.api.cdi.outbox.JdbcOutbox;
import io.mpreg.api.cdi.outbox.OpenCommit;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.Receiver;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.RepeatIds;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transaction that MPREG begins around each call of one consumer method, or of another durable
 * receiver. The inbox row, the method's work and its sends are one commit.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConsumerTransaction {

    private static final System.Logger LOG = System.getLogger(ConsumerTransaction.class.getName());

    private final ApplicationTransactions transactions;
    private final Method member;
    private final DurableKind kind;
    private final String name;
    private final Optional<TransactionMode> chosen;
    private final boolean hidesItsEnd;
    private final boolean leavesThread;
    private final InboxShare.Calls calls = new InboxShare.Calls();
    private final AtomicBoolean limitIsKnown = new AtomicBoolean();
    private final AtomicBoolean plainIsKnown = new AtomicBoolean();

    /** Changes after the deployment only without {@link EditionOption#KEEP_TRANSACTION}. */
    private volatile Optional<String> apart;

    private volatile @Nullable Receiver receiver;

    public ConsumerTransaction(
            ApplicationTransactions transactions,
            DurableKind kind,
            Bean<?> bean,
            AnnotatedType<?> type,
            AnnotatedMethod<?> method) {
        this.transactions = transactions;
        this.member = method.getJavaMember();
        this.kind = kind;
        this.name = DefinitionErrors.name(method.getJavaMember());
        this.chosen =
                Optional.ofNullable(method.getAnnotation(MpregTransactions.class))
                        .map(MpregTransactions::value);
        this.hidesItsEnd = Demarcation.hidesItsEnd(type, method);
        this.leavesThread = Demarcation.leavesThread(type, method);
        this.apart =
                chosen.filter(TransactionMode.IGNORE::equals)
                        .map(TransactionMode::name)
                        .or(() -> Demarcation.whyApart(bean, type, method));
    }

    /* A function or subscriber has a transaction only by its edition or its own annotation. */
    boolean isJoining() {
        if ((kind == DurableKind.FUNCTION || kind == DurableKind.SUBSCRIBER)
                && chosen.isEmpty()
                && !has(EditionOption.DURABLE_TRANSACTIONS)) {
            return false;
        }
        return (chosen.isPresent() ? chosen : transactions.mode()).orElse(null)
                == TransactionMode.JOIN;
    }

    boolean has(EditionOption option) {
        return transactions.application().settings().edition().has(option);
    }

    /** Takes the receiver that shows the method's state. */
    public void shownAs(Receiver shown) {
        receiver = shown;
    }

    Optional<String> describeApart() {
        return apart.map(reason -> name + " (" + reason + ")");
    }

    /** Returns whether the method may not have begun when it returns. */
    public boolean leavesThread() {
        return leavesThread;
    }

    /** Returns whether only an interceptor can tell that the method's work is done. */
    public boolean needsObserver() {
        return leavesThread || (hidesItsEnd && isJoining());
    }

    /** Returns whether the method is to be called through {@link #run}. */
    public boolean applies() {
        return isJoining() && apart.isEmpty() && transactions.findJta() != null;
    }

    /** Says once that a plain publication has called the method without this transaction. */
    public void warnOfPlainPublication() {
        if (!plainIsKnown.get() && applies() && !plainIsKnown.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has got a plain publication, for which it runs at most once, without a transaction or retries. To have them, publish with a Sender or the guarantee AT_LEAST_ONCE",
                    name);
        }
    }

    /**
     * Waits until the consumers' share of the connection pool has room for a call with an inbox.
     */
    public InboxShare.Place awaitPlace(int concurrency, BooleanSupplier stopping) {
        return awaitPlace(calls, concurrency, stopping);
    }

    /** Lines a call up for {@link #awaitPlace}; empty if that would not wait. */
    public Optional<InboxShare.Turn> lineUp() {
        return lineUp(calls);
    }

    Optional<InboxShare.Turn> lineUp(InboxShare.Calls of) {
        return pool().flatMap(pool -> InboxShare.of(pool.identity()).lineUp(of, pool.size()));
    }

    InboxShare.Place awaitPlace(InboxShare.Calls of, int concurrency, BooleanSupplier stopping) {
        ConnectionPool pool = pool().orElse(null);
        if (pool == null) {
            return InboxShare.Place.NONE;
        }
        int limit = of.limit(pool.size());
        if (concurrency > limit && !limitIsKnown.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has a concurrency of {1}, but runs at most {2} calls at once: each holds a connection for the inbox, and consumers get half of the pool of {3}, and steps a quarter. Enlarge the pool, or use @MpregTransactions(IGNORE) if the method needs no database",
                    name,
                    concurrency,
                    limit,
                    pool.size());
        }
        return InboxShare.of(pool.identity())
                .await(of, pool.size(), () -> stopping.getAsBoolean() || obstacle().isPresent());
    }

    /** Returns the reason why its calls are refused now; empty while the database answers. */
    public Optional<String> obstacle() {
        return transactions
                .outbox()
                .flatMap(box -> box.watch().obstacle())
                .filter(any -> applies());
    }

    private Optional<ConnectionPool> pool() {
        if (!isJoining() || apart.isPresent()) {
            return Optional.empty();
        }
        Object source = transactions.outbox().flatMap(JdbcOutbox::dataSource).orElse(null);
        try {
            return source == null ? Optional.empty() : ConnectionPool.of(source);
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (!limitIsKnown.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} may take all connections of the pool for the inbox, because this server does not show the pool''s size; keep the concurrency of all consumers below half of it: {1}",
                        name,
                        e.toString());
            }
            return Optional.empty();
        }
    }

    /**
     * Calls the method in a new transaction, unless the inbox has the message.
     *
     * @param handBack gives the message to other consumers, if the database falls silent
     * @return the settlement of the method's own rejection, for which the transaction was rolled
     *     back; empty if the work has committed, now or earlier
     * @throws MethodNotCalledException if the transaction or the inbox fails first
     * @throws Exception if the method or the commit fails, or the transaction is marked for
     *     rollback
     */
    public Optional<CompletionStage<Boolean>> run(
            Delivery<Object> delivery,
            String group,
            Duration timeout,
            Consumer<String> handBack,
            DeliveryListener<Object> method)
            throws Exception {
        TransactedDelivery transacted = new TransactedDelivery(delivery);
        try {
            transact(
                    InboxKey.of(delivery, group),
                    work(delivery, handBack),
                    commit -> describe(commit, delivery, group),
                    timeout,
                    () -> {
                        method.onDelivery(transacted);
                        return transacted.finish().isEmpty();
                    });
        } catch (Exception e) {
            if (Jta.isNesting(e) && apart.isPresent()) {
                return Optional.of(delivery.nack(Refusal.release()));
            }
            if (transacted.finish().isEmpty()) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    name + " has failed after rejecting message " + delivery.messageId(),
                    LogText.of(e));
        }
        return transacted.reject();
    }

    /* A repetition of the message shares its last key, so the sends of both have the same origin. */
    private void describe(OpenCommit commit, Delivery<?> delivery, String group) {
        commit.does(
                name, AuditedWork.subject(delivery, group), InboxKey.of(delivery, group).getLast());
    }

    private Work work(Delivery<?> delivery, Consumer<String> handBack) {
        boolean returns = !(delivery instanceof DistantConsumer.Delivered one) || one.isKept();
        return new Work(
                name,
                "a message of queue '" + delivery.queue() + "'",
                delivery.messageId(),
                returns ? HandBack.ANY_TIME : HandBack.NEVER,
                handBack);
    }

    /**
     * Runs the call for a batch in a new transaction. It fails like the call for a delivery.
     *
     * @return false if it has rolled back, because the inbox has one of the messages or the method
     *     has rejected one
     */
    public boolean run(
            TransactedBatch batch,
            String group,
            Duration timeout,
            Consumer<String> handBack,
            Callable<?> body)
            throws Exception {
        List<InboxKey> keys =
                batch.deliveries().stream()
                        .flatMap(one -> InboxKey.of(one, group).stream())
                        .toList();
        return transact(
                        work(batch.deliveries().get(0), handBack),
                        commit -> batch.deliveries().forEach(one -> describe(commit, one, group)),
                        timeout,
                        claim -> claim.addAll(keys),
                        () -> {
                            body.call();
                            return batch.finish();
                        })
                && batch.finish();
    }

    /**
     * Runs the call for a message in a new transaction, unless the inbox has that message. It fails
     * like the call for a delivery.
     *
     * @param target the name of the function, or the persistent name
     * @return false if the work has committed earlier
     */
    public boolean run(
            String target,
            Ulid message,
            Headers headers,
            Duration timeout,
            Consumer<String> handBack,
            Callable<?> body)
            throws Exception {
        boolean function = kind == DurableKind.FUNCTION;
        // This is the same in all instances and versions, and no queue of a consumer has it.
        String receiver = (function ? "mpreg.function." : "mpreg.durable.") + target;
        String source = (function ? "function '" : "the persistent name '") + target + "'";
        List<InboxKey> keys =
                InboxKey.of(
                        receiver,
                        transactions.application().identity(),
                        RepeatIds.of(message, headers));
        return transact(
                keys,
                new Work(name, "a message of " + source, message, HandBack.ANY_TIME, handBack),
                commit ->
                        commit.does(
                                name,
                                AuditedWork.subject(kind, target, message, headers),
                                keys.getLast()),
                timeout,
                () -> {
                    body.call();
                    return true;
                });
    }

    /**
     * Adds a publication to the running transaction if there is an outbox. Without one, its refusal
     * would fail the commit and repeat the call.
     *
     * @param publication is asked after JPA's flush
     */
    public boolean publishByOutbox(Supplier<Optional<Publication>> publication) {
        boolean possible = transactions.outbox().isPresent();
        if (possible) {
            Objects.requireNonNull(transactions.findJta())
                    .afterFlush(
                            () -> {
                                publication.get().ifPresent(this::publish);
                                return true;
                            });
        }
        return possible;
    }

    private void publish(Publication publication) {
        transactions.defer(null, operations -> operations.publish(publication));
    }

    /** Returns the transactions of the method's calls as a step. */
    public StepTransaction ofSteps() {
        return new StepTransaction(this, transactions, member);
    }

    private boolean transact(
            List<InboxKey> keys,
            Work work,
            Consumer<OpenCommit> audited,
            Duration timeout,
            Callable<Boolean> body)
            throws Exception {
        return transact(work, audited, timeout, claim -> add(claim, keys), body);
    }

    private boolean transact(
            Work work,
            Consumer<OpenCommit> audited,
            Duration timeout,
            Predicate<InboxClaim> claims,
            Callable<Boolean> body)
            throws Exception {
        JdbcOutbox outbox = transactions.outbox().orElse(null);
        if (outbox == null) {
            return transact(kind, timeout, () -> true, body, () -> true);
        }
        return watched(
                work,
                call -> {
                    OpenCommit commit = outbox.audit().open();
                    audited.accept(commit);
                    InboxClaim claim = outbox.inbox().claim(call);
                    return transact(
                            claim,
                            timeout,
                            () ->
                                    claims.test(claim)
                                            && transactions.audit(commit)
                                            && call.enterMethod(),
                            body);
                });
    }

    private boolean transact(
            InboxClaim claim, Duration timeout, BooleanSupplier begins, Callable<Boolean> body)
            throws Exception {
        Jta jta = Objects.requireNonNull(transactions.findJta());
        JdbcOutbox outbox = transactions.outbox().orElseThrow();
        AtomicBoolean called = new AtomicBoolean();
        try {
            return transact(
                    kind,
                    timeout,
                    begins,
                    () -> {
                        called.set(true);
                        boolean commits = body.call();
                        if (commits) {
                            jta.afterFlush(claim::confirm);
                        }
                        return commits;
                    },
                    // PostgreSQL never goes on in a new transaction, so the state of its driver
                    // saves the query.
                    () ->
                            claim.needsConfirmation()
                                    || (outbox.abortsAtFailure() && jta.seesPostgresql())
                                    || claim.exists());
        } finally {
            if (called.get() && claim.mayHaveCommittedEarly() && obstacle().isEmpty()) {
                withdraw(jta, claim);
            }
        }
    }

    private void withdraw(Jta jta, InboxClaim claim) {
        try {
            jta.transact(
                    Jta.BRIEF,
                    () -> {
                        boolean early = claim.withdraw();
                        if (early) {
                            TransactionTrouble.logEarlyCommit(kind, member, claim.message());
                        }
                        return early;
                    });
        } catch (Exception e) {
            // The method's own failure is the one to report.
            LOG.log(System.Logger.Level.DEBUG, "the look for an early commit has failed", e);
        }
    }

    /** The transactions of one call. */
    @FunctionalInterface
    interface Watched<T> {
        T run(DatabaseCall call) throws Exception;
    }

    /** Runs transactions in the outbox's database, unless that is away. */
    <T> T watched(Work work, Watched<T> body) throws Exception {
        DatabaseCall call;
        try {
            call = transactions.outbox().orElseThrow().watch().open(work);
        } catch (MpregException away) {
            throw new MethodNotCalledException(away, member);
        }
        try (call) {
            T result = body.run(call);
            call.succeeded();
            return result;
        } catch (Exception e) {
            call.failed(e);
            throw e;
        }
    }

    /**
     * Returns whether it has called the work, which says whether to commit.
     *
     * @param role the kind of this call, as a function may be called as a step
     * @param begins says within the transaction whether the work is still to be done
     * @param intact has the last word before the commit
     */
    boolean transact(
            DurableKind role,
            Duration timeout,
            BooleanSupplier begins,
            Callable<Boolean> work,
            BooleanSupplier intact)
            throws Exception {
        AtomicBoolean called = new AtomicBoolean();
        try {
            Objects.requireNonNull(transactions.findJta())
                    .transact(
                            timeout,
                            () -> {
                                called.set(begins.getAsBoolean());
                                return called.get() && work.call();
                            },
                            intact,
                            (failure, state) -> {
                                if (called.get()) {
                                    TransactionTrouble.diagnose(
                                            failure, state, role, member, timeout);
                                }
                            });
            return called.get();
        } catch (Exception e) {
            if (called.get()) {
                if (!Jta.isNesting(e) || has(EditionOption.KEEP_TRANSACTION)) {
                    throw e;
                }
                leaveTransaction(e);
            }
            throw new MethodNotCalledException(e, member);
        }
    }

    private void leaveTransaction(Exception nesting) {
        apart = Optional.of("its own UserTransaction");
        LOG.log(
                System.Logger.Level.WARNING,
                LogText.message(RootCause.describe(nesting))
                        + ". Until the application stops, the method now runs without that transaction");
        Receiver shown = receiver;
        if (shown != null) {
            shown.lostTransaction(
                    "a bean that it calls has begun a UserTransaction, so a redelivery can repeat its work until the application restarts. Replace its begin and commit by @Transactional, and set "
                            + EditionOption.KEEP_TRANSACTION.key()
                            + "=true; or declare the method with @MpregTransactions(IGNORE)");
        }
    }

    private boolean add(InboxClaim claim, List<InboxKey> keys) {
        if (!keys.stream().allMatch(claim::add)) {
            TransactionTrouble.logSkip(kind, member, "message " + keys.getFirst().message());
            return false;
        }
        if (claim.followsEarlyCommit()) {
            TransactionTrouble.logEarlyCommit(kind, member, keys.getFirst().message());
        }
        return true;
    }
}
