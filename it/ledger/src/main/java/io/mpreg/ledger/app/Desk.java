package io.mpreg.ledger.app;

import io.mpreg.api.MpregClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The place where entries are posted. */
@ApplicationScoped
public class Desk {

    @Inject DataSource database;
    @Inject MpregClient mpreg;

    /** Stores and sends an entry. One with a negative id is then declined, and rolled back. */
    @Transactional(rollbackOn = SQLException.class)
    public void post(Entry entry) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO entries (id, partner) VALUES (?, ?)")) {
            insert.setLong(1, entry.id());
            insert.setInt(2, entry.partner());
            insert.executeUpdate();
        }
        Routes.send(mpreg, entry);
        if (entry.id() < 0) {
            throw new IllegalArgumentException(entry + " is declined");
        }
    }
}
