package io.mpreg.faults.transactions;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Database;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The comparison of orders and invoices, read from the database without the application. */
final class InvoiceAudit implements AutoCloseable {

    private final Connection connection;

    InvoiceAudit(Database database) throws SQLException {
        connection = database.connect();
    }

    /** Counts the rows of a table, which may be followed by a WHERE clause. */
    private long rows(String from) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT COUNT(*) FROM " + from)) {
            result.next();
            return result.getLong(1);
        }
    }

    boolean hasOutbox() throws SQLException {
        return rows("information_schema.tables WHERE UPPER(table_name) = 'MPREG_OUTBOX'") > 0;
    }

    private long outboxRows() throws SQLException {
        return hasOutbox() ? rows("MPREG_OUTBOX") : 0;
    }

    private long ordersWithoutInvoice() throws SQLException {
        return rows("orders o WHERE NOT EXISTS (SELECT 1 FROM invoices i WHERE i.order_id = o.id)");
    }

    /** Waits until outbox and queue are idle, and counts each kind of fault. */
    Map<String, Long> faults(Customers customers, QueueClient queues) throws Exception {
        boolean idle =
                Polling.reaches(
                        () -> outboxRows() == 0 && ordersWithoutInvoice() == 0 && isEmpty(queues));
        Map<String, Long> faults = new LinkedHashMap<>();
        faults.put("orders_without_invoice", ordersWithoutInvoice());
        faults.put(
                "orders_invoiced_twice",
                rows("(SELECT order_id FROM invoices GROUP BY order_id HAVING COUNT(*) > 1) d"));
        faults.put(
                "invoices_without_order",
                rows(
                        "invoices i WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE o.id = i.order_id)"));
        faults.put("confirmed_orders_lost", missing(customers.confirmed()));
        faults.put("declined_orders_stored", rows("orders WHERE cents = " + Customers.ABOVE_LIMIT));
        faults.put("requests_failed", customers.failed());
        faults.put("dead_letters", (long) queues.deadLetters(Customers.QUEUE, 100).size());
        faults.put("never_idle", idle ? 0L : 1L);
        return faults;
    }

    /** Prints the counts of faults, and fails unless all are zero. */
    static void report(Map<String, Long> faults, Map<String, Object> settings, Lines lines) {
        faults.forEach((metric, count) -> lines.result(metric, Series.of(count), settings));
        if (faults.values().stream().anyMatch(count -> count != 0)) {
            throw new IllegalStateException("orders and invoices do not match: " + faults);
        }
    }

    private static boolean isEmpty(QueueClient queues) {
        return queues.info(Customers.QUEUE)
                .map(QueueInfo::stats)
                .filter(stats -> stats.depth() + stats.inFlight() == 0)
                .isPresent();
    }

    private long missing(Set<String> orderIds) throws SQLException {
        Set<String> missing = new HashSet<>(orderIds);
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT id FROM orders")) {
            while (result.next()) {
                missing.remove(result.getString(1));
            }
        }
        return missing.size();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
