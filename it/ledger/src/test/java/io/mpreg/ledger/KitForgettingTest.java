package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.test.TestCluster;
import io.mpreg.wire.Fields;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database that goes back in time. The ledger's fault {@code standby} has a real failover. */
class KitForgettingTest extends PostgresFixture {
    private static final List<String> TABLES =
            List.of("MPREG_INBOX", "MPREG_STEP", "MPREG_OUTBOX", "booked");
    private static final String LIST = "/forgotten-commits/application";

    private static volatile boolean broken;

    private final KitOperator operator = new KitOperator();
    private TestCluster cluster;

    @ApplicationScoped
    static class Shop {
        @Inject MpregClient mpreg;

        @Produces
        @Singleton
        @Named("jdbc/shop")
        static DataSource database() {
            return pool;
        }

        @Transactional
        public void send(String queue, String order) {
            mpreg.queues().send(queue, QueueMessage.of(order).orderingKey(order));
            if (order.equals("declined")) {
                throw new IllegalArgumentException(order);
            }
        }

        @MpregConsumer(queue = "orders", group = "billing")
        @MpregStream(retainTime = "30d", from = "FIRST")
        public void bill(String order) throws SQLException {
            book(order, "invoice");
            send("mail", order);
            if (order.equals("twin")) {
                send("mail", order);
            }
        }

        @MpregConsumer(queue = "mail", maxRetries = 0)
        public void mail(String order) throws SQLException {
            book(order, "mail");
            if (broken) {
                throw new IllegalStateException("no mail today");
            }
        }

        @MpregFunction("book")
        public void book(String order, String what) throws SQLException {
            try (Connection connection = pool.getConnection();
                    PreparedStatement insert =
                            connection.prepareStatement("INSERT INTO booked VALUES (?, ?)")) {
                insert.setString(1, order);
                insert.setString(2, what);
                insert.execute();
            }
        }
    }

    @BeforeEach
    void emptyDatabase() throws SQLException {
        broken = false;
        tables.execute("DROP TABLE IF EXISTS " + String.join(", ", TABLES));
        tables.execute("CREATE TABLE booked (id TEXT, what TEXT)");
    }

    private void start(int nodes, String... more) {
        Map<String, String> keys = new HashMap<>(Site.applicationKeys("0.6", "jdbc/shop"));
        keys.put("mpreg.queue.replicas", "auto");
        for (int i = 0; i < more.length; i += 2) {
            keys.put(more[i], more[i + 1]);
        }
        cluster = TestCluster.start(nodes, keys, Shop.class);
        order("first");
        saga("first");
        pass(10);
    }

    @AfterEach
    void stop() {
        operator.close();
        cluster.close();
    }

    private void pass(int seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
    }

    private void send(String queue, String order) {
        cluster.node("a").bean(Shop.class).send(queue, order);
        cluster.advance(Duration.ofMillis(100));
    }

    private void order(String order) {
        send("orders", order);
    }

    private void saga(String id) {
        cluster.client()
                .rpc()
                .submit(RpcRequest.of(Command.of("reserve", "book", id, "stock")).requestId(id));
        cluster.advance(Duration.ofMillis(100));
    }

    private static void backUp(String name) throws SQLException {
        for (String table : TABLES) {
            tables.execute(
                    "DROP TABLE IF EXISTS %1$s_%2$s; CREATE TABLE %1$s_%2$s AS TABLE %2$s"
                            .formatted(name, table));
        }
    }

    private static void restore(String name) throws SQLException {
        for (String table : TABLES) {
            tables.execute(
                    "DELETE FROM %2$s; INSERT INTO %2$s TABLE %1$s_%2$s".formatted(name, table));
        }
    }

