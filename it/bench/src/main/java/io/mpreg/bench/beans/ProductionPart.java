package io.mpreg.bench.beans;

import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.deploy.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Orders as in production: three replicas, TLS between the nodes, a transaction with a row at each
 * end, and a disk that takes 2 ms.
 */
final class ProductionPart {
    private static final int NODES = 3;
    private static final int DATABASE_PORT = 9780;

    private ProductionPart() {}

    static void measure(Path root, Options options, Lines lines) throws Exception {
        Path slowDisk = new Servers(root).fresh("slow-disk").resolve("slow-disk.so");
        try {
            Tool.run(
                    "cc",
                    new ProcessBuilder(
                            "cc",
                            "-shared",
                            "-fPIC",
                            "-o",
                            slowDisk.toString(),
                            root.resolve("it/bench/src/main/c/slow-disk.c").toString()),
                    slowDisk.resolveSibling("cc.out"));
        } catch (IOException e) {
            lines.skipped("production", "its slow disk needs Linux and a C compiler");
            return;
        }
        Map<String, String> keys = new HashMap<>(Sockets.TLS.settings());
        keys.put("mpreg.queue.replicas", Integer.toString(NODES));
        keys.put("mpreg.client.transactions", "JOIN");
        try (DatabaseServer rows =
                        DatabaseServer.start("h2", root, Servers.freePort(DATABASE_PORT));
                Connection connection = rows.database().connect();
                Statement sql = connection.createStatement();
                BeanServers servers =
                        new BeanServers(
                                root,
                                options,
                                List.of(Subject.MPREG),
                                new BeanServers.Site(
                                        NODES,
                                        keys,
                                        Optional.of(rows.database()),
                                        Map.of("LD_PRELOAD", slowDisk.toString())))) {
            sql.execute("CREATE TABLE booked (id BIGINT)");
            lines.progress("starting three servers");
            servers.start();
            BeanProbe probe = new BeanProbe(servers, Subject.MPREG);
            probe.start();
            Sockets.TLS.checkLink(servers.receiver(), "members");
            new BeanRounds(
                            servers,
                            List.of(probe),
                            Map.of(),
                            BeanRounds.Plan.of(options, List.of(Part.PRODUCTION.label())),
                            lines)
                    .run();
        }
    }
}
