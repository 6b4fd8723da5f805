package io.mpreg.ledger.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.ledger.app.PartnerService.Request;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;

/** The work of the durable methods. It relies on the transaction that MPREG begins. */
@ApplicationScoped
public class Bookkeeper {

    @Inject DataSource database;
    @Inject MpregClient mpreg;
    @Inject PartnerService partners;
    @Inject Tenancy tenancy;

    /** Sends the receipt of an entry onward, and books the entry. */
    public void bookAndSend(Kind kind, Entry entry) throws IOException, SQLException {
        mpreg.queues()
                .send(
                        Routes.RECEIPTS,
                        QueueMessage.of(new Receipt(kind, entry))
                                .orderingKey(kind + "/" + entry.key()));
        book(kind, entry);
    }

    public void book(Kind kind, Entry entry) throws IOException, SQLException {
        call(Request.CHECK, kind, entry);
        insert(kind.table(), kind, entry);
        call(Request.NOTIFY, kind, entry);
    }

    public void file(Receipt receipt) throws SQLException {
        insert("receipts", receipt.kind(), receipt.entry());
    }

    public void call(Request request, Kind kind, Entry entry) throws IOException {
        switch (partners.call(request, kind, entry)) {
            case OK -> {}
            case INVALID -> throw new IllegalStateException(entry.key() + " answers nonsense");
            case UNREACHABLE -> throw new IOException(entry.key() + " does not answer");
            case BREAKER_OPEN -> throw new CircuitBreakerOpenException(entry.key());
        }
    }

    private void insert(String table, Kind kind, Entry entry) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO " + table + " (kind, id, partner) VALUES (?, ?, ?)")) {
            insert.setString(1, kind.name());
            insert.setLong(2, entry.id());
            insert.setInt(3, entry.partner());
            insert.executeUpdate();
            tenancy.mark(connection, kind, entry, Tenant.of(kind, entry));
        }
    }
}
