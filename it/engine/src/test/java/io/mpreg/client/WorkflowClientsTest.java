package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.PlanningCall;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.wire.queue.DeadLetterSearch;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows are the same to a client in the server and to one on a connection. */
@Timeout(60)
@Tag("slow")
public class WorkflowClientsTest {

    /** A value of the application. */
    public record Payment(BigDecimal sum) {}

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private LocalNode node;
    private RemoteMpregClient remote;

    @BeforeEach
    void start(@TempDir Path folder) {
        Map<String, String> keys = Map.of("mpreg.node.data-dir", folder.toString());
        node =
                LocalNode.start(
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new));
    }

    @AfterEach
    void stop() {
        if (remote != null) {
            remote.close();
        }
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private MpregClient client(String way) {
        if (way.equals("SHARED")) {
            return node.client("test", Codecs.plain());
        }
        remote =
                new ProtocolClient(
                                new Wire(node, Dialect.valueOf(way)),
                                ClientSettings.of("test"),
                                ClientThreads.own(),
                                new ApplicationCodec.Unbound(Codecs.plain()))
                        .start();
        return remote;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHARED", "JSON", "BINARY"})
    void aFailedSagaIsUndoneAndAnnouncedAsAResult(String way) throws Exception {
        MpregClient client = client(way);
        RpcClient rpc = client.rpc();
        CompletableFuture<RpcResult> end = new CompletableFuture<>();
        client.queues().create(QueueSpec.named("ends"));
        client.queues()
                .<RpcResult>consume(
                        ConsumerSpec.of("ends"), RpcResult.class, one -> end.complete(one.body()));
        rpc.register(
                FunctionSpec.named("ship"),
                call -> {
                    throw new MpregRefusalException("NoStock", "sold out");
                });

        String id =
                rpc.submit(
                        RpcRequest.inOrder(
                                        Command.of(
                                                        "pay",
                                                        "mpreg.echo",
                                                        Payload.json("{\"sum\":1.10}"))
                                                .compensate("mpreg.echo", Ref.to("pay")),
                                        Command.of("ship", "ship"))
                                .onEnd(EndTarget.queue("ends")));

        RpcResult result = end.get();
        assertThat(result.state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result.compensations().get("pay").value().orElseThrow().as(Payment.class))
                .isEqualTo(new Payment(new BigDecimal("1.10")));
        CommandOutcome.Error error = result.outcomes().get("ship").error().orElseThrow();
        assertThat(error.type()).isEqualTo("NoStock");
        assertThat(error.refusal()).isTrue();
        assertThat(
                        rpc.execute(RpcRequest.of(Command.of("ship", "ship")))
                                .outcomes()
                                .get("ship")
                                .error())
                .contains(error);
        until(() -> rpc.result(id).isPresent());
        assertThat(rpc.result(id)).contains(result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHARED", "JSON", "BINARY"})
    void aPausedCommandIsShownRetriedAndSkipped(String way) throws Exception {
        MpregClient client = client(way);
        RpcClient rpc = client.rpc();
        CompletableFuture<RpcResult> end = new CompletableFuture<>();
        client.topics()
                .<RpcResult>subscribe(
                        SubscriptionSpec.of("ends"),
                        RpcResult.class,
                        one -> end.complete(one.body()));
        Retry daily = Retry.attempts(9).backoff(Duration.ofDays(1));
        String id =
                rpc.submit(
                        RpcRequest.inOrder(
                                        Command.of("a", "mpreg.fail", "no").retry(daily),
                                        Command.of("b", "mpreg.echo", 1))
                                .onEnd(EndTarget.topic("ends")));

        until(() -> hasPaused(rpc, id, 1));
        WorkflowStatus status = rpc.status(id).orElseThrow();
        assertThat(status).isEqualTo(client("SHARED").rpc().status(id).orElseThrow());
        assertThat(rpc.workflows(WorkflowQuery.all()).workflows()).containsExactly(status.info());
        assertThat(rpc.result(id)).isEmpty();
        assertThatThrownBy(() -> rpc.skip(id, "b"))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));

        assertThat(rpc.retry(id)).isTrue();
        until(() -> hasPaused(rpc, id, 2));
        assertThat(rpc.skip(id, "a")).isTrue();

        assertThat(end.get().succeeded()).isTrue();
        assertThat(rpc.status("none")).isEmpty();
        assertThat(rpc.retry("none")).isFalse();
        assertThat(rpc.skip("none", "a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHARED", "JSON", "BINARY"})
    void decisionsCarryTheValuesOfTheApplication(String way) {
        RpcClient rpc = client(way).rpc();
        Retry daily = Retry.attempts(9).backoff(Duration.ofDays(1));
        RpcRequest failing =
                RpcRequest.of(Command.of("a", "mpreg.fail", "no").retry(daily)).kind("k");
        String paid = rpc.submit(failing);
        String lost = rpc.submit(failing);
        Payment payment = new Payment(new BigDecimal("1.50"));
        until(() -> hasPaused(rpc, paid, 1) && hasPaused(rpc, lost, 1));

        assertThat(
                        rpc.decideAll(
                                        WorkflowQuery.all().kind("k"),
                                        Decision.argument("a", 1, payment))
                                .done())
                .isEqualTo(2);
        until(() -> hasPaused(rpc, paid, 2) && hasPaused(rpc, lost, 2));
        assertThat(rpc.report(paid).orElseThrow().nextTries())
                .containsExactly(new WorkflowReport.NextTry("a", false, "[\"no\",{\"sum\":1.50}]"));
        assertThat(rpc.decide(paid, Decision.done("a", payment))).isTrue();
        assertThat(rpc.decide(lost, Decision.notDone("a"))).isTrue();
        until(() -> rpc.result(paid).isPresent() && rpc.result(lost).isPresent());

        assertThat(rpc.result(paid).orElseThrow().result("a").as(Payment.class)).isEqualTo(payment);
        assertThat(rpc.overview(WorkflowQuery.all(), StopCause.BROKEN).causes())
                .containsOnlyKeys(lost);
        assertThat(rpc.overview(WorkflowQuery.all(), StopCause.DECLINED).page().workflows())
                .isEmpty();
        assertThat(rpc.decide("none", Decision.arguments("a", 1, null).forCompensation()))
                .isFalse();
        assertThatThrownBy(() -> rpc.decideAll(WorkflowQuery.all(), Decision.tryNow()))
                .hasMessageStartingWith("kind: it is missing");
    }

    private static boolean hasPaused(RpcClient rpc, String id, int failures) {
        WorkflowStatus.Call call = rpc.status(id).orElseThrow().step("a").call();
        return call.state() == WorkflowStatus.CallState.RETRYING && call.failures() == failures;
    }

    private static void until(Callable<Boolean> condition) {
        Awaitility.await().pollInterval(Duration.ofMillis(5)).until(condition);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHARED", "JSON", "BINARY"})
    void aPlanIsCheckedByTheNodeAndBecomesTheNextStage(String way) throws Exception {
        MpregClient client = client(way);
        CompletableFuture<RpcResult> end = new CompletableFuture<>();
        client.topics()
                .<RpcResult>subscribe("ends", RpcResult.class, one -> end.complete(one.body()));
        Callable<Stage> planner =
                () -> {
                    Flow next = client.workflows().next();
                    var unused = next.sleep(Duration.ofMillis(1));
                    return next.last();
                };
        client.rpc()
                .register(
                        FunctionSpec.named("plan"),
                        StepHandler.of(
                                call -> null,
                                terms ->
                                        call ->
                                                PlanningCall.run(
                                                        terms.plans().orElseThrow(), planner)));
        RpcRequest request =
                RpcRequest.of(Command.of("plan", "plan").resources(StagePlan.REPEAT))
                        .kind("k")
                        .onEnd(EndTarget.topic("ends"));

        String id =
                client.rpc()
                        .submit(
                                request.headers(
                                        Headers.NONE.with(
                                                EditionOption.UNDO_ON_PURPOSE.key(), "true")));

        assertThat(end.get().state()).isEqualTo(WorkflowState.SUCCEEDED);
        WorkflowStages stages = client.workflows().stages(id).orElseThrow();
        assertThat(stages.trail())
                .singleElement()
                .extracting(WorkflowStages.Summary::planningStep)
                .isEqualTo(Optional.of("plan"));
        assertThat(stages.present().steps()).containsExactly("s2-sleep");
        assertThat(stages.present().round()).isEqualTo(2);
        assertThat(client.workflows().stages("none")).isEmpty();
        Payload unnumbered =
                StagePlan.write(List.of(Command.of("a", "mpreg.echo")), Codecs.plain());
        assertThatThrownBy(
                        () ->
                                FlowHost.of(client.rpc())
                                        .checkPlan(
                                                unnumbered,
                                                new StepTry.Planning(2, 9, List.of(id))))
                .hasMessageContaining("it must begin with 's2-'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSON", "BINARY"})
    void aRemoteClientPassesCarriedValuesOnAndSearchesByThem(String way) throws Exception {
        MpregClient client = client(way);
        Map<String, String> acme = Map.of("tenant", "acme");
        CompletableFuture<Void> died = new CompletableFuture<>();
        client.queues().create(QueueSpec.named("orders"));
        client.queues().create(QueueSpec.named("mails"));
        client.queues()
                .consume(
                        "orders",
                        String.class,
                        order -> {
                            client.rpc()
                                    .submit(
                                            RpcRequest.of(Command.of("tell", "tell", order.body()))
                                                    .requestId(order.body()));
                            var unused = order.ack();
                        });
        client.rpc()
                .register(
                        FunctionSpec.named("tell"),
                        call ->
                                client.topics()
                                        .publish("told", call.arg(0, String.class))
                                        .matched());
        client.topics()
                .subscribe(
                        "told", String.class, told -> client.queues().send("mails", told.body()));
        AtomicInteger dead = new AtomicInteger();
        client.queues()
                .consume(
                        "mails",
                        String.class,
                        mail ->
                                mail.nack(Refusal.deadLetter("no address"))
                                        .thenRun(
                                                () -> {
                                                    if (dead.incrementAndGet() == 2) {
                                                        died.complete(null);
                                                    }
                                                }));

        client.queues().send("orders", "of nobody");
        client.queues()
                .send(
                        "orders",
                        QueueMessage.of("of acme")
                                .headers(Headers.NONE.withCarried("tenant", "acme")));
        died.get();

        assertThat(client.queues().deadLetters("mails", acme, 9))
                .map(letter -> letter.payload().text())
                .containsExactly("\"of acme\"");
        assertThat(client.workflows().find(WorkflowQuery.all(), acme).page().workflows())
                .map(WorkflowInfo::requestId)
                .containsExactly("of acme");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHARED", "BINARY"})
    void aSearchOfDeadLettersGoesOnThroughPagesWithoutAMatch(String way) throws Exception {
        QueueClient queues = client(way).queues();
        int letters = 2 * DeadLetterSearch.PAGE + 2;
        CountDownLatch dead = new CountDownLatch(letters);
        queues.create(QueueSpec.builder("mails").durability(Durability.MEMORY).build());
        for (int i = 0; i < letters; i++) {
            String tenant = i == 0 || i >= letters - 2 ? "acme" : "globex";
            queues.send(
                    "mails",
                    QueueMessage.of(i).headers(Headers.NONE.withCarried("tenant", tenant)));
        }
        queues.consume(
                "mails",
                Integer.class,
                mail -> mail.nack(Refusal.deadLetter("no address")).thenRun(dead::countDown));
        dead.await();

        assertThat(queues.deadLetters("mails", Map.of("tenant", "acme"), 2))
                .map(letter -> letter.payload().text())
                .containsExactly("0", "2000");
    }
}
