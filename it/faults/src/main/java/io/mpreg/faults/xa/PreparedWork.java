package io.mpreg.faults.xa;

import io.mpreg.faults.rig.RigNode;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * The transactions that each resource has a branch of, by their global ids in hexadecimal.
 *
 * @param mpreg those of the cluster, as its operator sees them
 * @param complete whether every node has answered
 */
record PreparedWork(List<String> mpreg, List<String> database, boolean complete) {

    private static final int PATIENCE_MS = 30_000;

    static PreparedWork read(RigNode node, Connection database) throws IOException, SQLException {
        URLConnection request =
                URI.create(node.spec().http() + "/mpreg/api/v1/branches?limit=1000")
                        .toURL()
                        .openConnection();
        request.setReadTimeout(PATIENCE_MS);
        Fields branches;
        try (InputStream in = request.getInputStream()) {
            branches = Fields.of(Json.parse(in.readAllBytes()));
        }
        return new PreparedWork(
                branches.objects("items").stream()
                        .map(branch -> branch.text("xid").split(":")[1])
                        .toList(),
                // The driver writes an Xid as format_global_qualifier, in Base64.
                OutputAudit.column(database, "SELECT gid FROM pg_prepared_xacts").stream()
                        .map(gid -> Base64.getDecoder().decode(gid.split("_")[1]))
                        .map(HexFormat.of()::formatHex)
                        .toList(),
                branches.items("unanswered").isEmpty());
    }

    /** Returns how many of the two resources have a branch of a transaction. */
    int resources(String globalId) {
        return (mpreg.contains(globalId) ? 1 : 0) + (database.contains(globalId) ? 1 : 0);
    }

    boolean isEmpty() {
        return complete && mpreg.isEmpty() && database.isEmpty();
    }
}
