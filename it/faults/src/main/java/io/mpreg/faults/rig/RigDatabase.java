package io.mpreg.faults.rig;

import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.Servers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The database that each node of a rig reaches through a proxy of its own, and its faults. */
final class RigDatabase implements Closeable {
    private static final int PORT_OFFSET = 100;
    private static final Duration SLOW_ONE_WAY = Duration.ofMillis(100);
    private static final int AWAY_SECONDS = 8;

    /** The time for a few polls. */
    private static final int POLLS_SECONDS = 3;

    private static final String EMPTY = "DELETE FROM MPREG_VOTE";

    private final ProxyNetwork network = new ProxyNetwork();
    private final Optional<DatabaseServer> own;
    private final Database direct;
    private final Map<String, ProxyNetwork.Proxy> proxies = new HashMap<>();
    private List<DatabaseFault> faults = List.of(DatabaseFault.NONE);
    private Consumer<String> progress = line -> {};
    private int takeovers;
    private int delays;

    /** Takes the database of the applications, or starts PostgreSQL if they have none. */
    RigDatabase(Path root, RigPlan plan, Optional<Database> ofApplications) throws IOException {
        own = ofApplications.isPresent() ? Optional.empty() : Optional.of(start(root, plan));
        direct = ofApplications.orElseGet(() -> own.orElseThrow().database());
        network.delay(Duration.ZERO);
    }

    private static DatabaseServer start(Path root, RigPlan plan) throws IOException {
        try {
            return DatabaseServer.start(
                    "postgresql", root, Servers.freePort(plan.port() + PORT_OFFSET));
        } catch (SQLException e) {
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the database starts", e);
        }
    }

    Database forNode(String node) throws IOException {
        ProxyNetwork.Proxy proxy = network.link(node, "database", direct.port());
        proxies.put(node, proxy);
        return direct.atPort(proxy.port()).withValidation();
    }

    void cut(String node) {
        network.cut((from, to) -> from.equals(node) || to.equals(node));
    }

    void abandonSessions(String node) {
        network.abandon(Objects.requireNonNull(proxies.get(node)));
    }

    void endAbandonedSessions() throws IOException {
        network.endAbandoned();
    }

    void plan(List<DatabaseFault> inTurn, Consumer<String> told) {
        faults = List.copyOf(inTurn);
        progress = told;
    }

    private DatabaseFault due() {
        return faults.get(takeovers % faults.size());
    }

    /** Returns the number of takeovers at which it was slow or away. */
    int delays() {
        return delays;
    }

    void beforeStrike() throws IOException {
        if (due() == DatabaseFault.SLOW) {
            network.delay(SLOW_ONE_WAY);
        } else if (due() == DatabaseFault.RESTORED) {
            commit(
                    "DROP TABLE IF EXISTS VOTE_BACKUP",
                    "CREATE TABLE VOTE_BACKUP AS SELECT * FROM MPREG_VOTE");
        }
    }

    void afterTakeover(RigNode holder) throws IOException, InterruptedException {
        progress.accept(holder + " has taken over; fault of the database: " + due().label());
        delays += due() == DatabaseFault.SLOW || due() == DatabaseFault.AWAY ? 1 : 0;
        switch (due()) {
            case SLOW, NONE -> {}
            case AWAY -> {
                network.cut((from, to) -> true);
                TimeUnit.SECONDS.sleep(AWAY_SECONDS);
                for (ProxyNetwork.Proxy proxy : proxies.values()) {
                    proxy.reset();
                }
            }
            case EMPTIED -> forget(EMPTY);
            case RESTORED -> forget(EMPTY, "INSERT INTO MPREG_VOTE SELECT * FROM VOTE_BACKUP");
        }
        heal();
        takeovers++;
    }

    /* A database that forgets a claim before the running loser has read it may split the pair. */
    private void forget(String... statements) throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(POLLS_SECONDS);
        commit(statements);
        TimeUnit.SECONDS.sleep(POLLS_SECONDS);
    }

    private void commit(String... statements) throws IOException {
        try (Connection connection = direct.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (String sql : statements) {
                statement.execute(sql);
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    void heal() {
        network.delay(Duration.ZERO);
        network.heal();
    }

    @Override
    public void close() throws IOException {
        try (network) {
            if (own.isPresent()) {
                own.get().close();
            }
        }
    }
}
