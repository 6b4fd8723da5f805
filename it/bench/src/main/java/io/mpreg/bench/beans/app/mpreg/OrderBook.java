package io.mpreg.bench.beans.app.mpreg;

import io.mpreg.api.MpregClient;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The transactions of the part {@code production}. */
@ApplicationScoped
public class OrderBook {
    static final String QUEUE = "invoices";

    /** The system property with the JNDI name of the data source, which the other parts lack. */
    public static final String DATA_SOURCE = "bench.data-source";

    @Inject MpregClient mpreg;

    @Transactional
    public void place(ShopOrder order) {
        insert(order);
        mpreg.queues().send(QUEUE, order);
    }

    @SuppressWarnings("BanJNDI") // the benchmark sets the name
    static void insert(ShopOrder order) {
        try (Connection connection =
                        InitialContext.<DataSource>doLookup(System.getProperty(DATA_SOURCE))
                                .getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO booked VALUES (?)")) {
            insert.setLong(1, order.number());
            insert.executeUpdate();
        } catch (NamingException | SQLException e) {
            throw new IllegalStateException("order " + order.number() + " has no row", e);
        }
    }
}
