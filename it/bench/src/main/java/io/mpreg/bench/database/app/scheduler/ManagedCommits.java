package io.mpreg.bench.database.app.scheduler;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A data source that leaves the commit to JTA. db-scheduler commits a connection that is not in
 * auto-commit mode, and on WildFly those of a transaction are not.
 */
final class ManagedCommits {
    private ManagedCommits() {}

    static DataSource of(DataSource source) {
        return proxy(
                DataSource.class,
                (self, method, arguments) -> {
                    Object result = call(source, method, arguments);
                    return result instanceof Connection connection && !connection.getAutoCommit()
                            ? enlisted(connection)
                            : result;
                });
    }

    private static Connection enlisted(Connection connection) {
        return proxy(
                Connection.class,
                (self, method, arguments) ->
                        method.getName().equals("getAutoCommit")
                                ? true
                                : call(connection, method, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(
                        ManagedCommits.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object call(Object target, Method method, Object[] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
