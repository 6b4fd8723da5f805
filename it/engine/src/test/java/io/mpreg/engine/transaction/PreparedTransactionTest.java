package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.CrashableNode.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.CommitTimes;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.transaction.RowDelivery;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of prepared transactions and outbox deliveries. */
class PreparedTransactionTest {
    private CrashableNode node = new CrashableNode();

    private void bind(String... queues) {
        for (String queue : queues) {
            node.client.queues().create(QueueSpec.named(queue));
            node.client.queues().bind(QueueBinding.of(queue, "orders.*"));
        }
    }

    @Test
    void prepareCommitAndDeliverTakeOneForceEach() {
        bind("a", "b");
        node.settle();
        long before = node.disk.status().forces();
        Ulid id = node.prepare(node.send("a", "1"), node.send("b", "2"), node.send("a", "3"));
        assertThat(node.disk.status().forces()).isEqualTo(before + 1);
        node.transactions.commit(id);
        node.settle();
        assertThat(node.disk.status().forces()).isEqualTo(before + 2);
        node.transactions.deliver(List.of(node.send("a", "4"), node.send("b", "5")));
        node.settle();
        assertThat(node.disk.status().forces()).isEqualTo(before + 3);
    }

    @Test
    void aPreparedMessageHoldsItsRoomAcrossARestart() {
        node.client.queues().create(QueueSpec.builder("a").maxDepth(1).build());
        assertFails(
                ErrorCode.LIMIT_REACHED,
                () -> node.prepare(node.send("a", "1"), node.send("a", "2")));
        node.transactions.check(node.send("a", "0"));
        node.transactions.rollback(node.prepare(node.send("a", "3")));
        Ulid id = node.prepare(node.send("a", "4"));
        node.restart();
        assertFails(ErrorCode.LIMIT_REACHED, () -> node.client.queues().send("a", "5"));
        node.transactions.commit(id);
        assertThat(node.waiting("a")).containsExactly("4");
        node.restart();
        node.client.queues().purge("a");
        node.client.queues().send("a", "6");
    }

