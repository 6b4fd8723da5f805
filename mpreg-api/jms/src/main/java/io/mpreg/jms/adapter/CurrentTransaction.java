package io.mpreg.jms.adapter;

import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.work.Enlistment;
import jakarta.jms.JMSException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;

/**
 * The JTA transaction of the calling thread, and the branch that each login has in it. All sessions
 * of a login share that branch, also with the delivery to a bean: that keeps the order of their
 * sends, and lets a bean that only receives and sends commit in one phase.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CurrentTransaction {

    private final TransactionSynchronizationRegistry registry;

    CurrentTransaction(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns whether the thread's work belongs to a transaction. After a commit it does not: an
     * observer of the success sends at once. After a rollback, which may be a timeout, it does, and
     * is refused.
     */
    boolean exists() {
        int status = registry.getTransactionStatus();
        return status != Status.STATUS_NO_TRANSACTION && status != Status.STATUS_COMMITTED;
    }

    /** Refuses a transaction that takes no more work. */
    void checkOpen() throws JMSException {
        int status = registry.getTransactionStatus();
        if (status != Status.STATUS_ACTIVE && status != Status.STATUS_MARKED_ROLLBACK) {
            throw JmsErrors.illegalState(
                    "the transaction has ended, perhaps by its timeout; begin another");
        }
    }

    /**
     * Returns whether the transaction can only roll back, so that a server enlists nothing more.
     */
    boolean isDoomed() {
        return registry.getTransactionStatus() != Status.STATUS_ACTIVE;
    }

    Optional<Enlistment> branch(Login login) {
        return Optional.ofNullable((Enlistment) registry.getResource(new Key(this, login)));
    }

    void remember(Login login, Enlistment branch) {
        registry.putResource(new Key(this, login), branch);
    }

    /* A delivery is known only to its client, and another adapter has other clients. */
    private record Key(CurrentTransaction adapter, Login login) {}
}
