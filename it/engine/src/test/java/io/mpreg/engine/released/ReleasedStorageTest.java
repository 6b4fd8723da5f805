package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.EXECUTED;
import static io.mpreg.engine.released.DataRecorder.HEURISTIC;
import static io.mpreg.engine.released.DataRecorder.JMS_QUEUE;
import static io.mpreg.engine.released.DataRecorder.PREPARED;
import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static io.mpreg.engine.released.DataRecorder.news;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Everything that {@link DataRecorder} stored with a release is there once, in order, with its
 * state and author, and goes on working. Never regenerate an archive.
 */
@ParameterizedClass
@ValueSource(
        strings = {
            "0.3.0/node",
            "0.3.0/cluster",
            "0.4.0/node",
            "0.4.0/cluster",
            "0.5.0/node",
            "0.5.0/cluster"
        })
@Tag("slow")
class ReleasedStorageTest extends OpenedArchive {

    private final List<String> runs = new CopyOnWriteArrayList<>();

    ReleasedStorageTest(String name) {
        super(name);
    }

    @Test
    void queuesStreamsAndSubscriptionsSurviveTwoStarts() throws IOException {
        open(SOON);
        nodes.close();
        start(SOON.plusMinutes(1));
        expectQueues();
        expectSettledMessages();
        expectStream();
        expectSubscriptions();
        if (ids.equals(CLUSTER)) {
            assertThat(info("mail").leader()).contains("c");
            assertThat(info("orders").replicas()).hasSameElementsAs(CLUSTER);
            assertThat(info("events").replicas()).hasSameElementsAs(CLUSTER);
            expect("mail", "arrived", "parked send", "parked commit");
            // Now every write needs the replica that was behind.
            nodes.kill("b");
            nodes.idle(Duration.ofSeconds(10));
            nodes.run(() -> queues.resume("paused"));
            expect("paused", "waits", "missed by c");
        }
    }

    @Test
    void delaysRetriesLifetimesAndSchedulesKeepTheirTimes() throws IOException {
        open(LATER);
        expect("delayed", "later");
        expect("expiring");
        assertThat(expect("settled", "retried").get(0).attempt()).isEqualTo(2);
        assertThat(expect("reports", "report", "report", "report"))
                .extracting(
                        one -> Instant.parse(one.headers().get(ScheduleClient.DUE).orElseThrow()))
                .containsExactly(
                        START.plusSeconds(60), START.plusSeconds(3_660), START.plusSeconds(7_260));
    }

