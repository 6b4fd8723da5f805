package io.mpreg.api.cdi.lock;

import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The warning of a lock that is younger than its transaction's snapshot. InnoDB at REPEATABLE READ
 * then gives the method an old row, and lets it overwrite the update of the last holder. Only a
 * call shows that, because the transaction is the caller's.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OldSnapshots {

    private static final System.Logger LOG = System.getLogger(OldSnapshots.class.getName());

    /** The transaction that MPREG begins for such a method has read nothing. */
    private static final List<Class<? extends Annotation>> RECEIVERS =
            List.of(
                    MpregConsumer.class,
                    MpregSubscribe.class,
                    MpregFunction.class,
                    MpregSchedule.class);

    private final ApplicationTransactions transactions;
    private final Set<Method> judged = ConcurrentHashMap.newKeySet();

    OldSnapshots(ApplicationTransactions transactions) {
        this.transactions = transactions;
    }

    /** Warns once for a method, when this thread is about to take its lock. */
    void check(Method locked) {
        if (transactions.mayOverwriteFromSnapshot()
                && judged.add(locked)
                && RECEIVERS.stream().noneMatch(locked::isAnnotationPresent)
                && !LockingReads.byJpaOrSql(locked)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "@MpregLocked on {0} takes its lock within a transaction at REPEATABLE READ. If that has read anything before, the method sees old rows, and an update is lost. Read them with LockModeType.PESSIMISTIC_WRITE or FOR UPDATE, or use READ COMMITTED (docs/how-to/locks.md)",
                    DefinitionErrors.name(locked));
        }
    }
}
