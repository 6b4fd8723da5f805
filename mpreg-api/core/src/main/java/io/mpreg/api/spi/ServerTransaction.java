package io.mpreg.api.spi;

import java.lang.reflect.Method;

/**
 * The transaction manager of Open Liberty or WildFly. JNDI does not lead to it on a thread that has
 * no application's context, such as that of a JMS listener.
 */
record ServerTransaction(Object manager, Method status, Method rollback)
        implements ThreadTransaction {

    static final ThreadTransaction FOUND = find();

    // The values of jakarta.transaction.Status.
    private static final int COMMITTED = 3;
    private static final int NO_TRANSACTION = 6;

    private static ThreadTransaction find() {
        if (!ServerRuntime.isPresent()) {
            return new Absent();
        }
        try {
            Method factory =
                    ServerRuntime.isLiberty()
                            ? Class.forName("com.ibm.tx.jta.TransactionManagerFactory")
                                    .getMethod("getTransactionManager")
                            : ofWildFly().getMethod("getInstance");
            Class<?> type = factory.getReturnType();
            return new ServerTransaction(
                    factory.invoke(null), type.getMethod("getStatus"), type.getMethod("rollback"));
        } catch (ReflectiveOperationException | LinkageError e) {
            System.getLogger(ServerTransaction.class.getName())
                    .log(System.Logger.Level.DEBUG, "the server has no transactions", e);
            return new Absent();
        }
    }

    private static Class<?> ofWildFly() throws ReflectiveOperationException {
        String name = "org.wildfly.transaction.client";
        Class<?> modules = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module");
        Method boot = modules.getMethod("getBootModuleLoader");
        Object module =
                boot.getReturnType()
                        .getMethod("loadModule", String.class)
                        .invoke(boot.invoke(null), name);
        return ((ClassLoader) modules.getMethod("getClassLoader").invoke(module))
                .loadClass(name + ".ContextTransactionManager");
    }

    @Override
    public boolean inTransaction() {
        try {
            int now = (Integer) status.invoke(manager);
            return now != NO_TRANSACTION && now != COMMITTED;
        } catch (ReflectiveOperationException serviceHasStopped) {
            return false;
        }
    }

    @Override
    public void rollBack() throws ReflectiveOperationException {
        rollback.invoke(manager);
    }

    private record Absent() implements ThreadTransaction {
        @Override
        public boolean inTransaction() {
            return false;
        }

        @Override
        public void rollBack() {}
    }
}
