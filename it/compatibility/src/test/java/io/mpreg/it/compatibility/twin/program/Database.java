package io.mpreg.it.compatibility.twin.program;

import com.arjuna.ats.jta.common.jtaPropertyManager;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.transaction.TransactionIntegration;
import io.agroal.narayana.NarayanaTransactionIntegration;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import javax.sql.DataSource;

/** The application's database, which all nodes share, and which can refuse new connections. */
final class Database implements AutoCloseable {
    static final String NAME = "jdbc/shop";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final Connection own;
    private AgroalDataSource pool;
    private volatile boolean away;

    Database() throws SQLException {
        own = DriverManager.getConnection(url);
        try (Statement statement = own.createStatement()) {
            statement.execute("CREATE TABLE WORK (NAME VARCHAR); CREATE TABLE SCRATCH (N INT)");
        }
    }

    static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    synchronized DataSource open(boolean joinsJta) {
        if (pool == null) {
            var settings = new AgroalDataSourceConfigurationSupplier();
            settings.connectionPoolConfiguration()
                    .maxSize(100)
                    .acquisitionTimeout(Duration.ofSeconds(30))
                    .transactionIntegration(
                            joinsJta ? kitTransactions() : TransactionIntegration.none())
                    .connectionFactoryConfiguration()
                    .jdbcUrl(url);
            try {
                pool = AgroalDataSource.from(settings);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
        DataSource target = pool;
        InvocationHandler outage =
                (_, method, arguments) -> {
                    if (away && method.getName().equals("getConnection")) {
                        throw new SQLTransientConnectionException("planned", "08001");
                    }
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        return (DataSource)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {DataSource.class}, outage);
    }

    /* The pool outlasts each node, so it cannot use the beans of one. */
    private static TransactionIntegration kitTransactions() {
        var jta = jtaPropertyManager.getJTAEnvironmentBean();
        return new NarayanaTransactionIntegration(
                jta.getTransactionManager(), jta.getTransactionSynchronizationRegistry());
    }

    void setAway(boolean away) {
        this.away = away;
    }

    /** Returns the number of committed rows for each piece of work. */
    Map<String, Integer> rows() throws SQLException {
        Map<String, Integer> rows = new TreeMap<>();
        try (Statement statement = own.createStatement();
                ResultSet result = statement.executeQuery("SELECT NAME FROM WORK")) {
            while (result.next()) {
                rows.merge(result.getString(1), 1, Integer::sum);
            }
        }
        return rows;
    }

    @Override
    public synchronized void close() throws SQLException {
        if (pool != null) {
            pool.close();
        }
        own.close();
    }
}
