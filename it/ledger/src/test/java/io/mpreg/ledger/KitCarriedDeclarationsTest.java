package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.workflow.Signal;
import io.mpreg.ledger.KitDeclarationsTest.Desk;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of a new version whose node is cut off, which an old version takes over. */
class KitCarriedDeclarationsTest {
    private final TestCluster cluster = start();
    private final ClusterNode upgraded = cluster.node("c");
    private final MpregClient others = cluster.node("a").client();

    private static TestCluster start() {
        Map<String, String> keys = new HashMap<>(Site.applicationKeys("0.6", "jdbc/shop"));
        keys.put("mpreg.queue.replicas", "auto");
        return TestCluster.start(3, keys, version(Old.class));
    }

    private static Class<?>[] version(Class<?> beans) {
        return new Class<?>[] {KitOutboxTest.Shop.class, Desk.class, beans};
    }

    @AfterEach
    void stop() {
        cluster.takeFailures();
        cluster.close();
    }

    @ApplicationScoped
    static class Old {
        @MpregConsumer(queue = "orders", group = "billing", maxRetries = 3)
        public void bill(int order) {}

        @MpregConsumer(queue = "labels", group = "printer")
        @MpregBinding(patterns = "orders.placed")
        public void print(int order) {}
    }

    @ApplicationScoped
    static class New {
        private final List<String> seen = new CopyOnWriteArrayList<>();

        List<String> seen() {
            return seen;
        }

        @MpregConsumer(queue = "orders", group = "billing", maxRetries = 7)
        public void bill(int order) {}

        @MpregConsumer(queue = "labels", group = "printer")
        @MpregBinding(patterns = "orders.placed", enabled = false)
        public void print(int order) {}

        @MpregConsumer(queue = "orders", group = "archive")
        public void archive(int order) {
            seen.add("group");
        }

        @MpregConsumer(queue = "history", group = "reader")
        @MpregStream(retainTime = "1d", from = "NEXT")
        public void read(int order) {
            seen.add("stream");
        }

        @MpregConsumer(queue = "parcels", group = "packer")
        @MpregBinding(patterns = "orders.*")
        public void pack(int order) {
            seen.add("binding");
        }

        @MpregConsumer(queue = "routed", group = "second")
        public void route(int order) {
            seen.add("binding of others");
        }

        @MpregConsumer(queue = "foreign")
        @MpregBinding(patterns = "orders.*")
        @MpregStream(from = "NEXT")
        public void readForeign(int order) {}

        @MpregSubscribe("orders.#")
        @SubscriptionOptions(durable = "audit", persistent = true)
        public void audit(int order) {
            seen.add("name");
        }

        @MpregFunction(value = "tax", topics = "*.placed")
        public void tax(int order) {
            seen.add("function");
        }
    }

    private static void sendEverything(MpregClient mpreg) {
        mpreg.queues().send("orders", 1);
        mpreg.queues().send("history", 1);
        publish(mpreg);
    }