    private List<String> alerts() {
        return cluster.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals("commits_forgotten"))
                .map(Alert::message)
                .toList();
    }

    private Fields rest(String method, String path) throws ReflectiveOperationException {
        return operator.rest(cluster.node("a"), method, path);
    }

    private List<Fields> items(String path) throws ReflectiveOperationException {
        return rest("GET", path).objects("items");
    }

    private Fields summary() throws ReflectiveOperationException {
        return items("/forgotten-commits").getFirst();
    }

    @Test
    void eachForgottenMessageAndStepIsNamedAndAStreamRepairsItsOwnOnce() throws Exception {
        start(3);
        backUp("standby");
        order("lost");
        saga("lost");
        pass(3);
        restore("standby");
        // A commit on the promoted standby must not hide the loss.
        order("later");
        pass(15);

        assertThat(alerts()).singleElement().asString().contains("2 of their messages and 1 of");
        List<Fields> named = items(LIST);
        assertThat(named)
                .extracting(
                        one -> one.text("kind"),
                        one -> one.text("source"),
                        one -> one.text("orderingKey", one.text("id")),
                        one -> one.whole("sends"))
                .containsExactlyInAnyOrder(
                        tuple("STREAM", "orders", "lost", 1L),
                        tuple("QUEUE", "mail", "lost", 0L),
                        tuple("STEP", "book", "lost", 0L));
        assertThat(named.stream().flatMap(one -> one.objects("sent").stream()))
                .singleElement()
                .satisfies(
                        sent ->
                                assertThat(named)
                                        .anyMatch(one -> one.text("id").equals(sent.text("id"))));

        backUp("standby");
        rest("POST", LIST + "/redeliver");
        pass(3);
        assertThat(tables.count("booked WHERE id = 'lost' AND what = 'invoice'")).isEqualTo(1);

        // The repair is forgotten too, and its delivery has had no offset.
        rest("DELETE", LIST);
        restore("standby");
        pass(15);
        rest("POST", LIST + "/redeliver");
        pass(3);
        assertThat(tables.count("booked WHERE what = 'invoice'")).isEqualTo(3);
    }

    /** Lets the database forget an invoice whose mail is still in its queue. */
    private void forgetInvoice(String order) throws Exception {
        rest("POST", "/queues/mail/pause");
        backUp("standby");
        order(order);
        pass(3);
        restore("standby");
        rest("POST", "/queues/mail/resume");
        pass(15);
    }

    @ParameterizedTest
    @CsvSource({"lost, true, 1", "twin, true, 2", "lost, false, 2"})
    void aSendThatARepairRepeatsTakesEffectOnce(String order, String option, int mails)
            throws Exception {
        start(1, "mpreg.client.repeat-ids", option);
        forgetInvoice(order);

        rest("POST", LIST + "/redeliver");
        pass(3);

        assertThat(tables.count("booked WHERE id <> 'first' AND what = 'invoice'")).isEqualTo(1);
        assertThat(tables.count("booked WHERE id <> 'first' AND what = 'mail'")).isEqualTo(mails);
    }

    @Test
    void anOutboxRowThatComesBackRepeatsOnlyTheForgottenWork() throws Exception {
        start(1);
        rest("POST", "/queues/mail/pause");
        tables.execute(
                """
                DROP TABLE IF EXISTS relayed; CREATE TABLE relayed AS TABLE MPREG_OUTBOX;
                CREATE OR REPLACE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN INSERT INTO relayed SELECT OLD.*; RETURN OLD; END $$;
                CREATE TRIGGER kept AFTER DELETE ON MPREG_OUTBOX FOR EACH ROW EXECUTE FUNCTION keep()
                """);
        backUp("standby");
        order("lost");
        pass(10);
        // A later delivery lets the queue forget the first.
        order("next");
        pass(10);
        // The standby has the order's row, and nothing later.
        tables.execute(
                "INSERT INTO standby_MPREG_OUTBOX SELECT * FROM relayed ORDER BY SEQ LIMIT 1");
        restore("standby");
        pass(15);
        rest("POST", "/queues/mail/resume");
        pass(3);

        assertThat(tables.texts("SELECT what FROM booked WHERE id = 'lost'"))
                .containsExactlyInAnyOrder("invoice", "mail");
    }

    @Test
    void aRangeOfAStreamRepairsARestoreWithoutDoublingWhatTheBackupHas() throws Exception {
        start(1);
        backUp("sunday");
        order("lost");
        pass(10);
        cluster.node("a").kill();
        restore("sunday");
        cluster.node("a").restart();
        order("later");
        pass(15);

        for (int i = 0; i < 2; i++) {
            operator.rest(
                    cluster.node("a"),
                    "POST",
                    "/queues/orders/groups/redeliver",
                    Map.of("group", "billing", "from", "FIRST"));
            pass(3);
        }

        for (String what : List.of("invoice", "mail")) {
            assertThat(tables.texts("SELECT id FROM booked WHERE what = '" + what + "'"))
                    .containsExactlyInAnyOrder("first", "lost", "later");
        }
    }

    @Test
    void theInboxStopsTheRedeliveryOfAMessageWhoseRowsAreBack() throws Exception {
        start(1);
        backUp("standby");
        order("lost");
        backUp("primary");
        restore("standby");
        pass(15);
        restore("primary");

        assertThat(
                        rest("POST", LIST + "/redeliver")
                                .objects("groups")
                                .getFirst()
                                .whole("redelivered"))
                .isEqualTo(1);
        pass(3);
        assertThat(tables.count("booked WHERE id = 'lost' AND what = 'invoice'")).isEqualTo(1);
    }

    @Test
    void aServerThatOnlySendsReportsTheSpanWithoutFurtherWork() throws Exception {
        start(1);
        backUp("standby");
        Instant before = cluster.now();
        send("elsewhere", "lost");
        pass(3);
        restore("standby");
        pass(20);

        assertThat(alerts()).hasSize(1);
        assertThat(items(LIST)).isEmpty();
        assertThat(summary().flag("unnamed")).isTrue();
        assertThat(summary().instant("from")).isBetween(before.minusSeconds(11), before);
    }

    @Test
    void aRestoreFromLastWeekIsNoticedOnceAlthoughAllServersWereDown() throws Exception {
        start(1);
        backUp("sunday");
        Instant sunday = cluster.now();
        cluster.skip(Duration.ofDays(6));
        order("lost");
        pass(10);
        cluster.node("a").kill();
        restore("sunday");
        cluster.node("a").restart();
        pass(15);

        assertThat(alerts()).hasSize(1);
        assertThat(summary().instant("from")).isBetween(sunday.minusSeconds(11), sunday);
        cluster.node("a").restart();
        pass(15);
        assertThat(summary().whole("reports")).isEqualTo(1);
        rest("DELETE", LIST);
        cluster.node("a").restart();
        pass(15);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aPurgeARedriveARollbackAndARestartLookLikeNoLoss() throws Exception {
        start(1, "mpreg.client.inbox-retention", "2s");
        assertThatThrownBy(() -> order("declined")).hasMessage("declined");
        broken = true;
        order("dead");
        order("purged");
        broken = false;
        cluster.takeFailures();
        cluster.client().queues().redrive("mail", RedriveSpec.all());
        cluster.client().queues().purge("orders");
        order("last");
        pass(15);
        cluster.node("a").restart();
        pass(15);
        cluster.skip(Duration.ofDays(31));
        pass(70);
        assertThat(tables.count("MPREG_INBOX WHERE RECEIVER = '#mark'")).isZero();
        cluster.node("a").restart();
        pass(15);

        assertThat(alerts()).isEmpty();
    }

    @Test
    void aReadReplicaThatLagsLooksLikeNoLossUntilItIsPromoted() throws Exception {
        start(1);
        backUp("replica");
        order("late");
        backUp("primary");
        restore("replica");
        tables.execute(
                """
                CREATE OR REPLACE FUNCTION read_only() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN RAISE 'read-only' USING ERRCODE = '25006'; END $$;
                CREATE TRIGGER replica BEFORE INSERT OR UPDATE OR DELETE ON MPREG_INBOX
                EXECUTE FUNCTION read_only()
                """);
        pass(30);
        assertThat(alerts()).isEmpty();

        tables.execute("DROP TRIGGER replica ON MPREG_INBOX");
        pass(15);
        assertThat(items(LIST)).hasSize(2);
    }
}
