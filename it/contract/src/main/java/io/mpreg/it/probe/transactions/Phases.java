package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.TimeUnit;

/** Calls the {@link Operations} in one phase of a transaction. */
@ApplicationScoped
public class Phases {

    /** The moments at which an application's code can run. */
    public enum Phase {
        NO_TRANSACTION,
        ACTIVE,
        SUSPENDED,
        MARKED_FOR_ROLLBACK,
        TIMED_OUT,
        ENTITY_LISTENER,
        BEFORE_COMPLETION_OBSERVER,
        BEFORE_COMPLETION,
        AFTER_COMPLETION_OBSERVER,
        AFTER_COMPLETION
    }

    /** The work of the observers. */
    record Due(Runnable before, Runnable after) {}

    /** A bean that suspends its caller's transaction. */
    @ApplicationScoped
    public static class Apart {
        @Transactional(Transactional.TxType.NOT_SUPPORTED)
        public void run(Runnable work) {
            work.run();
        }
    }

    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;
    @Inject Operations operations;
    @Inject Apart apart;
    @Inject Event<Due> observers;

    /**
     * Runs a transaction.
     *
     * @param hasSent whether it has sent a message before the phase
     */
    public void run(
            String id,
            Phase phase,
            boolean commits,
            boolean hasSent,
            UserTransaction transaction,
            TransactionSynchronizationRegistry registry)
            throws Exception {
        operations.setUp(id);
        Runnable act = () -> operations.act(id);
        if (phase == Phase.NO_TRANSACTION) {
            act.run();
            return;
        }
        Runnable decide = commits ? () -> {} : registry::setRollbackOnly;
        Runnable actAndDecide =
                () -> {
                    act.run();
                    decide.run();
                };
        transaction.setTransactionTimeout(phase == Phase.TIMED_OUT ? 1 : 0);
        transaction.begin();
        transaction.setTransactionTimeout(0);
        if (hasSent) {
            mpreg.queues().send(id, id);
        }
        switch (phase) {
            case NO_TRANSACTION, ACTIVE -> actAndDecide.run();
            case SUSPENDED -> {
                apart.run(act);
                decide.run();
            }
            case MARKED_FOR_ROLLBACK -> {
                registry.setRollbackOnly();
                act.run();
            }
            case TIMED_OUT -> {
                while (registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    TimeUnit.MILLISECONDS.sleep(20);
                }
                act.run();
            }
            case ENTITY_LISTENER -> database.persist(new Row(id, actAndDecide));
            case BEFORE_COMPLETION_OBSERVER -> observers.fire(new Due(actAndDecide, () -> {}));
            case BEFORE_COMPLETION ->
                    registry.registerInterposedSynchronization(
                            new Callbacks(actAndDecide, () -> {}));
            case AFTER_COMPLETION_OBSERVER -> {
                observers.fire(new Due(() -> {}, act));
                decide.run();
            }
            case AFTER_COMPLETION -> {
                registry.registerInterposedSynchronization(new Callbacks(() -> {}, act));
                decide.run();
            }
        }
        try {
            transaction.commit();
        } catch (RollbackException e) {
            if (commits) {
                throw e;
            }
        }
    }

    void beforeCompletion(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Due due) {
        due.before.run();
    }

    void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) Due due) {
        due.after.run();
    }

    void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Due due) {
        due.after.run();
    }

    private record Callbacks(Runnable before, Runnable after) implements Synchronization {
        @Override
        public void beforeCompletion() {
            before.run();
        }

        @Override
        public void afterCompletion(int status) {
            after.run();
        }
    }
}