    @Test
    void workflowsKeepTheirFactsAndFinish() throws IOException {
        open(SOON);
        assertThat(result("finished").result("r")).hasToString("42");
        WorkflowStatus retrying = nodes.call(() -> ann.rpc().status("retrying")).orElseThrow();
        assertThat(retrying.info().owner()).isEqualTo("ann");
        assertThat(retrying.step("r").call().failures()).isEqualTo(1);
        assertThat(retrying.step("late").call().state())
                .isEqualTo(WorkflowStatus.CallState.TIMED_OUT);

        List.of("reserve", "charge", "ship", "release", "greet").forEach(this::provide);
        nodes.run(() -> ann.topics().publish(guaranteed("approved", "approved")));
        // Ends the pauses between tries. The id of the triggered call is known only from the list.
        for (Object open : rest("GET", "/workflows", new byte[0]).items("items")) {
            nodes.run(() -> nodes.client("a").rpc().retry(Fields.of(open).text("requestId")));
        }

        assertThat(result("open").state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(result("saga").state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result("retrying").result("r").as(String.class)).isEqualTo("charge");
        nodes.eventually(
                () -> assertThat(nodes.waiting("a", "greetings")).containsExactly("greet"));
        assertThat(runs)
                .containsExactlyInAnyOrder(
                        "ann: ship [reserved, paid, approved]",
                        "ann: release [reserved]",
                        "ann: charge [card]",
                        "ann: greet [bob]");
        nodes.idle(Duration.ofSeconds(1));
        assertThat(nodes.call(() -> queues.browse("ended", 9)))
                .extracting(end -> end.headers().get("mpreg.request").orElseThrow())
                .containsExactly("finished", "open");
    }

    @Test
    void aPreparedBranchKeepsItsHoldAndCommits() throws IOException {
        open(SOON);
        BranchClient branches = ann.transactions().branches();
        assertThat(nodes.call(branches::recover))
                .extracting(Branch::xid, Branch::state, Branch::principal)
                .containsExactlyInAnyOrder(
                        tuple(PREPARED, BranchState.PREPARED, "ann"),
                        tuple(HEURISTIC, BranchState.HEURISTIC_ROLLBACK, "ann"));
        expect("input", "free");
        assertThat(info("input").stats().held()).isEqualTo(1);

        assertThat(nodes.call(() -> branches.commit(PREPARED))).isEqualTo(BranchState.COMMITTED);
        expect("output", "branch");
        expect("input");
        assertThat(info("input").stats().held()).isZero();
    }

    @Test
    void anUndecidedTransactionCommitsAndFinishedOnesAreRecognised() throws IOException {
        open(SOON);
        TransactionClient transactions = ann.transactions();
        List<UndecidedTransaction> undecided = nodes.call(() -> transactions.undecided(9));
        assertThat(undecided).extracting(UndecidedTransaction::principal).containsExactly("ann");
        assertThat(nodes.call(() -> transactions.operations(undecided.get(0).id())))
                .extracting(DeferredOperation::target)
                .hasSize(5)
                .startsWith("output", "orders.eu", "news", "prices");
        assertThat(nodes.call(() -> transactions.commit(undecided.get(0).id()))).isTrue();
        expect("output", "undecided");
        expect("orders", "high €", "low 1", "low 2", "via");
        expect(JMS_QUEUE, "news 2", "news 3");
        assertThat(result("deferred").result("r")).hasToString("3");

        List<DeferredOperation> row = List.of(DeferredOperation.fromBytes(exported("outbox-row")));
        assertThat(nodes.call(() -> transactions.deliver(row))).isEmpty();
        nodes.run(() -> transactions.execute(EXECUTED, new TransactionWork(row, List.of())));
        expect("once", "executed", "relayed");
    }

    @Test
    void locksCountersRulesAndRestrictionsStayInForce() throws IOException {
        open(SOON);
        assertThat(nodes.call(() -> ann.locks().list()))
                .extracting(LockInfo::lock, LockInfo::holder, LockInfo::fence)
                .containsExactly(tuple("held", "ann", 2L));
        assertThat(nodes.call(() -> ann.locks().tryAcquire("held"))).isEmpty();
        assertThat(nodes.call(() -> ann.locks().acquire("held", Duration.ofSeconds(40)).fence()))
                .isGreaterThan(3);
        assertThat(nodes.call(() -> ann.counters().increment("invoices"))).isEqualTo(42);

        expectDefinitions();
        List<?> restrictions = rest("GET", "/restrictions", new byte[0]).items("items");
        assertThat(restrictions)
                .filteredOn("user", "carl")
                .extracting("perSecond")
                .hasToString("[5]");
        assertThat(restrictions)
                .extracting("user", "kind", "by")
                .containsExactlyInAnyOrder(
                        tuple("eve", "block", "ada"), tuple("carl", "limit", "ada"));
        for (String id : ids) {
            assertThatThrownBy(
                            () ->
                                    nodes.run(
                                            () ->
                                                    DataRecorder.user(nodes, id, "eve")
                                                            .queues()
                                                            .send("orders", 1)))
                    .hasMessageContaining("blocked");
            Declarations declared = nodes.node(id).declarations();
            assertThat(declared.sources()).isEqualTo(Map.of("queue orders", "application 'shop'"));
            assertThat(declared.startFiles().newest()).contains("digest");
        }
    }

    @Test
    void emptyNodesRestoreTheBackup() throws IOException {
        restore(SOON);
        expectDefinitions();
        expectQueues();
        expectSettledMessages();
        expectStream();
        expectSubscriptions();
        expect("input", "held", "free");
        assertThat(nodes.call(() -> ann.counters().increment("invoices"))).isEqualTo(42);
        assertThat(nodes.call(() -> ann.locks().tryAcquire("held")).orElseThrow().fence())
                .isGreaterThan(1_000_000_003);
    }

    @Test
    void emptyNodesImportTheDefinitionsFile() throws IOException {
        start(SOON);
        rest("POST", "/definitions/import", Json.write(Map.of("file", definitionsFile())));
        expectDefinitions();
    }

    private void expectQueues() {
        assertThat(nodes.call(queues::list)).doesNotContain("deleted");
        QueueSettings settings = info("orders").settings();
        assertThat(List.of(settings.maxDepth(), settings.maxRetries())).containsExactly(500, 7);
        assertThat(info("paused").paused()).isTrue();
        assertThatThrownBy(
                        () ->
                                nodes.run(
                                        () ->
                                                DataRecorder.user(nodes, "a", "bob")
                                                        .queues()
                                                        .purge("orders")))
                .hasMessageContaining("denied");
        for (String region : List.of("us", "eu")) {
            nodes.run(
                    () ->
                            ann.topics()
                                    .publish(
                                            guaranteed("orders.new", region)
                                                    .header("region", region)));
        }
        Delivery<String> first = expect("orders", "high €", "low 1", "low 2", "eu").get(0);
        assertThat(first.topic()).contains("orders.eu");
        assertThat(first.headers().get("region")).contains("eu");
        assertThat(first.headers().correlationId()).contains("order-17");
        expect("delayed");
        expect("expiring", "brief");
    }

    private void expectSettledMessages() {
        QueueMessage again = QueueMessage.of("again").dedupeId("done");
        assertThat(nodes.call(() -> queues.send("settled", again)).duplicate()).isTrue();
        List<DeadLetter> dead = nodes.call(() -> queues.deadLetters("settled", 9));
        assertThat(dead).extracting(DeadLetter::lastError).containsExactly("no such customer");
        nodes.run(
                () ->
                        queues.redrive(
                                "settled", List.of(dead.get(0).messageId()), Optional.empty()));
        expect("settled", "dead");
        expect(ConsumerSpec.of("grouped").group("billing"), "second");
        expect(ConsumerSpec.of("grouped").group("audit"), "first", "second");
    }

    private void expectStream() {
        assertThat(nodes.call(() -> queues.send("events", "e4")).offset()).hasValue(4);
        ConsumerSpec events = ConsumerSpec.of("events").from(StreamPosition.FIRST);
        expect(events.group("new"), "e0", "e1", "e2", "e3", "e4");
        expect(events.group("audit"), "e1", "e2", "e3", "e4");
        expect(events.group("billing"), "e2", "e3", "e4");
    }

    private void expectSubscriptions() {
        nodes.run(() -> ann.topics().publish(news(0)));
        nodes.run(() -> ann.topics().publish(news(4)));
        expect(JMS_QUEUE, "news 2", "news 4");
        List<String> received = new CopyOnWriteArrayList<>();
        SubscriptionSpec name = SubscriptionSpec.of("news.#").durable("reader").persistent(true);
        nodes.run(
                () ->
                        ann.topics()
                                .<String>subscribe(
                                        name, String.class, one -> received.add(one.body())));
        nodes.eventually(
                () -> assertThat(received).containsExactly("news 1", "news 2", "news 0", "news 4"));
    }

    private void expectDefinitions() throws IOException {
        String file = rest("GET", "/definitions", new byte[0]).text("file");
        assertThat(file).isEqualTo(definitionsFile());
        assertThatThrownBy(() -> nodes.run(() -> queues.send("payroll.june", 1)))
                .hasMessageContaining("the rule 'payroll'");
    }

    private String definitionsFile() throws IOException {
        return new String(exported("mpreg.json"), StandardCharsets.UTF_8);
    }

    private QueueInfo info(String queue) {
        return nodes.call(() -> queues.info(queue)).orElseThrow();
    }

    /** Provides a function that notes its calls, and returns its own name. */
    private void provide(String function) {
        FunctionHandler handler =
                call -> {
                    List<String> args =
                            call.args().stream().map(arg -> arg.as(String.class)).toList();
                    runs.add(call.principal().orElse("nobody") + ": " + function + " " + args);
                    return function;
                };
        nodes.run(() -> ann.rpc().register(FunctionSpec.named(function), handler));
    }
}
