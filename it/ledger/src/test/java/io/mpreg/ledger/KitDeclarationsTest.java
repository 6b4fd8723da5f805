package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.annotation.Priority;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The declarations of an application, which exist before its first message leaves. */
class KitDeclarationsTest {
    private static final Map<String, String> OUTBOX = Site.applicationKeys("0.5", "jdbc/shop");
    private static final List<String> DURABLE =
            List.of("billing", "archive", "reader", "replayer", "packer", "checker", "name");

    @ApplicationScoped
    static class Desk {
        @Inject MpregClient mpreg;

        @Transactional
        void commit(Consumer<MpregClient> work) {
            work.accept(mpreg);
        }

        void sendEverything() {
            mpreg.queues().send("orders", 1);
            mpreg.queues().send("history", 1);
            mpreg.topics().publish(placed());
        }
    }

    private static Publication placed() {
        return Publication.on("orders.placed").payload(1).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    @ApplicationScoped
    static class Durable {
        private final List<String> seen = new CopyOnWriteArrayList<>();

        List<String> seen() {
            return seen;
        }

        @MpregConsumer(queue = "orders", group = "billing")
        public void bill(int order) {
            seen.add("billing");
        }

        @MpregConsumer(queue = "orders", group = "archive")
        public void archive(int order) {
            seen.add("archive");
        }

        @MpregConsumer(queue = "history", group = "reader")
        @MpregStream(retainTime = "1d", from = "FIRST")
        public void read(int order) {
            seen.add("reader");
        }

        @MpregConsumer(queue = "history", group = "replayer")
        @MpregStream(from = "NEXT")
        public void replay(int order) {
            seen.add("replayer");
        }

        @MpregConsumer(queue = "parcels", group = "packer")
        @MpregBinding(patterns = "orders.*")
        public void pack(int order) {
            seen.add("packer");
        }

        @MpregConsumer(queue = "parcels", group = "checker")
        public void check(int order) {
            seen.add("checker");
        }

        @MpregSubscribe("orders.#")
        @SubscriptionOptions(durable = "audit", persistent = true)
        public void audit(int order) {
            seen.add("name");
        }
    }

    @ApplicationScoped
    static class Functions {
        @Inject Durable log;

        @MpregFunction(value = "tax", topics = "*.placed")
        public void tax(int order) {
            log.seen().add("by topic");
        }

        @MpregFunction("ship")
        public void ship(int order) {
            log.seen().add("step");
        }
    }

    /** Sends before MPREG has registered any method, and waits until the relay has been at it. */
    @ApplicationScoped
    static class Early {
        @Inject Desk desk;
        @Inject MpregClient mpreg;

        void start(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
            mpreg.queues().create(QueueSpec.named("marker"));
            desk.commit(
                    joined -> {
                        desk.sendEverything();
                        joined.rpc().submit(RpcRequest.of(Command.of("ship", "ship", 1)));
                        joined.queues().send("marker", 1);
                    });
            assertThat(gets(mpreg, "marker", Duration.ofSeconds(5))).isTrue();
        }
    }

    private static boolean gets(MpregClient mpreg, String queue, Duration patience) {
        try (PullConsumer<Integer> source =
                mpreg.queues().openPull(ConsumerSpec.of(queue), Integer.class)) {
            return source.take(patience).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox", "JOIN", "IGNORE"})
    void whatIsSentBeforeTheStartReachesEveryDurableReceiver(String mode) {
        assertThat(seenAfterStart(mode, Durable.class, Early.class))
                .containsExactlyInAnyOrderElementsOf(DURABLE);
    }

    private static List<String> seenAfterStart(String mode, Class<?> receivers, Class<?> sender) {
        Map<String, String> keys =
                mode.equals("outbox")
                        ? OUTBOX
                        : Map.of(
                                "mpreg.client.compatibility",
                                "0.5",
                                "mpreg.client.transactions",
                                mode);
        Class<?>[] beans =
                Stream.of(KitOutboxTest.Shop.class, Desk.class, Durable.class, receivers, sender)
                        .distinct()
                        .toArray(Class<?>[]::new);
        try (TestNode node = TestNode.start(keys, beans)) {
            node.advance(Duration.ofSeconds(3));
            return node.bean(Durable.class).seen();
        }
    }

    /** The receivers of messages that reach only those who are attached. */
    @ApplicationScoped
    static class Attached {
        @Inject Durable log;

        @MpregConsumer(queue = "news", group = "left")
        public void left(int item) {
            log.seen().add("left");
        }

        @MpregConsumer(queue = "news", group = "right")
        public void right(int item) {
            log.seen().add("right");
        }

        @MpregConsumer(queue = "flashes", group = "upper")
        @MpregBinding(patterns = "flash", guarantee = Guarantee.BROADCAST)
        public void upper(int item) {
            log.seen().add("upper");
        }

        @MpregConsumer(queue = "flashes", group = "lower")
        public void lower(int item) {
            log.seen().add("lower");
        }

        @MpregConsumer(queue = "ticks")
        public void tick(int item) {
            log.seen().add("tick");
        }

        @MpregSubscribe("rumour")
        public void hear(int item) {
            log.seen().add("rumour");
        }

        static void send(MpregClient mpreg) {
            mpreg.queues().send("news", QueueMessage.of(1).guarantee(Guarantee.BROADCAST));
            mpreg.queues().sendVia("flash", 1);
            mpreg.queues().send("ticks", QueueMessage.of(1).guarantee(Guarantee.FIRE_AND_FORGET));
            mpreg.topics().publish("rumour", 1);
        }
    }

    @ApplicationScoped
    static class Crier {
        @Inject Desk desk;
        @Inject MpregClient mpreg;

        void start(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
            desk.commit(Attached::send);
            letTimePass(mpreg);
        }
    }

    private static void letTimePass(MpregClient mpreg) {
        mpreg.queues().create(QueueSpec.named("empty"));
        assertThat(gets(mpreg, "empty", Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void aRowThatReachesOnlyAttachedReceiversWaitsForThoseOfItsApplication() {
        assertThat(seenAfterStart("outbox", Attached.class, Crier.class))
                .containsExactlyInAnyOrder("left", "right", "upper", "lower", "tick", "rumour");
    }

    @ApplicationScoped
    static class Results {
        @Inject Durable log;

        @MpregConsumer(queue = "ends", group = "first")
        public void first(RpcResult result) {
            log.seen().add("first");
        }

        @MpregConsumer(queue = "ends", group = "second")
        public void second(RpcResult result) {
            log.seen().add("second");
        }

        @MpregFunction("own")
        public void own() {
            log.seen().add("own step");
        }
    }

    @ApplicationScoped
    static class Submitter {
        @Inject Desk desk;
        @Inject MpregClient mpreg;

        void start(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
            mpreg.rpc().register(FunctionSpec.named("present"), call -> 1);
            desk.commit(
                    joined -> {
                        joined.rpc().submit(RpcRequest.of(Command.of("step", "own")));
                        joined.rpc()
                                .submit(
                                        RpcRequest.of(Command.of("step", "present"))
                                                .onEnd(EndTarget.queue("ends")));
                    });
            letTimePass(mpreg);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox", "JOIN", "IGNORE"})
    void aWorkflowFindsItsStepsAndTheReceiversOfItsEnd(String mode) {
        assertThat(seenAfterStart(mode, Results.class, Submitter.class))
                .containsExactlyInAnyOrder("own step", "first", "second");
    }

    @ApplicationScoped
    static class Doomed {
        @Inject Desk desk;

        void start(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
            desk.commit(
                    joined -> {
                        joined.topics().publish(placed());
                        assertThat(joined.queues().list()).contains("parcels");
                    });
        }
    }

    /** A server of another version may take the row over, and would not make them. */
    @Test
    void theDeclarationsOfAPublicationPrecedeItsCommit() {
        assertThat(seenAfterStart("outbox", Durable.class, Doomed.class))
                .containsExactlyInAnyOrder("packer", "checker", "name");
    }

    @MessageDriven(
            activationConfig =
                    @ActivationConfigProperty(
                            propertyName = "subscriptionDurability",
                            propertyValue = "Durable"))
    static class Driven {}

    private static TestNode startBesideAnAdapter() {
        MessageDrivenBeans.adapterStarted();
        try {
            return TestNode.start(
                    OUTBOX, KitOutboxTest.Shop.class, Desk.class, Durable.class, Driven.class);
        } finally {
            MessageDrivenBeans.adapterStopped();
        }
    }

    private static List<String> seenAfterAPublication(TestNode node) {
        node.bean(Desk.class).commit(joined -> joined.topics().publish(placed()));
        node.advance(Duration.ofSeconds(10));
        return node.bean(Durable.class).seen();
    }

    @Test
    void aPublicationWaitsUntilAMessageDrivenBeanHasItsSubscription() {
        try (TestNode node = startBesideAnAdapter()) {
            List<String> seen = seenAfterAPublication(node);
            assertThat(seen).isEmpty();

            CompletableFuture<Void> answered = new CompletableFuture<>();
            MessageDrivenBeans.activated(
                    new MessageDrivenBeans.Activated(
                            Driven.class, "orders.placed", true, () -> seen.add("open"), answered));
            node.advance(Duration.ofSeconds(10));
            assertThat(seen).containsExactly("open");

            answered.complete(null);
            node.advance(Duration.ofSeconds(10));
            assertThat(seen).contains("name");
        }
    }

    @Test
    void aBeanThatIsNeverActivatedHoldsNothingAfterAMinuteOrWithoutAnAdapter() {
        try (TestNode node = startBesideAnAdapter()) {
            node.advance(Duration.ofMinutes(1));
            assertThat(seenAfterAPublication(node)).contains("name");
        }
        assertThat(seenAfterStart("outbox", Driven.class, Early.class)).contains("name");
    }

    @ApplicationScoped
    static class Reader {
        @Inject Desk desk;
        @Inject Durable log;
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "foreign")
        @MpregBinding(patterns = "orders.*")
        @MpregStream(from = "NEXT")
        public void read(int order) {
            log.seen().add("foreign " + order);
        }

        void start(@Observes Startup event) {
            assertThatThrownBy(() -> mpreg.queues().send("foreign", 1))
                    .hasMessageContaining("stream 'foreign' does not exist");
            desk.commit(
                    joined -> {
                        joined.queues().send("foreign", 2);
                        joined.topics().publish(placed());
                    });
        }
    }

    @Test
    void noSendCreatesAQueueInThePlaceOfAStreamThatOthersDefine() {
        try (TestNode node =
                TestNode.start(
                        OUTBOX,
                        KitOutboxTest.Shop.class,
                        Desk.class,
                        Durable.class,
                        Reader.class)) {
            node.advance(Duration.ofMinutes(2));
            assertThat(node.client().queues().list()).doesNotContain("foreign");
            assertThat(node.bean(Durable.class).seen())
                    .containsExactlyInAnyOrder("packer", "checker", "name");
            assertThat(node.takeFailures()).isNotEmpty();

            node.client()
                    .queues()
                    .create(QueueSpec.builder("foreign").retainTime(Duration.ofDays(1)).build());
            node.advance(Duration.ofSeconds(40));
            assertThat(node.bean(Durable.class).seen()).containsOnlyOnce("foreign 2");
        }
    }

    @Test
    void aRowForAFunctionWaitsUntilTheApplicationHasStarted() {
        try (TestNode node =
                TestNode.start(
                        OUTBOX,
                        KitOutboxTest.Shop.class,
                        Desk.class,
                        Durable.class,
                        Functions.class,
                        Early.class)) {
            node.advance(Duration.ofSeconds(3));
            assertThat(node.bean(Durable.class).seen())
                    .containsAll(DURABLE)
                    .containsOnlyOnce("by topic", "step");
        }
    }

    @ApplicationScoped
    static class Impatient {
        @Inject Desk desk;
        @Inject MpregClient mpreg;

        void start(@Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event) {
            mpreg.queues().create(QueueSpec.named("own"));
            mpreg.queues().bind(QueueBinding.of("own", "orders.placed"));
            desk.commit(joined -> joined.topics().publish(placed()));
            assertThat(gets(mpreg, "own", Duration.ofSeconds(50))).isFalse();
            assertThat(gets(mpreg, "own", Duration.ofSeconds(20))).isTrue();
        }
    }

    @Test
    void startupCodeThatAwaitsSuchARowGetsItAfterAMinute() {
        TestNode.start(
                        OUTBOX,
                        KitOutboxTest.Shop.class,
                        Desk.class,
                        Durable.class,
                        Functions.class,
                        Impatient.class)
                .close();
    }

    @ApplicationScoped
    static class Parking {
        @Inject MpregClient mpreg;

        void start(@Observes Startup event) {
            mpreg.queues().send("history", QueueMessage.of(1).park(true));
        }
    }

    @Test
    void groupsThatExistLetASendParkWhileTheirQueueIsAway() {
        try (TestCluster cluster = TestCluster.start(3, Map.of())) {
            cluster.node("c").restartWith(Durable.class);
            assertThat(cluster.ownerOf("history").id()).isEqualTo("c");
            cluster.node("a").stop();
            cluster.node("c").kill();
            cluster.node("a").restartWith(Durable.class, Parking.class);
            assertThat(cluster.node("a").client().queues().browse("mpreg.parked.history", 10))
                    .hasSize(1);
            cluster.takeFailures();
        }
    }

    @ApplicationScoped
    static class Hindered {
        @Inject Desk desk;
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "copied")
        @MpregReplicas(3)
        public void needsMoreNodes(int order) {}

        @MpregConsumer(queue = "plain")
        @MpregStream(from = "FIRST")
        public void isRefused(int order) {}

        void start(@Observes Startup event) {
            mpreg.queues().create(QueueSpec.named("plain"));
            desk.commit(
                    joined ->
                            List.of("copied", "plain", "other")
                                    .forEach(queue -> joined.queues().send(queue, 1)));
        }
    }

    @Test
    void aDeclarationThatHasToWaitHoldsOnlyItsOwnRowsAndARefusedOneNone() {
        try (TestCluster cluster = TestCluster.start(3, OUTBOX)) {
            ClusterNode node = cluster.node("a");
            cluster.node("c").stop();
            node.restartWith(KitOutboxTest.Shop.class, Desk.class, Hindered.class);
            cluster.advance(Duration.ofMinutes(2));
            assertThat(node.client().queues().list()).containsExactlyInAnyOrder("plain", "other");
            assertThat(node.client().queues().info("plain").orElseThrow().stats().sent()).isOne();

            cluster.node("c").restart();
            cluster.advance(Duration.ofSeconds(20));
            var copied = node.client().queues().info("copied").orElseThrow();
            assertThat(copied.settings().replicas()).isEqualTo(3);
            assertThat(copied.stats().sent()).isOne();
            assertThat(cluster.takeFailures()).isNotEmpty();
        }
    }
}
