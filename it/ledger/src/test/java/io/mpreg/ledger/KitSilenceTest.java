package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of durable method beside a server without its database, and beside a locked row. */
class KitSilenceTest extends PostgresFixture {

    private static final Duration TARGET = Duration.ofSeconds(15);
    private static final List<String> KINDS =
            List.of("consumer", "active", "batch", "subscriber", "function", "step");

    private static volatile CommitTrap trap;
    private TestCluster cluster;

    @Singleton
    static class Link {
        final DatabaseLink way = new DatabaseLink(trap);
        final AtomicInteger calls = new AtomicInteger();

        @Produces
        @Singleton
        @Named("jdbc/shop")
        DataSource database(TransactionSynchronizationRegistry jta) {
            return way.to(pool, jta);
        }
    }

    /** No queue has a second try, so a failure that costs one makes a dead letter. */
    @ApplicationScoped
    static class Shop {
        @Inject Link link;

        @Inject
        @Named("jdbc/shop")
        DataSource database;

        private void book(String kind, int order) throws SQLException {
            link.calls.incrementAndGet();
            try (Connection connection = database.getConnection();
                    Statement insert = connection.createStatement()) {
                insert.execute(
                        "INSERT INTO done (kind, id) VALUES ('" + kind + "', " + order + ")");
            }
        }

        @MpregConsumer(queue = "orders", maxRetries = 0)
        public void consume(int order) throws SQLException {
            book("consumer", order);
        }

        @MpregConsumer(queue = "single")
        public void consumeAlone(int order) throws SQLException {
            book("active", order);
        }

        @MpregConsumer(queue = "batched", maxRetries = 0)
        @MpregBatch
        public void consumeAll(List<Integer> orders) throws SQLException {
            for (int order : orders) {
                book("batch", order);
            }
        }

        @MpregSubscribe("placed")
        @SubscriptionOptions(durable = "audit", persistent = true)
        @SharedSubscription
        public void audit(int order) throws SQLException {
            book("subscriber", order);
        }

        @MpregFunction(value = "tax", topics = "placed", concurrency = 2)
        public void tax(int order) throws SQLException {
            book("function", order);
        }

        @MpregFunction(value = "pay", concurrency = 2)
        @MpregLocked("account")
        public void pay(int order) throws SQLException {
            book("step", order);
        }
    }

    @BeforeEach
    void start() throws SQLException {
        tables.execute("DROP TABLE IF EXISTS done, MPREG_OUTBOX, MPREG_INBOX, MPREG_STEP");
        tables.execute("CREATE TABLE done (seq SERIAL, kind TEXT, id INT)");
        trap = new CommitTrap(0);
        Map<String, String> keys = new HashMap<>(Site.applicationKeys("0.6", "jdbc/shop"));
        keys.put("mpreg.queue.replicas", "auto");
        keys.put("mpreg.queue.max-retries", "0");
        cluster = TestCluster.start(3, keys, Link.class);
        cluster.client().queues().create(QueueSpec.builder("single").singleActive(true).build());
        cluster.nodes().forEach(node -> node.restartWith(Link.class, Shop.class));
        place(0, 1);
        cluster.advance(Duration.ofSeconds(5));
    }

    @AfterEach
    void stop() {
        cluster.beans(Link.class).forEach(link -> link.way.resume());
        cluster.settle();
        cluster.takeFailures();
        cluster.close();
    }

    /** Sends orders to every method, through each node in turn. */
    private void place(int from, int to) {
        for (int order = from; order < to; order++) {
            MpregClient mpreg = cluster.nodes().get(order % 3).client();
            for (String queue : List.of("orders", "single", "batched")) {
                mpreg.queues().send(queue, QueueMessage.of(order).orderingKey("k" + order % 2));
            }
            mpreg.topics()
                    .publish(
                            Publication.on("placed")
                                    .payload(order)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
            mpreg.rpc().submit(RpcRequest.of(Command.of("pay", "pay", order)));
        }
    }

    private List<Long> done(String kind) throws SQLException {
        return tables.numbers("SELECT id FROM done WHERE kind = '" + kind + "' ORDER BY seq");
    }

    private void assertDoneOnce(int orders) throws SQLException {
        List<Long> all = LongStream.range(0, orders).boxed().toList();
        for (String kind : KINDS) {
            assertThat(done(kind)).as(kind).containsExactlyInAnyOrderElementsOf(all);
        }
        assertThat(done("subscriber")).isSorted();
        for (String keyed : List.of("consumer", "active", "batch")) {
            assertThat(done(keyed).stream().filter(id -> id % 2 == 0)).as(keyed).isSorted();
        }
    }

    private List<Alert> alerts(String type) {
        return cluster.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals(type))
                .toList();
    }

