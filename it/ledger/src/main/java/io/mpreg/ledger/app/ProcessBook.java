package io.mpreg.ledger.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The application's access to the table of {@link ProcessRow}s. */
@ApplicationScoped
public class ProcessBook {

    @Inject DataSource database;
    @Inject Tenancy tenancy;

    public void insert(ProcessRow.Event event, long process, int stage, int slot, int amount)
            throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO process_rows (kind, id, stage, slot, amount) VALUES (?, ?, ?, ?, ?)")) {
            insert.setString(1, event.name());
            insert.setLong(2, process);
            insert.setInt(3, stage);
            insert.setInt(4, slot);
            insert.setInt(5, amount);
            insert.executeUpdate();
            // The desk notes a refused signal outside any transaction.
            if (event != ProcessRow.Event.SIGNAL_REFUSED) {
                // A negative id tells it from the step of a saga.
                tenancy.mark(connection, Kind.STEP, Entry.of(-process), tenantOf(process));
            }
        }
    }

    static Tenant tenantOf(long process) {
        return Tenant.of(process / ProcessStage.FAMILY);
    }

    /** Makes a choice from the rows of all processes, so another try may well make another. */
    public int decide(int choices) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query =
                        connection.prepareStatement("SELECT COUNT(*) FROM process_rows");
                ResultSet count = query.executeQuery()) {
            count.next();
            return count.getInt(1) % choices;
        }
    }
}
