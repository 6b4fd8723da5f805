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
import io.mpreg.ledger.app.AfterCommit;
import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.PartnerService;
import io.mpreg.ledger.app.ProcessDesk;
import io.mpreg.ledger.app.Saga;
import io.mpreg.ledger.app.SagaDesk;
import io.mpreg.test.TestCluster;
import io.mpreg.wire.Fields;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The ledger on a cluster of the test kit. One is open at a time. */
final class KitSite implements Site, AutoCloseable {

    private static final String DATA_SOURCE = "jdbc/ledger";

    private record Surroundings(DataSource pool, MockPartners partners, CommitTrap trap) {}

    private static final AtomicReference<Surroundings> CURRENT = new AtomicReference<>();

    private final String edition = System.getProperty("ledger.edition", EDITIONS.get(0));
    private final KitOperator operator = new KitOperator();
    private final CommitTrap trap;
    private final Version first;
    private final int calls;
    private final TestCluster cluster;

    /** The beans that a server would supply. */
    @Singleton
    static class Resources {
        private final Surroundings around = CURRENT.get();
        private final DatabaseLink link = new DatabaseLink(around.trap);
        private volatile int node;

        @Produces
        @Singleton
        @Named(DATA_SOURCE)
        DataSource database(TransactionSynchronizationRegistry jta) {
            return link.to(around.pool, jta);
        }

        @Produces
        AfterCommit afterCommit(TransactionSynchronizationRegistry jta) {
            return new AfterCommit(jta);
        }

        @Produces
        PartnerService partners() {
            return (request, kind, entry) -> around.partners.at(node).call(request, kind, entry);
        }
    }

    KitSite(
            int nodes,
            Version first,
            int calls,
            DataSource pool,
            MockPartners partners,
            long seed) {
        this.calls = calls;
        this.first = first;
        trap = new CommitTrap(seed);
        CURRENT.set(new Surroundings(pool, partners, trap));
        Map<String, String> keys = new HashMap<>(NODE_KEYS);
        keys.putAll(Site.applicationKeys(edition, DATA_SOURCE));
        keys.put("mpreg.rpc.durable-calls", Integer.toString(calls));
        // Each start of a node reads its journals to their ends.
        keys.put("mpreg.journal.segment-size", "256KiB");
        if (nodes == 2) {
            keys.put("mpreg.cluster.witness", DATA_SOURCE);
        }
        cluster = TestCluster.start(nodes, keys, beans(first));
        numberNodes();
    }

    /** Tells the applications their nodes, which a start has made them forget. */
    private void numberNodes() {
        for (int node = 0; node < nodes(); node++) {
            bean(node, Resources.class).node = node;
        }
    }

    private <T> T bean(int node, Class<T> type) {
        return cluster.nodes().get(node).bean(type);
    }

    private DatabaseLink link(int node) {
        return bean(node, Resources.class).link;
    }

    /** Opens a JTA pool, which all nodes and runs share because connections are costly. */
    static AgroalDataSource pool(Database database) throws SQLException {
        return pool(database.url(), Database.USER, TestUsers.PASSWORD);
    }

    static AgroalDataSource pool(String url, String user, String password) throws SQLException {
        SqlFlavour flavour;
        try (Connection connection = DriverManager.getConnection(url, user, password)) {
            flavour = SqlFlavour.of(connection);
        }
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
                .jdbcUrl(url)
                .principal(new NamePrincipal(user))
                .credential(new SimplePassword(password))
                .jdbcTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED)
                .initialSql(flavour.briefLocks().orElse(""));
        return AgroalDataSource.from(configuration);
    }

    private Class<?>[] beans(Version version) {
        return version == Version.ABSENT
                ? new Class<?>[0]
                : Stream.concat(version.beans(edition).stream(), Stream.of(Resources.class))
                        .toArray(Class<?>[]::new);
    }

    @Override
    public int nodes() {
        return cluster.nodes().size();
    }

    @Override
    public String edition() {
        return edition;
    }

    @Override
    public int calls() {
        return calls;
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
        bean(node, Desk.class).post(entry);
    }

    @Override
    public void start(int node, Saga saga) throws SQLException {
        bean(node, SagaDesk.class).start(saga, cluster.now());
    }

    @Override
    public void startAndPost(int node, Saga saga, List<Entry> entries)
            throws IOException, SQLException {
        bean(node, Desk.class).startAndPost(saga, entries, cluster.now());
    }

    @Override
    public void sendNumbers(int node, int limit) {
        bean(node, Desk.class).sendNumbers(limit);
    }

    @Override
    public void cancelAndApprove(int node, Saga saga) {
        bean(node, SagaDesk.class).cancelAndApprove(saga);
    }

    @Override
    public void cancelAndRollBack(int node, Saga saga) {
        bean(node, SagaDesk.class).cancelAndRollBack(saga);
    }

    @Override
    public void approve(int node, Saga saga) {
        bean(node, SagaDesk.class).approve(saga);
    }

    @Override
    public boolean give(int node, ProcessDesk.Order order, long process, int stage)
            throws SQLException {
        return ProcessDesk.give(bean(node, ProcessDesk.class), order, process, stage);
    }

    @Override
    public Instant now() {
        return cluster.now();
    }

    @Override
    public MpregClient client() {
        return cluster.client();
    }

    @Override
    public Fields rest(String method, String path) throws ReflectiveOperationException {
        return operator.rest(cluster.nodes().getFirst(), method, path);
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
    public Duration takeoverLimit() {
        return Duration.ofSeconds(10);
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
        trapCommits(
                () -> {
                    load.run();
                    cluster.advance(Duration.ofMillis(50));
                    strike.run();
                });
    }

    @Override
    public void trapCommits(Action action) throws Exception {
        trap.set();
        try {
            action.run();
        } finally {
            trap.release();
        }
    }

    @Override
    public void detain(int node) {
        link(node).fallSilent();
    }

    @Override
    public void kill(int node) {
        link(node).end();
        cluster.nodes().get(node).kill();
    }

    @Override
    public void restart(int node) {
        if (cluster.nodes().get(node).isRunning()) {
            kill(node);
            cluster.heal();
        }
        cluster.nodes().get(node).restart();
        numberNodes();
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
        link(node).resume();
    }

    /* A kill would wait for the node's held threads, so it is left to the restart. */
    @Override
    public void vanish(int node) {
        isolate(node);
    }

    @Override
    public void isolate(int node) {
        if (nodes() == 2) {
            throw new UsageException("the test kit cannot cut a node off from its witness");
        }
        cluster.nodes().get(node).isolate();
    }

    @Override
    public void blind(int node) {
        // A detained node has lost its database already.
    }

    @Override
    public void heal() {
        resumeLinks();
        cluster.heal();
    }

    private void resumeLinks() {
        cluster.running().forEach(node -> node.bean(Resources.class).link.resume());
    }

    @Override
    public void upgrade(int node) {
        throw new UsageException("the test kit has only one release");
    }

    @Override
    public void deploy(Version version) {
        cluster.nodes().forEach(node -> node.restartWith(beans(version)));
        if (version != Version.ABSENT) {
            numberNodes();
        }
    }

    @Override
    public void redeploy(int node, Version version) {
        cluster.nodes().get(node).restartWith(beans(version));
        numberNodes();
    }

    @Override
    public void close() {
        try (cluster;
                operator) {
            // After a failure, held transactions would keep their locks from the next run.
            resumeLinks();
            // The faults make methods fail, and the judge decides whether that did harm.
            cluster.takeFailures();
        }
    }
}
