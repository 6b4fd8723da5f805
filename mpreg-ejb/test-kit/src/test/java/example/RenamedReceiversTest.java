package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment renames a persistent name and a consumer group, and removes a function by topic. */
@Tag("slow")
class RenamedReceiversTest {

    private static final Duration SOON = Duration.ofSeconds(40);
    private static final String OLD_NAME = "mpreg.durable.app-application.old";

    @Singleton
    static class Old {
        final List<Integer> events = new CopyOnWriteArrayList<>();
        final List<Integer> orders = new CopyOnWriteArrayList<>();
        final List<Integer> calls = new CopyOnWriteArrayList<>();

        @MpregFunction(value = "old", topics = "events")
        void call(int number) {
            calls.add(number);
        }

        @MpregSubscribe("events")
        @SubscriptionOptions(durable = "old", persistent = true)
        @SharedSubscription
        void event(int number) {
            events.add(number);
        }

        @MpregConsumer(queue = "orders", group = "old")
        void order(int number) {
            orders.add(number);
        }
    }

    @Singleton
    static class Renamed {
        final List<Integer> got = new CopyOnWriteArrayList<>();

        @MpregSubscribe("events")
        @SubscriptionOptions(durable = "new", persistent = true)
        @SharedSubscription
        void event(int number) {
            got.add(number);
        }

        @MpregConsumer(queue = "orders", group = "new")
        void order(int number) {
            got.add(number);
        }
    }

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private TestCluster cluster;

