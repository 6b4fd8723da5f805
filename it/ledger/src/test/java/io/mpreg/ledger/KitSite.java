package io.mpreg.ledger;

import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.agroal.narayana.NarayanaTransactionIntegration;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.engine.gate.Action;
import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.PartnerService;
import io.mpreg.ledger.app.Saga;
import io.mpreg.ledger.app.SagaDesk;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The ledger on a cluster of the test kit. One is open at a time. */
final class KitSite implements Site, AutoCloseable {

    private static final String DATA_SOURCE = "jdbc/ledger";

    private record Surroundings(DataSource pool, PartnerService partners, CommitTrap trap) {}

    private static final AtomicReference<Surroundings> CURRENT = new AtomicReference<>();

    private final CommitTrap trap;
    private final Version first;
    private final TestCluster cluster;

    /** The beans that a server would supply. */
    @Singleton
    static class Resources {
        private final Surroundings around = CURRENT.get();
        private final AtomicBoolean dead = new AtomicBoolean();

        @Produces
        @Singleton
        @Named(DATA_SOURCE)
        DataSource database(TransactionSynchronizationRegistry jta) {
            return around.trap.guard(around.pool, jta, dead);
        }

        @Produces
        PartnerService partners() {
            return around.partners;
        }
    }

    KitSite(int nodes, Version first, DataSource pool, PartnerService partners, long seed) {
        this.first = first;
        trap = new CommitTrap(seed);
        CURRENT.set(new Surroundings(pool, partners, trap));
        Map<String, String> keys = new HashMap<>(NODE_KEYS);
        keys.putAll(Site.applicationKeys(System.getProperty("ledger.edition", "0.5"), DATA_SOURCE));
        if (nodes == 2) {
            keys.put("mpreg.cluster.witness", DATA_SOURCE);
        }
        cluster = TestCluster.start(nodes, keys, beans(first));
    }

    /** Opens a JTA pool, which all nodes and runs share because connections are costly. */
    static AgroalDataSource pool(Database database) throws SQLException {
        // The kit must configure Narayana before its first use.
        TestCluster.start(1, Map.of(), Resources.class).close();
        JTAEnvironmentBean jta = jtaPropertyManager.getJTAEnvironmentBean();
        var configuration = new AgroalDataSourceConfigurationSupplier();
        configuration
                .connectionPoolConfiguration()
                .maxSize(100)
                .acquisitionTimeout(Duration.ofSeconds(30))
                .validateOnBorrow(true)
                .connectionValidator(ConnectionValidator.defaultValidator())
                .transactionIntegration(
                        new NarayanaTransactionIntegration(
                                jta.getTransactionManager(),
                                jta.getTransactionSynchronizationRegistry()))
                .connectionFactoryConfiguration()
                .jdbcUrl(database.url())
                .principal(new NamePrincipal(Database.USER))
                .credential(new SimplePassword(TestUsers.PASSWORD))
                // Virtual time stands still while a statement waits for a lock.
                .initialSql("SET lock_timeout = '50ms'");
        return AgroalDataSource.from(configuration);
    }

    private static Class<?>[] beans(Version version) {
        return version == Version.ABSENT
                ? new Class<?>[0]
                : Stream.concat(version.beans().stream(), Stream.of(Resources.class))
                        .toArray(Class<?>[]::new);
    }

    @Override
    public int nodes() {
        return cluster.nodes().size();
    }

    @Override
    public boolean hasFailover() {
        return nodes() > 1;
    }

    @Override
    public Version firstVersion() {
        return first;
    }

    @Override
    public void post(int node, Entry entry) throws SQLException {
        cluster.nodes().get(node).bean(Desk.class).post(entry);
    }

    @Override
    public void start(int node, Saga saga) throws SQLException {
        cluster.nodes().get(node).bean(SagaDesk.class).start(saga, cluster.now());
    }

    @Override
    public MpregClient client() {
        return cluster.client();
    }

    @Override
    public void pass(Duration time) {
        cluster.advance(time);
    }

    @Override
    public Duration promptly() {
        return Duration.ofSeconds(15);
    }

    @Override
    public void passWeekend() {
        for (int i = 0; i < 2; i++) {
            cluster.advance(Duration.ofSeconds(30));
            cluster.skip(Duration.ofHours(30));
        }
        cluster.advance(Duration.ofSeconds(30));
    }

    @Override
    public void strikeAmid(Action load, Action strike) throws Exception {
        trap.set();
        try {
            load.run();
            cluster.advance(Duration.ofMillis(50));
            strike.run();
        } finally {
            trap.release();
        }
    }

    @Override
    public void kill(int node) {
        ClusterNode victim = cluster.nodes().get(node);
        victim.bean(Resources.class).dead.set(true);
        victim.kill();
    }

    @Override
    public void restart(int node) {
        cluster.nodes().get(node).restart();
    }

    @Override
    public boolean isServing(int node) {
        try {
            return cluster.nodes().get(node).client().counters().increment("probe") > 0;
        } catch (MpregException withoutMajority) {
            return false;
        }
    }

    @Override
    public void pause(int node) {
        throw new UsageException("the test kit cannot pause a node; use it/bench/bench ledger");
    }

    @Override
    public void cut(int node) {
        cluster.nodes().get(node).isolate();
    }

    @Override
    public void heal() {
        cluster.heal();
    }

    @Override
    public void deploy(Version version) {
        cluster.nodes().forEach(node -> node.restartWith(beans(version)));
    }

    @Override
    public void close() {
        try (cluster) {
            // The faults make methods fail, and the judge decides whether that did harm.
            cluster.takeFailures();
        }
    }
}
