package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The copies that a bound temporary queue of node a gets, which no other queue or sender feels. */
class TemporaryCopiesTest {
    private static final QueueMessage MESSAGE = QueueMessage.of(Payload.json("0"));
    private static final Publication PLAIN = Publication.on("t.a").payload(Payload.json("0"));
    private static final Publication KEPT = PLAIN.guarantee(Guarantee.AT_LEAST_ONCE);

    private int ids;

    private static TemporaryQueue bound(QueueClient owner, int depth) {
        TemporaryQueue queue = owner.createTemporary(QueueType.FIFO);
        owner.configure(QueueSpec.builder(queue.name()).maxDepth(depth).build());
        owner.bind(QueueBinding.of(queue.name(), "t.#").all(true));
        return queue;
    }

    private static SimulatedNodes withWork(String... members) {
        SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory().start(members);
        nodes.client("a").queues().create(QueueSpec.named("work"));
        nodes.client("a").queues().bind(QueueBinding.of("work", "t.#"));
        return nodes;
    }

    private Ulid id() {
        return new Ulid(1, ++ids);
    }

    private void commit(MpregClient client, DeferredOperation operation) {
        client.transactions().execute(id(), new TransactionWork(List.of(operation), List.of()));
    }

    private DeferredOperation routed(QueueMessage message) {
        return new DeferredOperation.SendVia(id(), "t.a", message, SendStrategy.ROUND_ROBIN, true);
    }

    @Test
    void itTakesNoShareUnderAnyStrategyLimitOrPolicy() {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.max-fan-out", "1")) {
            String name = bound(lab.at("a"), 100).name();
            fails(ErrorCode.NOT_FOUND, () -> lab.route("a", "t.a", SendStrategy.FANOUT_ALL));
            lab.create("c", "work", "t.#");
            lab.client("a").routing().put(RoutePolicy.of("near", "t.#").preferLocal(true));
            for (SendStrategy strategy : SendStrategy.values()) {
                for (String node : List.of("a", "b")) {
                    assertThat(lab.route(node, "t.a", strategy).queues())
                            .containsExactly("work", name);
                }
            }
            assertThat(lab.waiting("a", "work")).hasSize(10);
            assertThat(lab.waiting("a", name)).hasSize(10);
        }
    }

    @Test
    void aSendWithoutAMatchIsADeadLetterAllTheSame() {
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.no-match", "DEAD_LETTER")) {
            String name = bound(lab.at("a"), 100).name();
            lab.route("b", "t.a", SendStrategy.ROUND_ROBIN);
            assertThat(lab.at("a").deadLetters("unroutable", 9)).hasSize(1);
            assertThat(lab.waiting("a", name)).hasSize(1);
        }
    }

    @Test
    void aCopyThatDoesNotFitEndsItAndFailsNobody() {
        List<Consumer<MpregClient>> ways =
                List.of(
                        client -> client.topics().publish(PLAIN),
                        client -> client.topics().publish(KEPT),
                        client -> client.queues().sendVia("t.a", MESSAGE, SendStrategy.ROUND_ROBIN),
                        client -> commit(client, new DeferredOperation.Publish(id(), KEPT)),
                        client -> commit(client, routed(MESSAGE)));
        try (SimulatedNodes nodes = withWork("a", "b", "c")) {
            QueueClient owner = nodes.client("a").queues();
            for (String node : List.of("a", "b")) {
                MpregClient sender = nodes.client(node);
                for (Consumer<MpregClient> way : ways) {
                    TemporaryQueue queue = bound(owner, 1);
                    way.accept(sender);
                    nodes.advance(Duration.ofMillis(100));
                    fails(
                            ErrorCode.LIMIT_REACHED,
                            () -> sender.queues().send(queue.name(), MESSAGE.topic("t.a")));
                    assertThat(queue.ended()).isNotDone();

                    way.accept(sender);
                    way.accept(sender);
                    nodes.advance(Duration.ofMillis(100));
                    fails(
                            ErrorCode.LIMIT_REACHED,
                            () -> queue.ended().toCompletableFuture().getNow(null));
                    assertThat(owner.info(queue.name())).isEmpty();
                }
            }
            assertThat(owner.browse("work", 99)).hasSize(2 * 4 * 3);
        }
    }

    @Test
    void aCopyBehindARefusedMessageOfACommitEndsItToo() {
        try (SimulatedNodes nodes = withWork("a", "b", "c")) {
            TemporaryQueue queue = bound(nodes.client("a").queues(), 1);
            MpregClient sender = nodes.client("b");
            commit(sender, new DeferredOperation.Send(id(), queue.name(), MESSAGE));
            commit(sender, new DeferredOperation.Send(id(), queue.name(), MESSAGE));
            nodes.advance(Duration.ofSeconds(1));
            assertThat(queue.ended()).isNotDone();

            commit(sender, new DeferredOperation.Publish(id(), KEPT));
            nodes.advance(Duration.ofSeconds(1));
            fails(ErrorCode.LIMIT_REACHED, () -> queue.ended().toCompletableFuture().getNow(null));
        }
    }

    @Test
    void aTransactionFeelsNeitherItsRoomNorItsGuaranteeAndARollbackLeavesIt() {
        try (SimulatedNodes nodes = withWork("a")) {
            MpregClient client = nodes.client("a");
            TemporaryQueue queue = bound(client.queues(), 1);
            client.queues()
                    .bind(
                            QueueBinding.of(queue.name(), "t.#")
                                    .guarantee(Guarantee.FIRE_AND_FORGET));
            client.queues().send(queue.name(), MESSAGE);
            Ulid transaction = id();
            client.transactions()
                    .prepare(transaction, List.of(routed(MESSAGE.delay(Duration.ofSeconds(1)))));
            client.transactions().rollback(transaction);
            nodes.advance(Duration.ofMillis(100));
            assertThat(queue.ended()).isNotDone();
        }
    }
}
