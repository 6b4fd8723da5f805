package io.mpreg.ledger.app;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;

/** The place where entries are posted. */
@ApplicationScoped
public class Desk {

    @Inject DataSource database;
    @Inject MpregClient mpreg;
    @Inject SagaDesk sagas;
    @Inject PartnerService partners;

    /** Stores and sends an entry. One with a negative id is then declined, and rolled back. */
    @Transactional(rollbackOn = SQLException.class)
    @SuppressWarnings("try") // the request only needs closing
    public void post(Entry entry) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO entries (id, partner) VALUES (?, ?)")) {
            insert.setLong(1, entry.id());
            insert.setInt(2, entry.partner());
            insert.executeUpdate();
        }
        try (Tenancy.Request request = Tenancy.enter(Tenant.of(entry.id()))) {
            Routes.send(mpreg, entry, Headers.NONE);
        }
        if (entry.id() < 0) {
            throw new IllegalArgumentException(entry + " is declined");
        }
    }

    /** Starts a saga and posts entries. The partner learns when the transaction is about to end. */
    @Transactional(rollbackOn = Exception.class)
    public void startAndPost(Saga saga, List<Entry> entries, Instant now)
            throws IOException, SQLException {
        sagas.start(saga, now);
        for (Entry entry : entries) {
            post(entry);
        }
        partners.call(PartnerService.Request.CONFIRM, Kind.STEP, Entry.of(saga.id()));
    }

    /** Sends the numbers from 0 to below a limit, without ordering keys. */
    @Transactional
    public void sendNumbers(int limit) {
        for (int number = 0; number < limit; number++) {
            mpreg.queues()
                    .send(
                            Routes.NUMBERS,
                            QueueMessage.of(number).headers(Tenant.of(number).headers()));
        }
    }
}
