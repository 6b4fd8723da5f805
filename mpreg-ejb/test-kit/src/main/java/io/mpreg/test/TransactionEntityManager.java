package io.mpreg.test;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entity manager that a server injects: each transaction has its own persistence context, and
 * outside one each call has.
 */
record TransactionEntityManager(EntityManagerFactory factory) implements InvocationHandler {
    private static final Set<String> WRITES =
            Set.of("persist", "merge", "remove", "refresh", "flush", "lock");

    static EntityManager of(EntityManagerFactory factory) {
        return (EntityManager)
                Proxy.newProxyInstance(
                        EntityManager.class.getClassLoader(),
                        new Class<?>[] {EntityManager.class},
                        new TransactionEntityManager(factory));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
            throws Throwable {
        String name = method.getName();
        if (method.getDeclaringClass() == Object.class) {
            return name.equals("equals")
                    ? arguments != null && proxy == arguments[0]
                    : method.invoke(this, arguments);
        }
        if (name.equals("close")) {
            throw new IllegalStateException("an injected EntityManager must not be closed");
        }
        TransactionSynchronizationRegistry jta = TestTransactions.registry();
        boolean inTransaction = jta.getTransactionKey() != null;
        if (!inTransaction && WRITES.contains(name)) {
            throw new TransactionRequiredException(name + " needs a transaction");
        }
        EntityManager target = inTransaction ? ofTransaction(jta) : factory.createEntityManager();
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            // A query needs its manager later. Outside a transaction that holds no connection.
            if (!inTransaction && name.matches("find|contains")) {
                target.close();
            }
        }
    }

    private EntityManager ofTransaction(TransactionSynchronizationRegistry jta) {
        if (jta.getResource(factory) instanceof EntityManager joined) {
            return joined;
        }
        EntityManager manager = factory.createEntityManager();
        jta.registerInterposedSynchronization(
                new Synchronization() {
                    @Override
                    public void beforeCompletion() {}

                    @Override
                    public void afterCompletion(int status) {
                        manager.close();
                    }
                });
        jta.putResource(factory, manager);
        return manager;
    }
}
