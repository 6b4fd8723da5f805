package io.mpreg.api.cdi.outbox;

import io.mpreg.wire.name.ArchiveName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The values of the column {@code APPLICATION} that stand for one application: its own, and those
 * that its other versions have written. Their rows stay as they are, because such a version may
 * still run, or return.
 *
 * <p><b>Bounds.</b> It holds 16 names. Further ones follow when the rows of some have gone.
 *
 * <p><b>Threads.</b> One {@link #refresh} at a time; any thread may read.
 */
final class ApplicationNames {
    private static final int MAX_NAMES = 16;

    private final String own;
    private volatile List<String> all;

    ApplicationNames(String own) {
        this.own = own;
        this.all = List.of(own);
    }

    List<String> all() {
        return all;
    }

    /** Adds the versions that have rows now, and returns all names. */
    List<String> refresh(Connection connection) throws SQLException {
        Set<String> found = new LinkedHashSet<>(List.of(own));
        try (PreparedStatement query =
                        connection.prepareStatement(
                                "SELECT DISTINCT APPLICATION FROM MPREG_OUTBOX");
                ResultSet result = query.executeQuery()) {
            while (result.next()) {
                String name = result.getString(1);
                if (ArchiveName.withoutVersion(name).equals(own)) {
                    found.add(name);
                }
            }
        }
        found.addAll(all);
        all = found.stream().limit(MAX_NAMES).toList();
        return all;
    }
}
