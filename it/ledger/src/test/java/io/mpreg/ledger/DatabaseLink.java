package io.mpreg.ledger;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/**
 * The way of one run of a node to the shared pool. While it is silent, the node's threads wait in
 * their calls, and their sessions keep their locks. Once it has ended, the node commits nothing.
 */
final class DatabaseLink {

    /** The calls that free a session, as the end of a process would. */
    private static final Set<String> CLEANUP = Set.of("rollback", "close");

    private final CommitTrap trap;
    private volatile CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);
    private volatile boolean ended;

    DatabaseLink(CommitTrap trap) {
        this.trap = trap;
    }

    /** Holds all threads but the test's, whose transaction can still commit. */
    void fallSilent() {
        open = new CompletableFuture<>();
    }

    void resume() {
        open.complete(true);
    }

    void end() {
        ended = true;
        resume();
    }

    /** Returns the node's view of the pool. */
    DataSource to(DataSource pool, TransactionSynchronizationRegistry jta) {
        return proxy(
                DataSource.class,
                (self, method, arguments) -> {
                    if (!method.getName().equals("getConnection")) {
                        return method.invoke(pool, arguments);
                    }
                    pass(method.getName());
                    if (jta.getTransactionStatus() == Status.STATUS_ACTIVE
                            && jta.getResource(this) == null) {
                        jta.putResource(this, true);
                        jta.registerInterposedSynchronization(aroundCommit());
                    }
                    return guard(pool.getConnection());
                });
    }

    private Connection guard(Connection connection) {
        return proxy(
                Connection.class,
                (self, method, arguments) -> {
                    // Only the relay commits by itself, and it deletes rows that it has delivered.
                    if (method.getName().equals("commit")
                            || (arguments != null
                                    && arguments[0] instanceof String sql
                                    && sql.startsWith("DELETE FROM MPREG_OUTBOX"))) {
                        trap.holdOneIn(12);
                    }
                    pass(method.getName());
                    Object result = method.invoke(connection, arguments);
                    return result instanceof Statement statement
                            ? guard(method.getReturnType(), statement)
                            : result;
                });
    }

    private Object guard(Class<?> type, Statement statement) {
        return proxy(
                type,
                (self, method, arguments) -> {
                    if (method.getName().startsWith("execute")) {
                        pass(method.getName());
                    }
                    return method.invoke(statement, arguments);
                });
    }

    private Synchronization aroundCommit() {
        return new Synchronization() {
            @Override
            public void beforeCompletion() {
                trap.holdOneIn(5);
                pass("commit");
            }

            @Override
            public void afterCompletion(int status) {
                trap.holdOneIn(3);
            }
        };
    }

    private void pass(String call) {
        if (!trap.isTestThread()) {
            // Like the read of a socket, this wait ignores an interrupt.
            open.join();
        }
        if (ended && !CLEANUP.contains(call)) {
            throw new IllegalStateException("the node was killed");
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(
                        DatabaseLink.class.getClassLoader(),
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