    private void start(int nodes, String edition, String replicas) {
        cluster =
                TestCluster.start(
                        nodes,
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.pubsub.durable-messages",
                                "3",
                                "mpreg.rpc.durable-calls",
                                "3",
                                "mpreg.queue.max-depth",
                                "3",
                                "mpreg.queue.replicas",
                                replicas),
                        Old.class);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void publish(int number) {
        cluster.client()
                .topics()
                .publish(
                        Publication.on("events")
                                .payload(number)
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private void send(int from, int to) {
        for (int number = from; number < to; number++) {
            publish(number);
            cluster.client().queues().send("orders", number);
            cluster.advance(Duration.ofSeconds(1));
        }
    }

    private void commit(ClusterNode node, DeferredOperation... operations) {
        node.client()
                .transactions()
                .execute(deferred.nextId(), new TransactionWork(List.of(operations), List.of()));
    }

    private List<Alert> orphans() {
        cluster.advance(SOON);
        return cluster.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals("orphan"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "auto"})
    void theOldOnesAreOrphansFromTheLastInstanceUntilARollback(String replicas) {
        start(3, "0.5", replicas);
        cluster.node("a").restartWith(Renamed.class);
        cluster.node("b").restartWith(Renamed.class);
        assertThat(orphans()).isEmpty();
        cluster.node("c").isolate();
        assertThat(orphans()).isEmpty();
        cluster.heal();
        cluster.advance(SOON);

        cluster.node("c").restartWith(Renamed.class);
        assertThat(orphans())
                .extracting(Alert::subject)
                .containsExactlyInAnyOrder(OLD_NAME, "orders", "mpreg.durable.function.old");
        send(0, 8);
        assertThat(cluster.beans(Renamed.class)).flatExtracting(bean -> bean.got).hasSize(16);
        assertThat(orphans())
                .allSatisfy(
                        alert ->
                                assertThat(alert.message())
                                        .contains("room is 5.", "mpreg queue rm"));

        cluster.node("b").restartWith(Old.class);
        cluster.advance(SOON);
        assertThat(orphans()).isEmpty();
        assertThat(cluster.node("b").bean(Old.class).events).containsExactly(0, 1, 2);
        assertThat(cluster.node("b").bean(Old.class).orders).containsExactly(0, 1, 2);
        assertThat(cluster.node("b").bean(Old.class).calls).containsExactlyInAnyOrder(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theOldOnesRefuseNobodyOnceTheLastInstanceIsReplaced(int nodes) {
        start(nodes, "0.5", "auto");
        cluster.nodes().forEach(node -> node.restartWith(Renamed.class));

        send(0, 8);

        assertThat(cluster.beans(Renamed.class)).flatExtracting(bean -> bean.got).hasSize(16);
        assertThat(cluster.client().monitor().alerts().items())
                .filteredOn(alert -> alert.type().equals("orphan"))
                .hasSize(3);
    }

    @Test
    void eachInstanceLearnsThatItsNameHasExpiredAlsoAfterARestart() {
        cluster = TestCluster.start(3, Map.of("mpreg.pubsub.durable-time", "10s"));
        assertThat(gapsOfAllInstances()).containsOnly(false);

        cluster.advance(SOON);
        cluster.nodes().forEach(node -> node.restartWith());

        assertThat(gapsOfAllInstances()).containsOnly(true);
        assertThat(gapsOfAllInstances()).containsOnly(false);
    }

    private List<Boolean> gapsOfAllInstances() {
        SubscriptionSpec name = SubscriptionSpec.of("events").durable("each").persistent(true);
        var all =
                cluster.nodes().stream()
                        .map(
                                node ->
                                        node.client()
                                                .topics()
                                                .subscribe(name, Integer.class, message -> {}))
                        .toList();
        cluster.advance(Duration.ofSeconds(1));
        all.forEach(one -> one.close());
        return all.stream().map(one -> one.truncated()).toList();
    }

    @Singleton
    static class InCode {
        @Inject MpregClient mpreg;

        void start(@Observes Startup event) {
            mpreg.declarations().declare(DurableReceiver.group("orders", "old"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void codeThatDeclaresAtItsStartTakesTheGroupOver(int nodes) {
        start(nodes, "0.5", "auto");
        cluster.nodes().forEach(node -> node.restartWith(Renamed.class, InCode.class));
        cluster.nodes().forEach(node -> node.restartWith(Renamed.class));

        assertThat(orphans()).extracting(Alert::subject).hasSize(2).doesNotContain("orders");
        send(0, 3);
        assertThatThrownBy(() -> send(3, 4)).hasMessageContaining("capacity");
    }

    @Test
    void theRegularConsumerOfAnOrphanMissesNothingThroughACrash() {
        start(1, "0.6", "");
        cluster.node("a").restartWith(Renamed.class);
        cluster.client().queues().openPull(ConsumerSpec.of("orders").group("old"), Integer.class);
        cluster.advance(SOON.multipliedBy(2));
        send(0, 3);

        cluster.node("a").kill();
        cluster.node("a").restart();

        assertThat(orphans()).extracting(Alert::subject).contains("orders");
        assertThatThrownBy(() -> send(3, 4)).hasMessageContaining("capacity");
    }

    @Test
    void fullOrphansRefuseNobodyAfterACrash() {
        start(1, "0.5", "");
        cluster.node("a").restartWith(Renamed.class);
        send(0, 3);
        assertThat(orphans()).isNotEmpty();
        cluster.node("a").kill();
        cluster.node("a").restart();
        send(3, 20);
        assertThat(cluster.node("a").bean(Renamed.class).got).hasSize(34);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thoseOfAnAbsentApplicationOrOfEdition04MissNothing(boolean absent) {
        start(1, absent ? "0.5" : "0.4", "");
        cluster.node("a").restartWith(absent ? new Class<?>[0] : new Class<?>[] {Renamed.class});
        assertThat(orphans()).isEmpty();
        send(0, 3);
        assertThatThrownBy(() -> publish(3)).isInstanceOf(MpregLimitException.class);
        assertThatThrownBy(() -> cluster.client().queues().send("orders", 3))
                .hasMessageContaining("capacity");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aStoppedInstanceLearnsThatItsNameHasMissedMessages(int nodes) {
        start(nodes, "0.4", "auto");
        SubscriptionSpec name = SubscriptionSpec.of("events").durable("each").persistent(true);
        cluster.nodes()
                .forEach(
                        node ->
                                node.client()
                                        .topics()
                                        .subscribe(name, Integer.class, message -> {}));
        cluster.node("b").stop();
        cluster.advance(SOON);
        send(0, 5);
        cluster.node("b").restart();
        assertThat(
                        cluster.node("b")
                                .client()
                                .topics()
                                .subscribe(name, Integer.class, message -> {})
                                .truncated())
                .isTrue();
    }

    @Singleton
    static class Elsewhere {
        @MpregConsumer(queue = "others")
        void order(int number) {}
    }

    @ParameterizedTest
    @CsvSource({"1,''", "3,auto"})
    void aFullQueueWithOnlyOrphansMissesFanOutsAndRefusesOtherSends(int nodes, String replicas) {
        start(nodes, "0.5", replicas);
        cluster.nodes().forEach(node -> node.restartWith(Elsewhere.class));
        assertThat(orphans()).isNotEmpty();

        send(0, 3);
        cluster.client().queues().bind(QueueBinding.of("orders", "placed"));

        cluster.advance(SOON);
        Publication placed = Publication.on("placed").payload(8).guarantee(Guarantee.AT_LEAST_ONCE);
        QueueMessage order = QueueMessage.of(9);
        for (ClusterNode node : cluster.nodes()) {
            QueueClient queues = node.client().queues();
            assertThatThrownBy(() -> queues.send("orders", order))
                    .isInstanceOf(MpregLimitException.class)
                    .hasMessageContaining("no application declares");
            assertThatThrownBy(() -> queues.sendVia("placed", order, SendStrategy.ROUND_ROBIN))
                    .isInstanceOf(MpregLimitException.class);
            queues.sendVia("placed", order.guarantee(Guarantee.BROADCAST), SendStrategy.FANOUT_ALL);
            node.client().topics().publish(placed.guarantee(Guarantee.EXACTLY_ONCE));
            commit(node, deferred.publish(placed));
        }
        for (ClusterNode node : cluster.nodes()) {
            assertThatThrownBy(() -> commit(node, deferred.send("orders", order)))
                    .hasMessageContaining("no application declares");
        }

        assertThat(orphans())
                .filteredOn(alert -> alert.subject().equals("orders"))
                .singleElement()
                .satisfies(
                        alert ->
                                assertThat(alert.message()).contains("room is " + 3 * nodes + "."));
        cluster.node("a").restartWith(Old.class);
        cluster.advance(SOON);
        send(10, 11);
        assertThat(cluster.node("a").bean(Old.class).orders).containsExactly(0, 1, 2, 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "auto"})
    void aCommitThatOverfillsAnOrphanStopsNoFanOut(String replicas) {
        start(3, "0.5", replicas);
        cluster.client().queues().bind(QueueBinding.of("orders", "placed"));
        cluster.nodes().forEach(node -> node.restartWith(Elsewhere.class));
        cluster.advance(SOON);
        String owner =
                cluster.client().queues().info("orders").orElseThrow().leader().orElseThrow();
        ClusterNode sender = cluster.node(owner.equals("a") ? "b" : "a");
        sender.client().queues().send("orders", 0);
        sender.client().queues().send("orders", 1);
        commit(
                sender,
                deferred.send("orders", QueueMessage.of(2)),
                deferred.send("orders", QueueMessage.of(3)));

        Publication placed = Publication.on("placed").payload(8).guarantee(Guarantee.AT_LEAST_ONCE);
        for (int i = 0; i < 5; i++) {
            sender.client().topics().publish(placed);
            sender.client().queues().sendVia("placed", QueueMessage.of(8), SendStrategy.FANOUT_ALL);
            commit(sender, deferred.publish(placed));
        }
        assertThatThrownBy(() -> commit(sender, deferred.send("orders", QueueMessage.of(9))))
                .hasMessageContaining("no application declares");

        cluster.node("c").restartWith(Old.class);
        cluster.advance(SOON);
        commit(sender, deferred.send("orders", QueueMessage.of(4)));
        cluster.advance(SOON);
        assertThat(cluster.node("c").bean(Old.class).orders).containsExactly(0, 1, 2, 3, 4);
    }
}