    private static void publish(MpregClient mpreg) {
        mpreg.topics()
                .publish(
                        Publication.on("orders.placed")
                                .payload(1)
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private void commitWhileCutOff(Class<?> beans, Consumer<MpregClient> work) {
        upgraded.isolate();
        upgraded.restartWith(version(beans));
        // Its node answers what it can by itself.
        cluster.advance(Duration.ofSeconds(40));
        upgraded.bean(Desk.class).commit(work);
    }

    private long sent(String queue) {
        return others.queues().info(queue).map(info -> info.stats().sent()).orElse(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theyReachTheReceiversThatOnlyTheNewVersionDeclares(boolean dies) {
        others.queues().create(QueueSpec.named("routed"));
        others.queues().bind(QueueBinding.of("routed", "orders.#"));
        others.queues().openPull(ConsumerSpec.of("routed").group("first"), Integer.class).close();
        commitWhileCutOff(New.class, KitCarriedDeclarationsTest::sendEverything);
        if (dies) {
            upgraded.kill();
        }
        cluster.advance(Duration.ofSeconds(30));

        assertThat(List.of("orders", "history", "labels")).allMatch(queue -> sent(queue) == 1);
        assertThat(others.queues().list()).doesNotContain("foreign");
        assertThat(others.queues().info("orders").orElseThrow().settings().maxRetries())
                .isEqualTo(3);

        cluster.heal();
        if (dies) {
            upgraded.restart();
        }
        cluster.advance(Duration.ofSeconds(60));
        assertThat(upgraded.bean(New.class).seen())
                .containsExactlyInAnyOrder(
                        "group", "stream", "binding", "binding of others", "name", "function");
    }

    @Test
    void onlyTheRowsBeforeTheJoinCarryDeclarations() {
        upgraded.isolate();
        upgraded.restartWith(version(New.class));
        assertThat(bodyOfAPublication()).contains("archive", "audit", "tax");

        cluster.heal();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(bodyOfAPublication())
                .doesNotContain("archive", "audit", "tax")
                .as("the stream that is still missing")
                .contains("foreign");
    }

    private String bodyOfAPublication() {
        StringBuilder body = new StringBuilder();
        upgraded.bean(Desk.class)
                .commit(
                        mpreg -> {
                            publish(mpreg);
                            body.append(lastBody());
                        });
        return body.toString();
    }

    private String lastBody() {
        try (Connection database = upgraded.bean(AgroalDataSource.class).getConnection();
                Statement query = database.createStatement();
                ResultSet rows =
                        query.executeQuery("SELECT BODY FROM MPREG_OUTBOX ORDER BY SEQ DESC")) {
            assertThat(rows.next()).isTrue();
            return new String(rows.getBytes(1), StandardCharsets.UTF_8);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @ApplicationScoped
    static class Many {
        @MpregConsumer(queue = "orders", group = "first")
        public void first(int order) {}

        @MpregConsumer(queue = "orders", group = "second")
        public void second(int order) {}

        @MpregConsumer(queue = "orders", group = "third")
        public void third(int order) {}

        @MpregConsumer(queue = "labels", group = "fourth")
        @MpregBinding(patterns = "orders.placed")
        public void fourth(int order) {}
    }

    /** The clock is virtual, and moves only while the transaction waits. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noTransactionWaitsForANodeThatKnowsItIsCutOff(boolean restarts) {
        upgraded.restartWith(version(Many.class));
        upgraded.isolate();
        if (restarts) {
            upgraded.restart();
        }
        cluster.advance(Duration.ofSeconds(5));
        Desk desk = upgraded.bean(Desk.class);
        Instant before = cluster.now();

        desk.commit(
                mpreg -> {
                    mpreg.queues().send("orders", 1);
                    mpreg.queues().send("missing", 1);
                    publish(mpreg);
                    mpreg.rpc()
                            .submit(
                                    RpcRequest.of(Command.of("echo", "mpreg.echo", 1))
                                            .requestId("chosen"));
                    mpreg.workflows().signal("other", Signal.of("paid", String.class), "yes");
                    mpreg.rpc().cancel("another");
                    mpreg.cache("prices").invalidate("fruit");
                });
        assertThatThrownBy(
                        () ->
                                desk.commit(
                                        mpreg -> mpreg.queues().send("orders", new byte[20 << 20])))
                .hasMessageContaining("bytes");
        assertThatThrownBy(() -> desk.commit(mpreg -> mpreg.queues().send("mpreg.rpc.calls", 1)))
                .isInstanceOf(MpregException.class);

        assertThat(cluster.now()).isEqualTo(before);
        cluster.advance(Duration.ofSeconds(15));
        assertThat(List.of("orders", "labels", "missing")).allMatch(queue -> sent(queue) == 1);
    }

    @Entity
    public static class Parcel {
        @Id @GeneratedValue long id;

        public long getId() {
            return id;
        }
    }

    @Test
    void aRowThatGetsItsGeneratedIdKeepsItsDeclarations() {
        commitWhileCutOff(
                New.class,
                mpreg -> {
                    Parcel parcel = new Parcel();
                    mpreg.topics()
                            .publish(
                                    Publication.on("orders.lost")
                                            .payload(parcel)
                                            .guarantee(Guarantee.AT_LEAST_ONCE));
                    parcel.id = 7;
                });
        upgraded.kill();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(others.queues().browse("parcels", 10))
                .map(message -> message.payload().text())
                .containsExactly("{\"id\":7}");
    }

    @ApplicationScoped
    static class Replaying {
        @MpregConsumer(queue = "history", group = "reader")
        @MpregStream(retainTime = "1d", from = "FIRST")
        public void read(int order) {}
    }

    @Test
    void aDeclarationThatTheClusterRefusesIsLoggedAndHoldsNoRowBack() {
        others.queues().create(QueueSpec.named("history"));
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("io.mpreg.api.cdi.node.Prerequisites");
        log.setFilter(
                line ->
                        !line.getLevel().equals(Level.WARNING)
                                || !warnings.add(new SimpleFormatter().formatMessage(line)));
        try {
            commitWhileCutOff(Replaying.class, mpreg -> mpreg.queues().send("history", 1));
            upgraded.kill();
            cluster.advance(Duration.ofSeconds(30));
        } finally {
            log.setFilter(null);
        }

        assertThat(sent("history")).isOne();
        assertThat(warnings).singleElement().asString().contains("sends rows without", "reader");
    }

    @Test
    void afterARollbackItsReceiversAreOrphans() {
        commitWhileCutOff(New.class, KitCarriedDeclarationsTest::sendEverything);
        upgraded.kill();
        cluster.advance(Duration.ofSeconds(30));
        cluster.heal();
        upgraded.restartWith(version(Old.class));
        cluster.advance(Duration.ofMinutes(1));

        assertThat(String.join("\n", orphans()))
                .contains("archive", "packer", "audit", "tax")
                .doesNotContain("billing", "printer");
        // The new version's own node has declared the name too. Its subscriber would prefer a
        // queue of that node to the one with the message.
        assertThat(others.queues().list()).filteredOn(queue -> queue.contains("audit")).hasSize(1);
    }

    private List<String> orphans() {
        return cluster.running().stream()
                .flatMap(node -> node.client().monitor().alerts().items().stream())
                .filter(alert -> alert.type().equals("orphan"))
                .map(Object::toString)
                .toList();
    }

    @Test
    void aRowForAStreamThatOthersDefineWaitsForItAlone() {
        commitWhileCutOff(
                New.class,
                mpreg -> List.of("foreign", "orders").forEach(to -> mpreg.queues().send(to, 1)));
        upgraded.kill();
        cluster.advance(Duration.ofSeconds(30));
        assertThat(sent("orders")).isOne();
        assertThat(others.queues().list()).doesNotContain("foreign");

        others.queues().create(QueueSpec.builder("foreign").retainTime(Duration.ofDays(1)).build());
        cluster.advance(Duration.ofSeconds(10));
        assertThat(sent("foreign")).isOne();
    }

    @ApplicationScoped
    static class Coded {
        @Inject MpregClient mpreg;

        void start(@Observes Startup event) {
            mpreg.queues().create(QueueSpec.builder("coded").maxDepth(77).build());
            mpreg.queues().bind(QueueBinding.of("coded", "orders.*"));
        }
    }

    @Test
    void whatStartupCodeHasLeftWithItsNodeIsMadeToo() {
        commitWhileCutOff(Coded.class, KitCarriedDeclarationsTest::publish);
        upgraded.kill();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(sent("coded")).isOne();
        assertThat(others.queues().info("coded").orElseThrow().settings().maxDepth()).isEqualTo(77);
    }
}
