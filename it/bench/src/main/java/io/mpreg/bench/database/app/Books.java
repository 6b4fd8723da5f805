package io.mpreg.bench.database.app;

import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.server.Database;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The rows of the shop. */
@ApplicationScoped
public class Books {
    @Resource TransactionSynchronizationRegistry registry;

    private DataSource source;

    @PostConstruct
    @SuppressWarnings("BanJNDI") // the name is a constant
    void lookUp() {
        try {
            source = InitialContext.doLookup(Database.JNDI_NAME);
        } catch (NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    public DataSource source() {
        return source;
    }

    /** Stores an order, and passes it on in the same transaction. */
    @Transactional
    public void place(ShopOrder order, Runnable send) {
        insert("orders", order);
        send.run();
    }

    /** Stores an invoice, and ends the task that has asked for it in the same transaction. */
    @Transactional
    public void bill(ShopOrder order, Runnable finish) {
        bill(order);
        finish.run();
    }

    /** Stores an invoice in the caller's transaction. The order counts when that has committed. */
    public void bill(ShopOrder order) {
        insert("invoices", order);
        registry.registerInterposedSynchronization(new Arrival(order));
    }

    public void insert(String table, ShopOrder order) {
        try (Connection connection = source.getConnection()) {
            insert(connection, table, order);
        } catch (SQLException e) {
            throw new IllegalStateException("order " + order.number() + " has no row", e);
        }
    }

    public static void insert(Connection connection, String table, ShopOrder order)
            throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO " + table + " (number, customer, total) VALUES (?, ?, ?)")) {
            insert.setLong(1, order.number());
            insert.setString(2, order.customer());
            insert.setBigDecimal(3, order.total());
            insert.executeUpdate();
        }
    }

    private record Arrival(ShopOrder order) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                ArrivedOrders.add(order);
            }
        }
    }
}
