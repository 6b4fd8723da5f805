package io.mpreg.test;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.arjuna.objectstore.VolatileStore;
import com.arjuna.ats.internal.arjuna.utils.UuidProcessId;
import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import org.jboss.weld.transaction.spi.TransactionServices;

/** Narayana as the transaction manager of tests, without files or sockets, and its link to Weld. */
final class TestTransactions implements TransactionServices {

    static {
        // By default it takes its process id from a port, and listens on another.
        arjPropertyManager
                .getCoreEnvironmentBean()
                .setProcessImplementationClassName(UuidProcessId.class.getName());
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        // Time is virtual, and a breakpoint must not end a transaction.
        arjPropertyManager.getCoordinatorEnvironmentBean().setDefaultTimeout(0);
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
                .setObjectStoreType(VolatileStore.class.getName());
    }

    /** Returns a service by the last part of its JNDI name. */
    static Object service(String name) {
        return name.equals("UserTransaction") ? jta().getUserTransaction() : registry();
    }

    static TransactionManager manager() {
        return jta().getTransactionManager();
    }

    static TransactionSynchronizationRegistry registry() {
        return jta().getTransactionSynchronizationRegistry();
    }

    private static JTAEnvironmentBean jta() {
        return jtaPropertyManager.getJTAEnvironmentBean();
    }

    /**
     * Rolls back a transaction that a failed test has left on its thread, which the next test would
     * join.
     */
    static void endLeftOver() {
        try {
            if (jta().getUserTransaction().getStatus() != Status.STATUS_NO_TRANSACTION) {
                jta().getUserTransaction().rollback();
            }
        } catch (SystemException e) {
            throw new IllegalStateException("the test's transaction cannot be rolled back", e);
        }
    }

    @Override
    public void registerSynchronization(Synchronization observer) {
        try {
            jta().getTransactionManager().getTransaction().registerSynchronization(observer);
        } catch (RollbackException | SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean isTransactionActive() {
        int status = jta().getTransactionSynchronizationRegistry().getTransactionStatus();
        return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
    }

    @Override
    public UserTransaction getUserTransaction() {
        return jta().getUserTransaction();
    }

    @Override
    public void cleanup() {}
}
