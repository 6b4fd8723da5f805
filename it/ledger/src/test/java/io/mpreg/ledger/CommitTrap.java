package io.mpreg.ledger;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/**
 * The means to catch work in its middle, although the kit settles before a fault. While it is set,
 * threads stop by chance just before or after their commit.
 */
final class CommitTrap {

    private final Thread driver = Thread.currentThread();
    private final Random random;
    private volatile CountDownLatch released = new CountDownLatch(0);

    CommitTrap(long seed) {
        random = new Random(seed);
    }

    void set() {
        released = new CountDownLatch(1);
    }

    void release() {
        released.countDown();
    }

    /** Returns one node's view of the pool. Once the node is dead, it commits nothing. */
    DataSource guard(DataSource pool, TransactionSynchronizationRegistry jta, AtomicBoolean dead) {
        return proxy(
                DataSource.class,
                (self, method, arguments) -> {
                    if (!method.getName().equals("getConnection")) {
                        return method.invoke(pool, arguments);
                    }
                    checkAlive(dead);
                    if (jta.getTransactionStatus() == Status.STATUS_ACTIVE
                            && jta.getResource(this) == null) {
                        jta.putResource(this, true);
                        jta.registerInterposedSynchronization(aroundCommit(dead));
                    }
                    return guard(pool.getConnection(), dead);
                });
    }

    /* Only the relay commits by itself, after it has delivered its rows. */
    private Connection guard(Connection connection, AtomicBoolean dead) {
        return proxy(
                Connection.class,
                (self, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        holdOneIn(8);
                        checkAlive(dead);
                    }
                    return method.invoke(connection, arguments);
                });
    }

    private Synchronization aroundCommit(AtomicBoolean dead) {
        return new Synchronization() {
            @Override
            public void beforeCompletion() {
                holdOneIn(5);
                checkAlive(dead);
            }

            @Override
            public void afterCompletion(int status) {
                holdOneIn(3);
            }
        };
    }

    private void holdOneIn(int commits) {
        CountDownLatch latch = released;
        if (latch.getCount() > 0
                && !Thread.currentThread().equals(driver)
                && random.nextInt(commits) == 0) {
            try {
                latch.await();
            } catch (InterruptedException killed) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void checkAlive(AtomicBoolean dead) {
        if (dead.get()) {
            throw new IllegalStateException("the node was killed");
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(
                        CommitTrap.class.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> {
                            try {
                                return handler.invoke(self, method, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }
}
