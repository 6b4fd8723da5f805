package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application that starts on the first node to come back, while the two others are still down.
 */
@Tag("slow")
class StartBeforeJoinTest {

    @Singleton
    public static class Shop {
        @Inject MpregClient mpreg;
    }

    @Singleton
    @MpregBinding(queue = "audit", patterns = "shop.#")
    public static class Audit {
        @MpregConsumer(queue = "mail", maxRetries = 17)
        public void mail(String text) {}
    }

    private final TestCluster cluster =
            TestCluster.start(3, Map.of("mpreg.cluster.without-majority", "refuse"));
    private final ClusterNode first = cluster.node("a");
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private MpregClient mpreg;

    @BeforeEach
    void startAlone() {
        cluster.nodes().forEach(ClusterNode::kill);
        first.restartWith(Shop.class);
        mpreg = first.bean(Shop.class).mpreg;
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void join() {
        cluster.node("b").restart();
        cluster.node("c").restart();
        cluster.advance(Duration.ofSeconds(10));
    }

    private void consume(String group) {
        mpreg.queues()
                .consume(
                        ConsumerSpec.of("orders").group(group).autoAck(true),
                        String.class,
                        delivery -> heard.add(group));
    }

    private List<String> waiting(String queue) {
        return mpreg.queues().browse(queue, 9).stream()
                .map(message -> message.payload().text())
                .toList();
    }

    private String alerts() {
        return mpreg.monitor().alerts().toString();
    }

    private void publish(String topic) {
        mpreg.topics()
                .publish(Publication.on(topic).payload(topic).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    @Test
    void newNamesAndGroupsGetTheMessagesThatFollowedThem() {
        mpreg.queues().create(QueueSpec.named("orders"));
        mpreg.queues().bind(QueueBinding.of("orders", "shop.#"));
        List.of("billing", "archive").forEach(this::consume);
        mpreg.topics()
                .subscribe(
                        SubscriptionSpec.of("shop.#").durable("audit").persistent(true),
                        String.class,
                        message -> heard.add("audit"));
        publish("shop.opened");
        join();
        assertThat(heard).containsExactlyInAnyOrder("billing", "archive", "audit");
    }

    @Test
    void aDeclarationInCodeWaitsForTheJoin() {
        List<DurableReceiver> all =
                List.of(
                        DurableReceiver.function("tax"),
                        DurableReceiver.group("orders", "billing"),
                        DurableReceiver.name("audit"));
        mpreg.rpc().register(FunctionSpec.named("tax").topics("shop.#"), call -> 1);
        mpreg.declarations().declare(all.getFirst());
        mpreg.queues().create(QueueSpec.named("orders"));
        mpreg.topics()
                .subscribe(
                        SubscriptionSpec.of("shop.#").durable("audit").persistent(true),
                        String.class,
                        message -> {});
        all.forEach(mpreg.declarations()::declare);

        join();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(all).allMatch(mpreg.declarations()::remove);
    }

    @Test
    void theFirstOperationMayBeAsynchronous() {
        CompletionStage<?> sent = mpreg.queues().sendAsync("orders", QueueMessage.of(1));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(sent).isCompleted();
        join();
        assertThat(cluster.client().queues().browse("orders", 9)).hasSize(1);
    }

    @Test
    void declarationsOutliveTheirApplicationAndNode() {
        SubscriptionSpec audit = SubscriptionSpec.of("shop.#").durable("audit").persistent(true);
        for (String queue : List.of("orders", "copies")) {
            mpreg.queues().create(QueueSpec.builder(queue).maxRetries(17).build());
            mpreg.queues().bind(QueueBinding.of(queue, "shop.#"));
        }
        List<String> groups = List.of("billing", "archive");
        groups.forEach(this::consume);
        mpreg.topics().subscribe(audit, String.class, message -> {});
        publish("shop.opened");
        mpreg.queues().send("copies", "sent");

        first.kill();
        first.restartWith(Shop.class);
        join();
        mpreg = first.bean(Shop.class).mpreg;
        groups.forEach(this::consume);
        mpreg.topics().subscribe(audit, String.class, message -> heard.add("audit"));
        cluster.advance(Duration.ofSeconds(1));

        assertThat(heard).containsExactlyInAnyOrder("billing", "archive", "audit");
        assertThat(waiting("copies")).containsExactly("\"shop.opened\"", "\"sent\"");
        assertThat(mpreg.queues().info("copies").orElseThrow().settings().maxRetries())
                .isEqualTo(17);
    }

    @Test
    void annotationsOutliveTheirApplicationAndNode() {
        first.kill();
        first.restartWith(Shop.class, Audit.class);
        mpreg = first.bean(Shop.class).mpreg;
        publish("shop.opened");
        mpreg.queues().send("mail", 1);

        first.kill();
        first.restartWith(Shop.class);
        join();

        mpreg = first.bean(Shop.class).mpreg;
        assertThat(waiting("audit")).containsExactly("\"shop.opened\"");
        assertThat(waiting("mail")).containsExactly("1");
        assertThat(mpreg.queues().info("mail").orElseThrow().settings().maxRetries()).isEqualTo(17);
    }

    @Test
    void aMarkedSendFollowsAMarkedPublicationThatHasToWait() {
        mpreg.queues().create(QueueSpec.named("mail"));
        mpreg.queues().create(QueueSpec.builder("orders").replicas(3).build());
        List.of("mail", "orders")
                .forEach(queue -> mpreg.queues().bind(QueueBinding.of(queue, "shop.#")));
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());

        commitMarked(
                operations.publish(
                        Publication.on("shop.opened")
                                .payload(1)
                                .guarantee(Guarantee.AT_LEAST_ONCE)));
        commitMarked(operations.send("mail", QueueMessage.of(2)));
        cluster.node("b").restart();
        cluster.advance(Duration.ofMinutes(1));
        commitMarked(operations.send("mail", QueueMessage.of(3)));
        cluster.node("c").restart();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(waiting("mail")).containsExactly("1", "2", "3");
    }

    private void commitMarked(DeferredOperation operation) {
        mpreg.transactions()
                .execute(
                        operation.id(),
                        new TransactionWork(
                                List.of(EarlyOperations.mark(operation, Optional.empty())),
                                List.of()));
    }

    @Test
    void aQueueThatHasToWaitHoldsBackOnlyItsOwnMessages() {
        mpreg.queues().create(QueueSpec.builder("orders").replicas(3).build());
        mpreg.queues().send("orders", 1);
        mpreg.queues().send("mail", 1);
        cluster.node("b").restart();
        cluster.advance(Duration.ofMinutes(2));
        mpreg.queues().send("orders", 2);
        mpreg.queues().send("mail", 2);

        assertThat(waiting("mail")).containsExactly("1", "2");
        DeferredOperation row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC())
                        .send("orders", QueueMessage.of(3));
        assertThat(mpreg.transactions().deliver(List.of(row))).containsOnlyKeys(row.id());
        assertThat(alerts()).contains("the creation of queue orders");

        cluster.node("c").restart();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(waiting("orders")).containsExactly("1", "2");
        assertThat(mpreg.queues().info("orders").orElseThrow().settings().replicas()).isEqualTo(3);
        assertThat(alerts()).doesNotContain("the creation");
    }

    @Test
    void aPublicationWhoseBindingIsRefusedBecomesADeadLetter() {
        mpreg.queues().bind(QueueBinding.of("missing", "shop.#"));
        publish("shop.opened");
        publish("for.nobody");

        join();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(first.client().queues().deadLetters("unroutable", 9))
                .map(letter -> letter.payload().text())
                .containsExactly("\"shop.opened\"");
        assertThat(alerts()).contains("the binding of queue missing");
    }

    @Test
    void sendsKeepTheirOrderOnOneNodeOfAPair() {
        cluster.close();
        try (TestCluster pair = TestCluster.start(2, Map.of("mpreg.queue.owner-wait", "1s"))) {
            pair.nodes().forEach(ClusterNode::kill);
            pair.node("a").restartWith(Shop.class);
            mpreg = pair.node("a").bean(Shop.class).mpreg;
            mpreg.queues().create(QueueSpec.named("orders"));
            publish("shop.opened");
            mpreg.queues().send("orders", 1);
            pair.advance(Duration.ofMinutes(1));
            mpreg.queues().send("orders", 2);

            assertThat(waiting("orders")).containsExactly("1", "2");
        }
    }

    @Test
    void noSendOvertakesOneThatAnotherApplicationHoldsBack() {
        Runnable release = ((EarlyDeclarer) first.client().transactions()).holdEarlyMessages();
        mpreg.queues().send("orders", 1);
        join();
        mpreg.queues().send("orders", 2);
        release.run();
        mpreg.queues().send("orders", 3);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.client().queues().browse("orders", 9))
                .map(message -> message.payload().text())
                .containsExactly("1", "2", "3");
    }
}
