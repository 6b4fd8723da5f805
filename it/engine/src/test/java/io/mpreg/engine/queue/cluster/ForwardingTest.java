package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Operations on a queue of another node. */
@Tag("slow")
class ForwardingTest {
    private final OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.no-match", "dead_letter");
    private final QueueClient b = lab.at("b");

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void nodesThatCreateOneNameAtOnceGetOneQueue() {
        var sends =
                OwnerSteps.IDS.stream()
                        .map(id -> lab.at(id).sendAsync("q", QueueMessage.of(1)))
                        .toList();
        while (!sends.stream().allMatch(one -> one.toCompletableFuture().isDone())) {
            lab.pass(1);
            assertThat(lab.holders("q")).hasSizeLessThan(2);
        }
        assertThat(lab.waiting("c", "q")).hasSize(3);
        assertThat(b.create(QueueSpec.named("q"))).isFalse();
    }

    @Test
    @Timeout(60)
    void aQueueThatIsListedIsNeverSaidNotToExist() {
        QueueClient a = lab.at("a");
        for (int round = 0; round < 100; round++) {
            String name = "q" + round;
            // Another thread looks at the moment at which the definition arrives.
            var browsed =
                    CompletableFuture.supplyAsync(
                            () -> {
                                while (!a.list().contains(name)) {
                                    Thread.onSpinWait();
                                }
                                return a.browse(name, 1);
                            },
                            task -> new Thread(task).start());
            lab.create("a", name);
            assertThat(lab.blocking(browsed::join)).isEmpty();
            a.delete(name);
        }
    }

    @Test
    void everyOperationActsAtTheOwner() {
        lab.create("a", "q");
        assertThat(b.list()).containsExactly("q");
        assertThat(lab.owner("b", "q")).isEqualTo("a");
        assertThat(
                        b.configure(
                                QueueSpec.builder("q")
                                        .maxDepth(3_000)
                                        .backoff(Duration.ofDays(1))
                                        .build()))
                .isEqualTo(lab.at("a").info("q").orElseThrow().settings());
        lab.send("b", "q", 0, 3_000);
        assertThat(lab.waiting("c", "q")).isEqualTo(numbers(0, 3_000));
        assertThat(fails(ErrorCode.LIMIT_REACHED, () -> b.send("q", 1)).details())
                .containsEntry("queue", "q")
                .containsKey("retryAfterMs");
        fails(
                ErrorCode.CONFLICT,
                () -> b.configure(QueueSpec.builder("q").type(QueueType.PRIORITY).build()));
        b.pause("q");
        assertThat(lab.at("a").info("q").orElseThrow().paused()).isTrue();
        b.resume("q");
        assertThat(b.info("q").orElseThrow().paused()).isFalse();
        assertThat(b.purge("q")).isEqualTo(3_000);
        assertThat(b.delete("q")).isTrue();
        assertThat(lab.at("c").info("q")).isEmpty();
        assertThat(b.delete("q")).isFalse();
        fails(ErrorCode.NOT_FOUND, () -> b.purge("q"));
        fails(ErrorCode.BAD_REQUEST, () -> b.send("no name", 1));
    }

    @Test
    void aPageEndsWhereItsReaderStops() {
        lab.create("a", "q");
        List<Ulid> sent =
                numbers(0, 5).stream()
                        .map(n -> b.send("q", new Payload("x/y", new byte[400_000])).messageId())
                        .toList();
        List<Ulid> read = new ArrayList<>();
        Optional<String> cursor =
                ((NodeQueueClient) b)
                        .browse(
                                new QueuePage("q", 9, Optional.empty()),
                                one -> read.size() < 4 && read.add(one.messageId()));
        assertThat(
                        ((NodeQueueClient) b)
                                .browse(
                                        new QueuePage("q", 9, cursor),
                                        one -> read.add(one.messageId())))
                .isEmpty();
        assertThat(read).isEqualTo(sent);
    }

    @Test
    void optionsKeepTheirMeaningBetweenDifferentClocks() {
        lab.at("a").create(QueueSpec.builder("q").dedupe(Dedupe.ID).build());
        SendReceipt first =
                b.send("q", QueueMessage.of(1).delay(Duration.ofSeconds(3)).dedupeId("k"));
        SendReceipt second = lab.at("c").send("q", QueueMessage.of(2).dedupeId("k"));
        assertThat(second.duplicate()).isTrue();
        assertThat(second.messageId()).isEqualTo(first.messageId());
        b.send("q", QueueMessage.of(3).timeToLive(Duration.ofSeconds(1)));
        lab.pass(2_000);
        List<Integer> got = lab.consume("c", ConsumerSpec.of("q"));
        assertThat(got).isEmpty();
        lab.pass(1_000);
        assertThat(got).containsExactly(1);
    }

    @Test
    void deadLettersAreRedrivenToAQueueOfAThirdNode() {
        lab.create("a", "q");
        lab.create("c", "other");
        b.consume("q", Integer.class, delivery -> delivery.nack(Refusal.deadLetter("bad")));
        List<Ulid> ids = lab.send("b", "q", 0, 3).stream().map(SendReceipt::messageId).toList();
        lab.pass(50);
        assertThat(b.deadLetter("q", ids.get(1)).orElseThrow().reason()).isEqualTo("bad");
        fails(ErrorCode.NOT_FOUND, () -> b.redrive("q", RedriveSpec.all().to("none")));
        assertThat(
                        lab.await(
                                b.redriveAsync(
                                        "q",
                                        RedriveSpec.of(ids.subList(0, 2))
                                                .to("other")
                                                .ratePerSecond(5))))
                .isEqualTo(2);
        assertThat(lab.waiting("b", "other")).containsExactly(0, 1);
        lab.lose("c");
        fails(ErrorCode.UNAVAILABLE, () -> b.redrive("q", RedriveSpec.all().to("other")));
        assertThat(b.purgeDeadLetters("q")).isOne();
    }