    private void blind(List<ClusterNode> nodes, boolean blind) {
        for (ClusterNode node : nodes) {
            DatabaseLink way = node.bean(Link.class).way;
            if (blind) {
                way.fallSilent();
            } else {
                way.resume();
            }
        }
    }

    /* One of the nodes has the oldest subscriber and the active consumer, and one the workflows. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void oneServerDoesAllWorkOfTwoThatHaveLostTheDatabase(String healthy) throws SQLException {
        List<ClusterNode> others =
                cluster.nodes().stream().filter(node -> !node.id().equals(healthy)).toList();
        blind(others, true);

        place(1, 13);
        cluster.advance(TARGET);

        assertDoneOnce(13);
        assertThat(alerts("database_away"))
                .extracting(Alert::node)
                .containsExactlyInAnyOrderElementsOf(others.stream().map(ClusterNode::id).toList());

        // Once it is known, it holds nothing up.
        place(13, 25);
        cluster.advance(Duration.ofSeconds(1));
        assertDoneOnce(25);

        // The calls that hung wake up, and must not run their methods.
        int calls = cluster.beans(Link.class).stream().mapToInt(link -> link.calls.get()).sum();
        blind(others, false);
        cluster.advance(TARGET);
        assertThat(calls).isEqualTo(25 * KINDS.size());
        assertThat(cluster.beans(Link.class).stream().mapToInt(link -> link.calls.get()).sum())
                .isEqualTo(calls);

        blind(List.of(cluster.node(healthy)), true);
        place(25, 31);
        cluster.advance(TARGET);
        assertDoneOnce(31);
    }

    @Test
    void workWaitsWithoutATryWhileNoServerHasTheDatabase() throws SQLException {
        blind(cluster.nodes(), true);
        place(1, 7);
        cluster.advance(Duration.ofSeconds(45));

        blind(cluster.nodes(), false);
        cluster.advance(Duration.ofSeconds(45));

        assertDoneOnce(7);
        assertThat(alerts("database_away")).isEmpty();
    }

    @Test
    void aLockedRowHoldsUpOnlyItsKeyAndRaisesAnAlert() throws SQLException {
        // The trigger makes the rows of the next order wait, whatever their ids are.
        tables.execute(
                """
                DROP TABLE IF EXISTS stuck; CREATE TABLE stuck (id TEXT);
                CREATE OR REPLACE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                  IF NEW.id IN (SELECT id FROM stuck) THEN PERFORM pg_advisory_xact_lock_shared(1); END IF;
                  RETURN NEW;
                END $$;
                CREATE TRIGGER wait BEFORE INSERT ON MPREG_INBOX FOR EACH ROW EXECUTE FUNCTION wait()""");
        MpregClient mpreg = cluster.client();
        try (Connection silent = database.database().connect();
                Statement lock = silent.createStatement()) {
            lock.execute("SELECT pg_advisory_lock(1)");
            blind(cluster.nodes(), true);
            for (String queue : List.of("orders", "single", "batched")) {
                stick(mpreg.queues().send(queue, QueueMessage.of(1).orderingKey("k1")).messageId());
            }
            stick(
                    mpreg.topics()
                            .publish(
                                    Publication.on("placed")
                                            .payload(1)
                                            .guarantee(Guarantee.AT_LEAST_ONCE))
                            .messageId());
            mpreg.rpc().submit(RpcRequest.of(Command.of("pay", "pay", 1)));
            blind(cluster.nodes(), false);
            place(2, 6);
            cluster.advance(Duration.ofSeconds(30));

            for (String keyed : List.of("consumer", "active", "batch")) {
                assertThat(done(keyed)).as(keyed).containsExactly(0L, 2L, 4L);
            }
            assertThat(done("function")).containsExactlyInAnyOrder(0L, 2L, 3L, 4L, 5L);
            assertThat(done("subscriber")).containsExactly(0L);
            assertThat(alerts("lock_wait").stream().map(Alert::message).toList().toString())
                    .contains(
                            "queue 'orders'",
                            "queue 'single'",
                            "queue 'batched'",
                            "function 'tax'",
                            "name 'audit'");
        }
        cluster.advance(Duration.ofSeconds(50));

        assertDoneOnce(6);
        assertThat(alerts("lock_wait")).isEmpty();
    }

    private static void stick(Object message) throws SQLException {
        tables.execute("INSERT INTO stuck VALUES ('" + message + "')");
    }
}
