package io.mpreg.api.cdi.transaction;

import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.outbox.JdbcOutbox;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.wire.text.LogText;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The transaction that MPREG begins around each call of one consumer method. The inbox row, the
 * method's work and its sends are one commit.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConsumerTransaction {

    private static final System.Logger LOG = System.getLogger(ConsumerTransaction.class.getName());

    private final ApplicationTransactions transactions;
    private final String name;
    private final Optional<TransactionMode> chosen;
    private final boolean hidesItsEnd;
    private final boolean leavesThread;
    private final InboxShare.Calls calls = new InboxShare.Calls();
    private final AtomicBoolean limitIsKnown = new AtomicBoolean();
    private volatile Optional<String> apart;

    public ConsumerTransaction(
            ApplicationTransactions transactions,
            Bean<?> bean,
            AnnotatedType<?> type,
            AnnotatedMethod<?> method) {
        this.transactions = transactions;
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

    boolean isJoining() {
        return (chosen.isPresent() ? chosen : transactions.mode()).orElse(null)
                == TransactionMode.JOIN;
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

    /**
     * Waits until the consumers' share of the connection pool has room for a call with an inbox.
     */
    public InboxShare.Place awaitPlace(int concurrency, BooleanSupplier stopping) {
        ConnectionPool pool = isJoining() && apart.isEmpty() ? pool().orElse(null) : null;
        if (pool == null) {
            return InboxShare.Place.NONE;
        }
        int limit = InboxShare.limit(pool.size());
        if (concurrency > limit && !limitIsKnown.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has a concurrency of {1}, but runs at most {2} calls at once: each holds a connection for the inbox, and consumers get half of the pool of {3}. Enlarge the pool, or use @MpregTransactions(IGNORE) if the method needs no database",
                    name,
                    concurrency,
                    limit,
                    pool.size());
        }
        return InboxShare.of(pool.identity()).await(calls, pool.size(), stopping);
    }

    private Optional<ConnectionPool> pool() {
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
     * @return the method's own rejection, for which the transaction was rolled back; empty if the
     *     work has committed, now or earlier
     * @throws MethodNotCalledException if the transaction or the inbox fails first
     * @throws Exception if the method or the commit fails, or the transaction is marked for
     *     rollback
     */
    public Optional<Refusal> run(
            Delivery<Object> delivery,
            String group,
            Duration timeout,
            DeliveryListener<Object> method)
            throws Exception {
        TransactedDelivery transacted = new TransactedDelivery(delivery);
        AtomicBoolean called = new AtomicBoolean();
        try {
            Jta jta = Objects.requireNonNull(transactions.findJta());
            jta.transact(
                    timeout,
                    () -> {
                        if (!claim(delivery, group)) {
                            return false;
                        }
                        called.set(true);
                        method.onDelivery(transacted);
                        return transacted.finish().isEmpty();
                    },
                    () -> hasClaim(delivery, group));
        } catch (Exception e) {
            if (!called.get()) {
                throw new MethodNotCalledException(e);
            }
            if (Jta.isNesting(e)) {
                apart = Optional.of("its own UserTransaction");
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} begins its own UserTransaction and runs apart from now on; declare that with @MpregTransactions(IGNORE)",
                        name);
                return Optional.of(Refusal.release());
            }
            if (transacted.finish().isEmpty()) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    name + " has failed after rejecting message " + delivery.messageId(),
                    LogText.of(e));
        }
        return transacted.finish();
    }

    private boolean claim(Delivery<?> delivery, String group) {
        Optional<JdbcOutbox> outbox = transactions.outbox();
        if (outbox.isEmpty() || outbox.get().claim(delivery, group)) {
            return true;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "{0} skips message {1}, which is in the inbox",
                name,
                delivery.messageId());
        return false;
    }

    private boolean hasClaim(Delivery<?> delivery, String group) {
        return transactions.outbox().map(outbox -> outbox.hasClaim(delivery, group)).orElse(true);
    }
}