    @Test
    void allStrategiesReachQueuesAnywhere() {
        OwnerSteps.IDS.forEach(id -> lab.create(id, id, "t.*"));
        b.bind(new QueueBinding("c", List.of("t.*"), 5, 1, true));
        assertThat(lab.route("a", "t.x", SendStrategy.FANOUT_ALL).queues())
                .containsExactly("c", "a", "b");
        assertThat(routed(3, SendStrategy.ROUND_ROBIN)).containsExactly("c", "a", "b");
        assertThat(routed(30, SendStrategy.RANDOM_SELECTION)).containsOnly("a", "b", "c");
        assertThat(routed(3, SendStrategy.PRIORITY_WEIGHTED)).containsOnly("c");
        lab.send("c", "c", 0, 100);
        lab.send("a", "a", 0, 100);
        lab.pass(1_100);
        assertThat(routed(20, SendStrategy.LOAD_BALANCED)).containsOnly("b");
        lab.lose("c");
        assertThat(routed(6, SendStrategy.ROUND_ROBIN)).containsOnly("a", "b");
        assertThat(b.unbind("a", List.of())).isOne();
        assertThat(routed(2, SendStrategy.ROUND_ROBIN)).containsOnly("b");
    }

    private List<String> routed(int count, SendStrategy strategy) {
        return numbers(0, count).stream()
                .flatMap(n -> lab.route("a", "t.x", strategy).queues().stream())
                .toList();
    }

    @Test
    void unroutableMessagesOfAllNodesShareOneQueue() {
        DeferredOperations deferred =
                new DeferredOperations(Codecs.plain(), java.time.Clock.systemUTC());
        assertThat(
                        lab.client("c")
                                .transactions()
                                .deliver(
                                        List.of(
                                                deferred.sendVia(
                                                        "t",
                                                        QueueMessage.of(1),
                                                        SendStrategy.FANOUT_ALL))))
                .isEmpty();
        OwnerSteps.IDS.forEach(id -> lab.route(id, "t", SendStrategy.FANOUT_ALL));
        assertThat(b.deadLetters("unroutable", 9)).hasSize(4);
    }

    @Test
    void theOwnerJudgesTheCaller() {
        try (OwnerSteps secured = new OwnerSteps(1, "mpreg.transport.secured", "true")) {
            BiFunction<String, String, QueueClient> as =
                    (node, user) ->
                            secured.node(node)
                                    .queues()
                                    .client(
                                            new ClientContext(
                                                    new Caller(
                                                            "x",
                                                            user,
                                                            Set.of(),
                                                            Caller.Origin.REMOTE),
                                                    Codecs.plain(),
                                                    secured.node(node).gate(),
                                                    Runnable::run));
            as.apply("a", "ann").create(QueueSpec.named("q"));
            secured.stop("a");
            fails(ErrorCode.FORBIDDEN, () -> as.apply("c", "bob").delete("q"));
            assertThat(as.apply("c", "ann").delete("q")).isTrue();
        }
    }

    @Test
    void theGuaranteeIsTheSendersThenTheBindingsThenTheNodes() {
        try (OwnerSteps other =
                new OwnerSteps(
                        1,
                        "mpreg.queue.guarantee",
                        "exactly_once",
                        "mpreg.queue.strategy",
                        "round_robin")) {
            other.create("a", "q");
            other.at("b").bind(QueueBinding.of("q", "t").guarantee(Guarantee.BROADCAST));
            other.lose("a");
            other.rejoin("a");
            List<Integer> one = other.consume("b", ConsumerSpec.of("q"));
            List<Integer> two = other.consume("c", ConsumerSpec.of("q"));
            QueueClient c = other.at("c");
            assertThat(c.sendVia("t", 1).strategy()).isEqualTo(SendStrategy.ROUND_ROBIN);
            c.sendVia(
                    "t",
                    QueueMessage.of(2).guarantee(Guarantee.AT_LEAST_ONCE),
                    SendStrategy.FANOUT_ALL);
            c.send("q", QueueMessage.of(3).dedupeId("k"));
            c.send("q", QueueMessage.of(3).dedupeId("k"));
            DeferredOperation row =
                    new DeferredOperations(Codecs.plain(), java.time.Clock.systemUTC())
                            .sendVia("t", QueueMessage.of(4), SendStrategy.FANOUT_ALL)
                            .byDefaultStrategy();
            other.create("a", "z", "t");
            other.client("b")
                    .transactions()
                    .deliver(List.of(DeferredOperation.fromBytes(row.toBytes())));
            other.pass(50);
            assertThat(Stream.concat(one.stream(), two.stream()))
                    .containsExactlyInAnyOrder(1, 1, 2, 3, 4, 4);
            assertThat(other.waiting("a", "z")).isEmpty();
        }
    }

    @Test
    void theEventsOfAQueueReachAllNodes() {
        List<String> events = new ArrayList<>();
        lab.client("c")
                .topics()
                .subscribe("mpreg.queue.#", Payload.class, event -> events.add(event.topic()));
        lab.create("a", "q", "t");
        b.bind(QueueBinding.of("q", "t"));
        b.send("q", 1);
        b.unbind("q", List.of());
        b.unbind("q", List.of());
        lab.pass(50);
        assertThat(events)
                .containsExactly(
                        "mpreg.queue.q.bound", "mpreg.queue.q.enqueued", "mpreg.queue.q.unbound");
    }
}
