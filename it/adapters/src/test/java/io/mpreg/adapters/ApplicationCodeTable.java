package io.mpreg.adapters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.Publication;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.client.Receiver;
import io.mpreg.client.RemoteMpregClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The table "Application code": each kind of method, in each situation, on both servers, in a WAR
 * and in an EAR. A test is a column. Its cells run at the same time, so each also shows that the
 * others do not hold it up. Every call must have its application's context, and no thread of the
 * server's pools.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ApplicationCodeTable {

    private static final List<String> ARCHIVES = List.of("war", "ear");

    private interface Check {
        void run(Cell cell) throws Exception;
    }

    private interface Step {
        void run(AdapterServer server) throws Exception;
    }

    abstract Collection<AdapterServer> servers();

    @Test
    @Order(0)
    void eachKindOfReceiverHasARow() {
        assertThat(Stream.of(Row.values()).map(row -> row.kind)).contains(Receiver.Kind.values());
    }

    /* The other rows have no address before their application has started. */
    @TestFactory
    @Order(1)
    Stream<DynamicTest> actsDuringStartup() {
        return column(
                EnumSet.of(Row.CONSUMER, Row.SENDER, Row.LISTENER, Row.OUTGOING),
                cell -> {
                    if (cell.row == Row.OUTGOING) {
                        String ticks = cell.name.replace("cdi.outgoing", "ticks");
                        await().atMost(Cell.PATIENCE)
                                .ignoreExceptions()
                                .until(
                                        () ->
                                                !cell.server
                                                        .client()
                                                        .queues()
                                                        .browse(ticks, 1)
                                                        .isEmpty());
                    } else {
                        assertThat(
                                        cell.server
                                                .switchboard
                                                .first(cell.name, "started")
                                                .get(Cell.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                                                .faults())
                                .isEqualTo("[]");
                    }
                });
    }

    @Test
    @Order(1)
    void aListenerOfStartupCodeMayReachAnEjb() {
        assertThat(servers())
                .allSatisfy(
                        server ->
                                assertThat(server.switchboard.first("war.early", "started"))
                                        .succeedsWithin(Cell.PATIENCE));
    }

    @TestFactory
    @Order(2)
    Stream<DynamicTest> blocksInASocket() {
        // Together, the consumers would need more than the inbox's half of the pool.
        return Stream.concat(block(without(Row.SENDER)), block(EnumSet.of(Row.SENDER)));
    }

    private Stream<DynamicTest> block(Set<Row> rows) {
        column(rows, ApplicationCodeTable::goesOn);
        CountDownLatch blocked = new CountDownLatch(cells(rows));
        return column(
                rows,
                cell -> {
                    try {
                        for (int i = 0; i < cell.row.concurrency; i++) {
                            var unused = cell.cause();
                            cell.next();
                        }
                    } finally {
                        blocked.countDown();
                    }
                    blocked.await();
                    assertThat(cell.server.get("/mpreg/api/v1/me")).contains(TestUsers.ADMIN);
                });
    }

    /* A listener and a generator have no transaction, and the crowd has refused one. */
    @TestFactory
    @Order(3)
    Stream<DynamicTest> joinsATransaction() {
        return column(
                without(Row.LISTENER, Row.OUTGOING, Row.CROWD),
                cell -> {
                    var unused = cell.cause();
                    cell.answer("rollback");
                    if (!cell.row.isRepeated()) {
                        unused = cell.cause();
                    }
                    cell.answer("commit");
                    // The tries of @Retry share one transaction, so the application's own row
                    // stays.
                    cell.assertWrittenOnce(
                            cell.row == Row.RETRYING
                                    ? List.of("rollback", "commit")
                                    : List.of("commit"));
                });
    }

    /*
     * A listener has no annotations, a failure ends a generator's stream, and the caller of a
     * cached method gets the breaker's exception.
     */
    @TestFactory
    @Order(4)
    Stream<DynamicTest> hasAnOpenBreaker() {
        return column(
                without(Row.LISTENER, Row.OUTGOING, Row.CACHED, Row.CROWD, Row.RETRYING),
                cell -> {
                    MpregClient client = cell.server.client();
                    if (cell.row.way == Row.Way.QUEUE || cell.row == Row.SCHEDULE) {
                        // The failure that opens the breaker costs the first of two attempts.
                        String queue =
                                (cell.row == Row.SCHEDULE ? MpregSchedule.QUEUES : "") + cell.name;
                        client.queues()
                                .configure(
                                        QueueSpec.builder(queue)
                                                .maxRetries(1)
                                                .backoff(Duration.ofMillis(10))
                                                .build());
                    }
                    CompletionStage<?> first = cell.cause();
                    cell.answer("unreachable");
                    first.handle((value, failure) -> value).toCompletableFuture().join();
                    if (cell.row.kind == Receiver.Kind.FUNCTION) {
                        client.rpc()
                                .submit(
                                        RpcRequest.of(
                                                Command.of("step", cell.name, "in a workflow")));
                    } else if (!cell.row.isRepeated()) {
                        var unused = cell.cause();
                    }
                    cell.answer("ok");
                });
    }

    /* The other rows have no caller, or the application itself. */
    @TestFactory
    @Order(5)
    Stream<DynamicTest> hasRolesAllowed() {
        return column(
                EnumSet.of(
                        Row.CONSUMER,
                        Row.SUBSCRIBER,
                        Row.PERSISTENT,
                        Row.OBSERVER,
                        Row.FUNCTION,
                        Row.PROVIDER,
                        Row.LOCKED),
                cell -> {
                    try (RemoteMpregClient stranger = cell.server.connect("client")) {
                        cell.cause(stranger, "denied")
                                .handle((value, failure) -> value)
                                .toCompletableFuture()
                                .join();
                    }
                    if (cell.row == Row.CONSUMER) {
                        await().atMost(Cell.PATIENCE)
                                .until(
                                        () ->
                                                cell.server
                                                        .client()
                                                        .queues()
                                                        .deadLetters(cell.name, 9)
                                                        .toString()
                                                        .contains("may not invoke"));
                    }
                    var unused = cell.cause(cell.server.client(), "allowed");
                    assertThat(cell.next().payload()).isEqualTo("allowed");
                });
    }

    /* Two applications share a pool of 50, and each has a consumer with a concurrency of 60. */
    @TestFactory
    @Order(6)
    Stream<DynamicTest> sharesThePoolWithConsumersOfTheInbox() throws Exception {
        onEachServer(
                server -> {
                    for (String archive : ARCHIVES) {
                        server.switchboard.hold(archive + ".cdi.inbox");
                        Stream.generate(
                                        () ->
                                                server.client()
                                                        .queues()
                                                        .sendAsync(
                                                                archive + ".cdi.inbox",
                                                                QueueMessage.of("held"))
                                                        .toCompletableFuture())
                                .limit(60)
                                .toList()
                                .forEach(CompletableFuture::join);
                    }
                    await().atMost(Cell.PATIENCE)
                            .until(
                                    () ->
                                            ARCHIVES.stream()
                                                            .mapToInt(
                                                                    archive ->
                                                                            server.switchboard
                                                                                    .hold(
                                                                                            archive
                                                                                                    + ".cdi.inbox")
                                                                                    .size())
                                                            .sum()
                                                    >= 20);
                });
        try {
            return column(
                    EnumSet.of(Row.CONSUMER, Row.FUNCTION),
                    cell -> {
                        int before = cell.server.written(cell.name).size();
                        var unused = cell.cause();
                        cell.answer("commit");
                        await().atMost(Cell.PATIENCE)
                                .until(() -> cell.server.written(cell.name).size() > before);
                    });
        } finally {
            onEachServer(
                    server -> {
                        ARCHIVES.forEach(
                                archive -> server.switchboard.release(archive + ".cdi.inbox"));
                        for (String archive : ARCHIVES) {
                            await().atMost(Cell.PATIENCE)
                                    .until(
                                            () ->
                                                    server.client()
                                                                    .queues()
                                                                    .info(archive + ".cdi.inbox")
                                                                    .orElseThrow()
                                                                    .stats()
                                                                    .acknowledged()
                                                            == 60);
                        }
                    });
        }
    }

    /* The function may have 64 calls at once, and the pool has 25 connections for them. */
    @Test
    @Order(6)
    void callsThatWaitForAConnectionHaveNoThread() {
        onEachServer(
                server -> {
                    MpregClient client = server.client();
                    for (String archive : ARCHIVES) {
                        String row = archive + ".cdi.backlog";
                        BlockingQueue<Switchboard.Call> held = server.switchboard.hold(row);
                        Publication call =
                                Publication.on(row)
                                        .payload("held")
                                        .guarantee(Guarantee.AT_LEAST_ONCE);
                        Stream.generate(
                                        () ->
                                                client.topics()
                                                        .publishAsync(call)
                                                        .toCompletableFuture())
                                .limit(64)
                                .toList()
                                .forEach(CompletableFuture::join);
                        await().atMost(Cell.PATIENCE)
                                .until(
                                        () ->
                                                held.size() >= 25
                                                        && backlog(client, row).inFlight() == 64);

                        assertThat(client.rpc().call(archive + ".cdi.threads").as(Long.class))
                                .isLessThan(45);

                        server.switchboard.release(row);
                        await().atMost(Cell.PATIENCE)
                                .until(() -> backlog(client, row).acknowledged() == 64);
                    }
                });
    }

    private static QueueStats backlog(MpregClient client, String function) {
        return client.queues().list().stream()
                .filter(
                        queue ->
                                queue.startsWith(
                                                "mpreg.durable.function."
                                                        + function.substring(0, 3))
                                        && queue.endsWith("backlog"))
                .map(queue -> client.queues().info(queue).orElseThrow().stats())
                .findFirst()
                .orElseThrow();
    }

    /* A listener, a generator and the crowd have no transaction. */
    @TestFactory
    @Order(7)
    Stream<DynamicTest> losesItsDatabase() throws Exception {
        Set<Row> rows = without(Row.LISTENER, Row.OUTGOING, Row.CROWD);
        Map<List<Object>, Integer> before = new ConcurrentHashMap<>();
        column(
                rows,
                cell ->
                        before.put(
                                List.of(cell.server, cell.name),
                                cell.server.written(cell.name).size()));
        onEachServer(AdapterServer::stopDatabase);
        CyclicBarrier restart =
                new CyclicBarrier(cells(rows), () -> onEachServer(AdapterServer::startDatabase));
        return column(
                rows,
                cell -> {
                    try {
                        var unused = cell.cause();
                        for (int i = 0; i < cell.row.callsWithoutDatabase(); i++) {
                            cell.answer("commit");
                        }
                    } finally {
                        restart.await();
                    }
                    int earlier = before.get(List.of(cell.server, cell.name));
                    Callable<Boolean> hasWritten =
                            () -> cell.server.written(cell.name).size() > earlier;
                    if (!cell.row.isRepeated() && cell.row != Row.PERSISTENT) {
                        cell.causeUntil("commit", hasWritten);
                        return;
                    }
                    cell.answerUntil("commit", hasWritten);
                    assertThat(cell.server.written(cell.name)).hasSize(earlier + 1);
                });
    }

    @TestFactory
    @Order(8)
    Stream<DynamicTest> isListedAsRunning() {
        return column(
                EnumSet.allOf(Row.class),
                cell ->
                        await().atMost(Cell.PATIENCE)
                                .pollInterval(Duration.ofSeconds(1))
                                .untilAsserted(
                                        () ->
                                                assertThat(cell.listed())
                                                        .containsExactly(
                                                                cell.row.kind.label()
                                                                        + " RUNNING")));
    }

    @TestFactory
    @Order(9)
    Stream<DynamicTest> outlivesARedeploymentOfTheNode() {
        onEachServer(AdapterServer::redeployNode);
        return column(EnumSet.allOf(Row.class), ApplicationCodeTable::goesOn);
    }

    @TestFactory
    @Order(10)
    Stream<DynamicTest> isRedeployed() {
        onEachServer(
                server -> {
                    server.redeploy("table-war.war");
                    server.redeploy("table-ear.ear");
                });
        return column(EnumSet.allOf(Row.class), ApplicationCodeTable::goesOn);
    }

    /* WildFly has no event before its EJBs stop. */
    @Test
    @Order(11)
    void endsTheMethodsOfEjbsFirstOnLiberty() {
        assertThat(servers())
                .filteredOn(server -> server.spec.product() == Product.LIBERTY)
                .singleElement()
                .matches(
                        server ->
                                server.switchboard
                                        .first("war.stopped", "[war.cdi.function]")
                                        .isDone());
    }

    private static void goesOn(Cell cell) throws InterruptedException, IOException {
        try {
            cell.causeUntilCalled();
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("no call of " + cell.listing(), e);
        }
        cell.answer("ok");
    }

    private static Set<Row> without(Row first, Row... others) {
        return EnumSet.complementOf(EnumSet.of(first, others));
    }

    private int cells(Set<Row> rows) {
        return servers().size()
                * ARCHIVES.size()
                * (int) rows.stream().flatMap(row -> row.names("")).count();
    }

    /** Runs a check in all cells at once, and returns their outcomes. */
    private Stream<DynamicTest> column(Set<Row> rows, Check check) {
        Map<String, CompletableFuture<Void>> outcomes = new LinkedHashMap<>();
        for (AdapterServer server : servers()) {
            for (Row row : rows) {
                for (String name : ARCHIVES.stream().flatMap(row::names).toList()) {
                    outcomes.put(
                            server.spec.product().label() + " " + name,
                            begin(
                                    server,
                                    same -> {
                                        try (Cell cell = new Cell(server, row, name)) {
                                            check.run(cell);
                                        }
                                    }));
                }
            }
        }
        outcomes.values().forEach(outcome -> outcome.exceptionally(failure -> null).join());
        return outcomes.entrySet().stream()
                .map(
                        cell ->
                                dynamicTest(
                                        cell.getKey(),
                                        () -> {
                                            Throwable failure =
                                                    cell.getValue()
                                                            .handle((none, cause) -> cause)
                                                            .join();
                                            if (failure != null) {
                                                throw new AssertionError(
                                                        cell.getKey() + ": " + failure, failure);
                                            }
                                        }));
    }

    private void onEachServer(Step step) {
        servers().stream()
                .map(server -> begin(server, step))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static CompletableFuture<Void> begin(AdapterServer server, Step step) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        new Thread(
                        () -> {
                            try {
                                step.run(server);
                                outcome.complete(null);
                            } catch (Exception | AssertionError e) {
                                outcome.completeExceptionally(e);
                            }
                        })
                .start();
        return outcome;
    }
}
