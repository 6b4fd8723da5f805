package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperation.Scope;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deferred operations and queue changes act alike in the node's process and over the protocol. */
@Tag("slow")
class CommitOnBothClientsTest {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private ThreadedNode node;

    @BeforeEach
    void start(@TempDir Path data) {
        node = ThreadedNode.withClients(data);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private MpregClient client(boolean bridged) {
        return bridged ? node.bridged : node.direct;
    }

    private DeferredOperation send(String queue, Object payload) {
        return deferred.send(queue, QueueMessage.of(payload));
    }

    @Test
    void concurrentRepetitionsOfAnAtomicCommitSendOnce() {
        List<TransactionWork> all =
                IntStream.range(0, 20)
                        .mapToObj(i -> new TransactionWork(List.of(send("out", i)), List.of()))
                        .toList();
        Runnable each =
                () ->
                        all.forEach(
                                work ->
                                        node.direct
                                                .transactions()
                                                .execute(work.operations().get(0).id(), work));
        Stream.generate(() -> CompletableFuture.runAsync(each, task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(node.direct.queues().browse("out", 100)).hasSameSizeAs(all);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workOfManyRequestsCommitsWithItsAcknowledgements(boolean branch)
            throws InterruptedException {
        MpregClient client = node.bridged;
        client.queues().send("in", "order");
        BlockingQueue<Delivery<String>> got = new LinkedBlockingQueue<>();
        client.queues().<String>consume(ConsumerSpec.of("in"), String.class, got::add);
        List<Acknowledgement> order = List.of(Acknowledgement.of(got.poll(10, TimeUnit.SECONDS)));
        List<DeferredOperation> scans =
                IntStream.range(0, 5).mapToObj(i -> send("out", i + "x".repeat(40_000))).toList();
        Consumer<TransactionWork> commit =
                work -> {
                    Ulid id = deferred.nextId();
                    if (!branch) {
                        client.transactions().execute(id, work);
                        return;
                    }
                    BranchId xid = BranchId.parse("7:01:" + HexFormat.of().toHexDigits(id.low()));
                    BranchClient branches = client.transactions().branches();
                    branches.prepare(xid, work);
                    assertThat(branches.recover()).extracting(Branch::xid).containsExactly(xid);
                    assertThat(branches.commit(xid)).isEqualTo(BranchState.COMMITTED);
                };
        commit.accept(new TransactionWork(scans, order));
        assertThatThrownBy(() -> commit.accept(new TransactionWork(List.of(send("out", 5)), order)))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(TransactionClient.isRolledBack(e)).isTrue());
        assertThat(client.queues().browse("out", 10))
                .extracting(WaitingMessage::messageId)
                .isEqualTo(scans.stream().map(DeferredOperation::id).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindWaitsForTheCommit(boolean bridged) throws InterruptedException {
        MpregClient client = client(bridged);
        BlockingQueue<String> called = new LinkedBlockingQueue<>();
        client.rpc()
                .register(
                        FunctionSpec.named("bill"), call -> called.add(call.arg(0, String.class)));
        CacheClient cache = client.cache("prices");
        List.of("key", "pattern.1", "removed", "stays").forEach(key -> cache.put(key, 1));
        cache.put("tagged", 1, PutOptions.NONE.tags("tag"));
        cache.put("dependent", 1, PutOptions.NONE.dependsOn("stays"));
        client.cache("other").put("k", 1);
        var scan =
                Correlation.call(
                        "order-17",
                        () ->
                                deferred.send(
                                        "scans",
                                        QueueMessage.of(
                                                new Payload("image/png", new byte[300_000]))));
        var news = deferred.publish(Publication.on("news").payload("placed"));
        List<DeferredOperation> all =
                List.of(
                        scan,
                        news,
                        deferred.call(
                                RpcRequest.of(
                                        Command.of("a", "mpreg.echo", "17"),
                                        Command.of("b", "bill", Ref.to("a")))),
                        deferred.invalidate("prices", Scope.KEY, "key"),
                        deferred.invalidate("prices", Scope.PATTERN, "pattern.*"),
                        deferred.invalidate("prices", Scope.TAG, "tag"),
                        deferred.invalidate("prices", Scope.DEPENDENCY, "stays"),
                        deferred.invalidate("prices", Scope.REMOVE, "removed"),
                        deferred.invalidate("other", Scope.CLEAR, ""));
        Ulid id = deferred.nextId();
        client.transactions().prepare(id, all);
        assertThat(client.transactions().operations(id)).isEqualTo(all);
        assertThat(cache.stats().size()).isEqualTo(6);
        assertThat(client.queues().browse("scans", 1)).isEmpty();
        assertThat(client.topics().latest("news", 1)).isEmpty();
        assertThat(called).isEmpty();
        assertThat(client.transactions().commit(id)).isTrue();
        assertThat(cache.scan("#", 10, Optional.empty()).keys()).containsExactly("stays");
        assertThat(client.cache("other").contains("k")).isFalse();
        WaitingMessage stored = client.queues().browse("scans", 1).get(0);
        assertThat(stored.messageId()).isEqualTo(scan.receipt().messageId());
        assertThat(stored.headers().correlationId()).contains("order-17");
        assertThat(client.topics().latest("news", 1))
                .extracting(Message::id)
                .containsExactly(news.receipt().messageId());
        assertThat(called.poll(60, TimeUnit.SECONDS)).isEqualTo("17");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void badOperationsAreRefusedOneByOne(boolean bridged) {
        MpregClient client = client(bridged);
        client.queues().create(QueueSpec.builder("full").maxDepth(1).build());
        client.queues().send("full", 0);
        client.rpc().submit(RpcRequest.of(Command.of("a", "absent")).requestId("taken"));
        Map<DeferredOperation, ErrorCode> bad =
                Map.of(
                        send("full", 1),
                        ErrorCode.LIMIT_REACHED,
                        send("mpreg.own", 1),
                        ErrorCode.FORBIDDEN,
                        deferred.publish(Publication.on("mpreg.own")),
                        ErrorCode.FORBIDDEN,
                        deferred.send("a", QueueMessage.of(1).requiredAcks(2)),
                        ErrorCode.BAD_REQUEST,
                        deferred.sendVia("nowhere", QueueMessage.of(1), SendStrategy.FANOUT_ALL),
                        ErrorCode.NOT_FOUND,
                        deferred.invalidate("r", Scope.PATTERN, "a*"),
                        ErrorCode.BAD_REQUEST,
                        deferred.invalidate("r", Scope.CLEAR, "key"),
                        ErrorCode.BAD_REQUEST,
                        deferred.call(RpcRequest.of(Command.of("a", "f", Ref.to("a")))),
                        ErrorCode.BAD_GRAPH,
                        deferred.call(RpcRequest.of(Command.of("a", "f")).requestId("taken")),
                        ErrorCode.CONFLICT);
        Map<Ulid, MpregException> refused =
                client.transactions()
                        .deliver(
                                Stream.concat(bad.keySet().stream(), Stream.of(send("a", 1)))
                                        .toList());
        bad.forEach(
                (operation, code) -> {
                    assertThat(refused.get(operation.id()).code()).isEqualTo(code);
                    assertThatThrownBy(() -> client.transactions().check(operation))
                            .hasFieldOrPropertyWithValue("code", code);
                });
        assertThat(client.queues().browse("a", 10)).hasSize(1);
    }

    @Test
    void competingRelaysDeliverEachRowOnceAndInOrder() {
        List<DeferredOperation> sends =
                IntStream.range(0, 2_000).mapToObj(i -> send("a", i)).toList();
        List<DeferredOperation> rows = new ArrayList<>(sends);
        rows.add(deferred.publish(Publication.on("news")));
        IntStream.range(0, 4)
                .mapToObj(
                        i ->
                                CompletableFuture.supplyAsync(
                                        () -> client(i % 2 == 0).transactions().deliver(rows),
                                        task -> new Thread(task).start()))
                .toList()
                .forEach(relay -> assertThat(relay.join()).isEmpty());
        assertThat(node.direct.queues().browse("a", 9_000))
                .extracting(WaitingMessage::messageId)
                .isEqualTo(sends.stream().map(DeferredOperation::id).toList());
        assertThat(node.node.exchange().statistics().published()).isOne();
    }

    @Test
    void concurrentCommitsWithCrossedKeysKeepOneMessagePerKey() {
        node.direct.queues().create(QueueSpec.builder("a").dedupe(Dedupe.FINGERPRINT).build());
        IntStream.range(0, 6)
                .mapToObj(
                        thread ->
                                CompletableFuture.runAsync(
                                        () -> {
                                            TransactionClient transactions =
                                                    client(thread < 3).transactions();
                                            for (int i = 0; i < 100; i += 2) {
                                                Ulid id = deferred.nextId();
                                                transactions.prepare(
                                                        id,
                                                        List.of(
                                                                send("a", i + thread % 2),
                                                                send("a", i + 1 - thread % 2)));
                                                transactions.commit(id);
                                            }
                                        },
                                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(node.direct.queues().browse("a", 1_000)).hasSize(100);
    }

    @Test
    void aTransactionMayExceedThePendingWritesOfTheJournal() {
        Ulid id = deferred.nextId();
        Payload payload = new Payload("text/plain", new byte[1 << 20]);
        node.direct
                .transactions()
                .prepare(id, IntStream.range(0, 20).mapToObj(i -> send("a", payload)).toList());
        node.node.left("direct");
        assertThat(node.bridged.transactions().undecided(5))
                .hasSize(1)
                .isEqualTo(node.direct.transactions().undecided(5));
        node.bridged.transactions().commit(id);
        assertThat(node.direct.queues().info("a").orElseThrow().stats().depth()).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void configureChangesOnlyTheNamedSettings(boolean bridged) {
        QueueClient queues = client(bridged).queues();
        QueueSpec made =
                QueueSpec.builder("a")
                        .type(QueueType.PRIORITY)
                        .singleActive(true)
                        .maxDepth(5)
                        .build();
        assertThatThrownBy(() -> queues.configure(made))
                .hasFieldOrPropertyWithValue("code", ErrorCode.NOT_FOUND);
        queues.create(made);
        QueueSettings changed = queues.configure(QueueSpec.builder("a").maxRetries(9).build());
        assertThat(changed.maxRetries()).isEqualTo(9);
        assertThat(made.differences(changed)).isEmpty();
        assertThatThrownBy(
                        () ->
                                queues.configure(
                                        QueueSpec.builder("a")
                                                .maxRetries(1)
                                                .durability(Durability.OS)
                                                .build()))
                .hasMessageContaining("durability");
        assertThatThrownBy(
                        () ->
                                queues.configure(
                                        QueueSpec.builder("a").type(QueueType.DELAY).build()))
                .hasMessageContaining("type");
        assertThatThrownBy(
                        () -> queues.configure(QueueSpec.builder("a").type(QueueType.FIFO).build()))
                .hasFieldOrPropertyWithValue("code", ErrorCode.CONFLICT)
                .hasMessageContaining("type PRIORITY");
        assertThatThrownBy(
                        () -> queues.configure(QueueSpec.builder("a").singleActive(false).build()))
                .hasMessageContaining("singleActive true");
        assertThat(queues.configure(made)).isEqualTo(changed);
        assertThat(queues.info("a").orElseThrow().settings()).isEqualTo(changed);
    }

    @Test
    void anOperationTooLongForAFrameIsRefusedAlone() {
        DeferredOperation huge = send("a", new Payload("text/plain", new byte[19 << 20]));
        assertThat(node.bridged.transactions().deliver(List.of(send("a", 1), huge, send("a", 2))))
                .containsOnlyKeys(huge.id());
        assertThat(node.direct.queues().browse("a", 10)).hasSize(2);
    }

    @Test
    void anUnknownOperationBlamesTheAgeOfTheNode() {
        CompletableFuture<?> reply =
                CompletableFuture.failedFuture(MpregRequestException.field("op", "it is unknown"));
        assertThatThrownBy(() -> ClientFailures.awaitNewOperation("transaction.prepare", reply))
                .hasMessageContaining("upgrade the node");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBindingsGuaranteeAppliesUnlessTheSenderHasOne(boolean bridged) {
        QueueClient queues = client(bridged).queues();
        queues.create(QueueSpec.named("q"));
        queues.bind(QueueBinding.of("q", "t").guarantee(Guarantee.FIRE_AND_FORGET));
        QueueMessage kept = QueueMessage.of(2).guarantee(Guarantee.AT_LEAST_ONCE);
        assertThat(queues.sendVia("t", 1).routingTime()).isPositive();
        queues.sendVia("t", kept, SendStrategy.FANOUT_ALL);
        client(bridged)
                .transactions()
                .deliver(
                        Stream.of(QueueMessage.of(1), kept)
                                .map(one -> deferred.sendVia("t", one, SendStrategy.FANOUT_ALL))
                                .toList());
        assertThat(queues.browse("q", 9))
                .hasSize(2)
                .allMatch(one -> one.payload().equals(Codecs.plain().encode(2)));
    }
}
