package io.mpreg.bench.database;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.beans.BeanProbe;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * An order's row with a message, and then its invoice's row, beside a table in the same database.
 * Also sagas whose steps write rows. All subjects run in the same application, and take turns.
 */
public final class DatabaseWorkload implements Workload {
    private static final int DATABASE_PORT = 9780;

    private final Path root;

    public DatabaseWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<ShopWay> ways = ways(options, lines);
        List<String> sizes =
                options.quick() && !options.settings().containsKey("nodes")
                        ? List.of("1")
                        : options.choices("nodes", "1", "2", "3");
        try (SlowDisk disk = new SlowDisk(root, new Servers(root).fresh("cc").resolve("cc.out"))) {
            for (String nodes : sizes) {
                measure(Integer.parseInt(nodes), ways, disk, options, lines);
            }
        }
    }

    private List<ShopWay> ways(Options options, Lines lines)
            throws IOException, InterruptedException {
        List<String> parts = options.choices("parts", "orders", "sagas", "stages");
        List<ShopWay> ways = new ArrayList<>();
        for (ShopWay way : ShopWay.values()) {
            if (!parts.contains(way.group()) || (way.isPeer() && !options.measures(way.subject))) {
                continue;
            }
            if (way.library().isEmpty()
                    || new PeerLibrary(root, way.library()).files().isPresent()) {
                ways.add(way);
            } else {
                lines.skipped(way.subject, "Maven cannot fetch it");
            }
        }
        return ways;
    }

    private void measure(int nodes, List<ShopWay> ways, SlowDisk disk, Options options, Lines lines)
            throws Exception {
        lines.progress("starting PostgreSQL and " + nodes + " server(s)");
        try (DatabaseServer database =
                        DatabaseServer.postgresql(
                                root, Servers.freePort(DATABASE_PORT), disk.environment());
                ShopTables tables = new ShopTables(database.database());
                ShopServers servers = new ShopServers(root, options, nodes, disk.environment())) {
            servers.start(database.database(), ways);
            Map<ShopWay, BeanProbe> probes = new EnumMap<>(ShopWay.class);
            Map<ShopWay, PeerFacts> peers = new EnumMap<>(ShopWay.class);
            for (ShopWay way : ways) {
                BeanProbe probe = servers.probe(way);
                probe.start();
                probes.put(way, probe);
                if (way.isPeer()) {
                    peers.put(way, facts(way, tables.version()));
                }
            }
            servers.checkLinks();
            String on = servers.sender().product().label();
            new ShopRounds(probes, peers, tables, options, on, nodes, lines).run();
        }
    }

    private PeerFacts facts(ShopWay peer, String postgresql) throws IOException {
        return peer == ShopWay.FLOOR
                ? new PeerFacts(
                        "on PostgreSQL " + postgresql, "the hand-over only in memory", false)
                : new PeerFacts(
                        new PeerLibrary(root, peer.library()).version(),
                        "one copy, in PostgreSQL " + postgresql,
                        false);
    }
}