    @Test
    void aDecisionCanBeRepeatedButNotReversed() {
        DeferredOperation first = node.send("a", "1");
        Ulid committed = node.prepare(first);
        Ulid dropped = node.prepare(node.send("a", "x"));
        node.transactions.prepare(committed, List.of(first, node.send("a", "2")));
        for (int i = 0; i < 2; i++) {
            assertThat(node.transactions.commit(committed)).isTrue();
            assertThat(node.transactions.rollback(dropped)).isTrue();
        }
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.commit(dropped));
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.rollback(committed));
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.prepare(dropped, List.of(first)));
        assertFails(ErrorCode.NOT_FOUND, () -> node.transactions.operations(dropped));
        assertThat(node.transactions.commit(node.deferred.nextId())).isFalse();
        assertThat(node.waiting("a")).containsExactly("1", "2");
        assertThat(node.metric("transactions.committed")).isOne();
    }

    @Test
    @Tag("slow")
    void tenThousandRollbacksLeaveNothing() {
        for (int i = 0; i < 10_000; i++) {
            node.transactions.rollback(node.prepare(node.send("a", "x")));
            node.settle();
        }
        assertThat(node.client.queues().info("a").orElseThrow().stats().sent()).isZero();
        assertThat(node.disk.status().liveRecords()).isOne();
        assertThat(node.metric("transactions.open")).isZero();
    }

    @Test
    void aTransactionIsListedWhenItIsOverdueOrItsApplicationStops() {
        node.prepare(node.send("a", "1"));
        node.advance(200);
        node.prepare(node.send("b", "2"));
        assertThat(node.transactions.undecided(10)).isEmpty();
        node.advance(101);
        assertThat(node.metric("transactions.undecided")).isOne();
        node.node.left("shop");
        assertThat(node.transactions.undecided(10))
                .extracting(UndecidedTransaction::targets)
                .containsExactly(List.of("a"), List.of("b"));
    }

    @Test
    void queuesAreChosenOnceAndACheckDoesNotAdvanceTheRotation() {
        bind("a", "b");
        List<Ulid> ids = new ArrayList<>();
        for (String text : List.of("1", "2")) {
            DeferredOperation one =
                    node.deferred.sendVia(
                            "orders.new", QueueMessage.of(text), SendStrategy.ROUND_ROBIN);
            node.transactions.check(one);
            ids.add(node.prepare(one));
        }
        ids.add(
                node.prepare(
                        node.deferred.publish(
                                Publication.on("orders.new")
                                        .payload("all")
                                        .guarantee(Guarantee.AT_LEAST_ONCE))));
        node.restart();
        ids.forEach(node.transactions::commit);
        assertThat(List.of(node.waiting("a"), node.waiting("b")))
                .containsExactlyInAnyOrder(List.of("1", "all"), List.of("2", "all"));
    }

    @Test
    void aMessageWithoutAQueueBecomesADeadLetter() {
        node = new CrashableNode(Map.of("mpreg.queue.no-match", "DEAD_LETTER"));
        Ulid id =
                node.prepare(
                        node.send("gone", "1"),
                        node.deferred.sendVia(
                                "nowhere", QueueMessage.of("2"), SendStrategy.FANOUT_ALL),
                        node.send("again", "3"));
        assertThat(node.client.queues().list()).doesNotContain("unroutable");
        node.client.queues().delete("gone");
        node.client.queues().delete("again");
        bind("again");
        node.transactions.commit(id);
        assertThat(node.client.queues().deadLetters("unroutable", 10))
                .extracting(DeadLetter::reason)
                .containsExactly(
                        "queue 'gone' was deleted before the commit",
                        "no queue is bound to a pattern that matches 'nowhere'");
        assertThat(node.waiting("again")).containsExactly("3");
    }

    @Test
    void deduplicationAppliesAtTheCommit() {
        node.client
                .queues()
                .create(QueueSpec.builder("a").dedupe(Dedupe.FINGERPRINT).maxDepth(4).build());
        node.transactions.rollback(node.prepare(node.send("a", "1")));
        Ulid id = node.prepare(node.send("a", "1"), node.send("a", "1"), node.send("a", "2"));
        node.client.queues().sendAsync("a", QueueMessage.of("2"));
        node.transactions.commit(id);
        node.transactions.commit(node.prepare(node.send("a", "3"), node.send("a", "4")));
        assertThat(node.waiting("a")).containsExactly("2", "1", "3", "4");
    }

    @Test
    void guaranteesAndDelaysActFromTheCommit() {
        bind("a");
        List<String> got = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            node.client
                    .queues()
                    .consume(
                            "a",
                            String.class,
                            delivery -> {
                                got.add(delivery.body());
                                delivery.ack();
                            });
        }
        Ulid id =
                node.prepare(
                        node.deferred.send(
                                "a", QueueMessage.of("all").guarantee(Guarantee.BROADCAST)),
                        node.deferred.send(
                                "a", QueueMessage.of("now").guarantee(Guarantee.FIRE_AND_FORGET)),
                        node.deferred.send(
                                "a", QueueMessage.of("late").delay(Duration.ofSeconds(5))));
        node.advance(10);
        assertThat(got).isEmpty();
        node.transactions.commit(id);
        node.advance(4);
        assertThat(got).containsExactlyInAnyOrder("all", "all", "now");
        node.advance(2);
        assertThat(got).endsWith("late");
    }

    @Test
    void theMessagesOfAnUndecidedTransactionAgeFromTheirPreparation() {
        Duration brief = Duration.ofSeconds(2);
        Ulid id =
                node.prepare(
                        node.deferred.send("a", QueueMessage.of("stale").timeToLive(brief)),
                        node.deferred.publish(Publication.on("news").timeToLive(brief)),
                        node.deferred.send(
                                "a", QueueMessage.of("fresh").timeToLive(Duration.ofSeconds(12))));
        node.restart();
        node.advance(10);
        node.transactions.commit(id);
        assertThat(node.waiting("a")).hasSize(1);
        assertThat(node.client.topics().latest("news", 1)).isEmpty();
        assertThat(node.metric("transactions.dropped")).isEqualTo(2);
        node.advance(3);
        assertThat(node.waiting("a")).isEmpty();
    }

    @Test
    void aCallPastItsDeadlineIsDroppedAndCounted() {
        Ulid id =
                node.prepare(
                        node.deferred.call(
                                RpcRequest.of(Command.of("c", "mpreg.echo", 1))
                                        .deadline(node.time.instant().plusSeconds(1))),
                        node.send("a", "1"));
        node.advance(2);
        node.transactions.commit(id);
        assertThat(node.metric("transactions.dropped")).isOne();
        assertThat(node.waiting("a")).hasSize(1);
    }

    @Test
    void aMessageTooLargeForTheJournalIsRefusedAlone() {
        DeferredOperation large = node.send("a", "x".repeat(40_000));
        assertFails(ErrorCode.PAYLOAD_TOO_LARGE, () -> node.prepare(large));
        assertThat(
                        node.transactions.deliver(
                                List.of(node.send("a", "1"), large, node.send("a", "2"))))
                .containsOnlyKeys(large.id());
        node.restart();
        assertThat(node.waiting("a")).containsExactly("1", "2");
    }

    @Test
    void oneOwnerCannotFillTheMemory() {
        MemoryBudget budget = new MemoryBudget(400, Runnable::run);
        TransactionMemory memory = new TransactionMemory(budget, budget.account("transactions"));
        memory.reserve("a", 100);
        assertFails(ErrorCode.LIMIT_REACHED, () -> memory.reserve("a", 1));
        memory.add("b", 300);
        assertFails(ErrorCode.LIMIT_REACHED, () -> memory.reserve("c", 1));
        memory.release("a", 100);
        memory.reserve("a", 100);
        assertThat(memory.refused()).isEqualTo(2);
    }

    @Test
    void aBusySourceDisplacesOnlyItsOwnIds() {
        DeliveredIds ids = new DeliveredIds(MemoryBudget.unlimited().account("transactions"), 1);
        ids.add(1, "away", List.of(new Ulid(0, 1)));
        List<Long> displaced = new ArrayList<>();
        for (int i = 2; i <= 5_000; i++) {
            displaced.addAll(ids.add(i, "busy", List.of(new Ulid(0, i))));
        }
        assertThat(displaced)
                .startsWith(2L)
                .hasSize((int) ids.evicted())
                .hasSizeGreaterThanOrEqualTo(4_000);
        assertThat(Stream.of(1, 2, 5_000).map(i -> ids.contains(new Ulid(0, i))))
                .containsExactly(true, false, true);
    }

    /** Returns a client of another engine on the node's store, whose targets a handler plays. */
    private TransactionClient clientWith(InvocationHandler handler) {
        OperationTargets targets =
                (OperationTargets)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {OperationTargets.class},
                                handler);
        ClientContext context =
                new ClientContext(
                        Caller.local("shop"), Codecs.plain(), node.node.gate(), Runnable::run);
        return new TransactionEngine(
                        node.node.queues(),
                        targets,
                        any -> context,
                        Optional.empty(),
                        Optional.empty(),
                        "n",
                        new Platform(node.time, node.time, Runnable::run, Thread::new),
                        MemoryBudget.unlimited())
                .client(context);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aSecondPhaseGoesOnAfterARestartWhereItHasFailed(int otherQueues) {
        for (String name : List.of("served", "missed")) {
            node.client
                    .topics()
                    .subscribe(
                            SubscriptionSpec.of("t").durable(name).persistent(true),
                            String.class,
                            message -> {})
                    .close();
        }
        List<String> names = node.client.queues().list().stream().sorted().toList();
        TransactionClient failing =
                clientWith(
                        (self, method, args) -> {
                            if (method.getName().equals("check")) {
                                return Set.of();
                            }
                            PublicationProgress progress = (PublicationProgress) args[2];
                            IntStream.range(0, otherQueues)
                                    .forEach(i -> progress.reached("other" + i));
                            progress.reached(names.get(1));
                            progress.published(true);
                            throw MpregLimitException.of("another node lags", 1);
                        });
        DeferredOperation row =
                node.deferred.publish(
                        Publication.on("t").payload("1").guarantee(Guarantee.AT_LEAST_ONCE));
        assertThat(failing.deliver(List.of(row)).get(row.id())).matches(RowDelivery::isUncertain);
        node.client.queues().send("forces-the-journal", "0");
        node.restart();
        List<String> heard = new ArrayList<>();
        node.client
                .topics()
                .<String>subscribe(
                        SubscriptionSpec.of("t"),
                        String.class,
                        message -> heard.add(message.body()));

        assertThat(node.transactions.deliver(List.of(row))).isEmpty();
        node.settle();
        assertThat(heard).isEmpty();
        assertThat(names.stream().map(node::waiting)).containsExactly(List.of("1"), List.of());
    }

    @Test
    void aRowThat040HasGivenToItsQueuesStillReachesTheNames() {
        bind("a");
        SubscriptionSpec name = SubscriptionSpec.of("orders.*").durable("n").persistent(true);
        node.client.topics().subscribe(name, String.class, message -> {}).close();
        DeferredOperation row =
                node.deferred.publish(
                        Publication.on("orders.new")
                                .payload("1")
                                .guarantee(Guarantee.AT_LEAST_ONCE));
        byte[] firstPhase = TransactionNotes.delivered("application shop", List.of(row.id()));
        node.node.queues().deferred().putNotes(List.of(firstPhase), Durability.DISK);
        node.restart();

        assertThat(node.transactions.deliver(List.of(row))).isEmpty();

        assertThat(node.client.queues().list().stream().sorted().map(node::waiting))
                .containsExactly(List.of(), List.of("1"));
    }

    @Test
    void aRefusedSecondPhaseIsRepeatedWithoutTheQueueCopies() {
        bind("a");
        AtomicBoolean full = new AtomicBoolean(true);
        List<Ulid> published = new ArrayList<>();
        TransactionClient client =
                clientWith(
                        (self, method, args) ->
                                switch (method.getName()) {
                                    case "check" -> Set.of("a");
                                    case "copy" ->
                                            node.node
                                                    .exchange()
                                                    .deferred()
                                                    .copy("a", (Publication) args[1]);
                                    default -> {
                                        if (full.get()) {
                                            throw MpregLimitException.of("another node lags", 1);
                                        }
                                        yield published.add(
                                                ((Publication) args[1]).messageId().orElseThrow());
                                    }
                                });
        List<DeferredOperation.Publish> all =
                Stream.of("1", "2", "3")
                        .map(
                                text ->
                                        node.deferred.publish(
                                                Publication.on("orders.new")
                                                        .payload(text)
                                                        .guarantee(Guarantee.AT_LEAST_ONCE)))
                        .toList();
        Ulid id = node.deferred.nextId();
        client.prepare(id, all.subList(0, 1));
        assertThat(client.commit(id)).isTrue();
        assertThat(client.deliver(all.subList(1, 3))).hasSize(2);
        node.advance(5);
        full.set(false);
        node.advance(10);
        assertThat(client.deliver(all.subList(1, 3))).isEmpty();
        assertThat(published).isEqualTo(all.stream().map(DeferredOperation::id).toList());
        assertThat(node.waiting("a")).containsExactly("1", "2", "3");
    }

    @Test
    void theMessagesOfAnOldProgramAgeFromTheCommit() {
        Ulid id =
                node.prepare(
                        CommitTimes.mark(
                                node.deferred.send(
                                        "a",
                                        QueueMessage.of("kept")
                                                .timeToLive(Duration.ofSeconds(2)))));
        node.restart();
        node.advance(10);
        node.transactions.commit(id);

        assertThat(node.client.queues().browse("a", 9))
                .singleElement()
                .matches(one -> one.headers().get(Compatibility.KEY).isEmpty());
        node.advance(3);
        assertThat(node.waiting("a")).isEmpty();
    }
}
