package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.RefusingStore;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A durable request ran again and again when its result could not be stored or published. */
@Tag("slow")
class ResultThatCannotBeStoredTest {

    /** Longer than a provider remembers an idempotency key. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private final List<String> runs = new ArrayList<>();

    private static RpcRequest request(String id, int resultLength) {
        return RpcRequest.of(Command.of("one", "work", id, resultLength)).requestId(id);
    }

    private void provide(RpcClient rpc) {
        rpc.register(
                FunctionSpec.named("work"),
                call -> {
                    runs.add(call.arg(0, String.class));
                    int length = call.<Integer>arg(1, Integer.class);
                    if (length < 0) {
                        throw MpregRequestException.field("x", "x".repeat(-length));
                    }
                    return "x".repeat(length);
                });
    }

    private RpcClient provide(ReplicaSteps lab) {
        RpcClient rpc = lab.application("a").rpc();
        provide(rpc);
        return rpc;
    }

    private static List<String> submit(ReplicaSteps lab, RpcClient rpc, int count, int length) {
        List<String> ids = IntStream.range(0, count).mapToObj(i -> "r" + i).toList();
        for (String id : ids) {
            lab.await(rpc.submitAsync(request(id, length)));
            lab.pass(100);
        }
        return ids;
    }

    private static long metric(ReplicaSteps lab, String name) {
        return lab.running().stream()
                .map(lab::application)
                .mapToLong(node -> ((Number) node.monitor().metrics().get(name)).longValue())
                .sum();
    }

    @ParameterizedTest
    @CsvSource({
        "mpreg.rpc.durable-results, 5, 1",
        "mpreg.rpc.durable-results, 5, 3",
        "mpreg.queue.max-bytes, 29000, 1",
        "mpreg.queue.max-bytes, 29000, 3"
    })
    void theOldestResultsMakeRoom(String key, String limit, String replicas) {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of(key, limit, "mpreg.queue.replicas", replicas))
                        .start("a", "b", "c")) {
            RpcClient rpc = provide(lab);
            List<String> ids = submit(lab, rpc, 8, 5_000);

            assertThat(ids)
                    .filteredOn(id -> rpc.result(id).isPresent())
                    .isEqualTo(ids.subList(3, 8));
            assertThat(runs).isEqualTo(ids);
            assertThat(metric(lab, "rpc.results.dropped")).isEqualTo(3);
        }
    }

    @Test
    void everyCallerGetsItsResultWhenMoreEndAtOnceThanAreKept() {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.rpc.durable-results", "2")).start("a")) {
            RpcClient rpc = provide(lab);
            List<CompletionStage<RpcResult>> results =
                    IntStream.range(0, 20)
                            .mapToObj(
                                    i ->
                                            rpc.executeAsync(
                                                    request("r" + i, 1)
                                                            .delivery(Guarantee.AT_LEAST_ONCE)))
                            .toList();

            assertThat(results).map(lab::await).allMatch(result -> result.successRate() == 100);
            assertThat(runs).hasSize(20);
        }
    }

    @Test
    void aCancelledRequestDoesNotRunBecauseItsResultHasMadeRoom() {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.rpc.durable-results", "2")).start("a")) {
            RpcClient rpc = lab.application("a").rpc();
            lab.await(rpc.submitAsync(request("cancelled", 1)));
            lab.pass(20_000);
            assertThat(rpc.cancel("cancelled")).isTrue();
            provide(rpc);
            List<String> ids = submit(lab, rpc, 4, 1);
            lab.pass(20_000);

            assertThat(runs).isEqualTo(ids);
            assertThat(rpc.result("r3")).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({"9000, MPREG-1413, has run.*mpreg.queue.max-bytes", "-9000, MPREG-1003, xxx[.]{3}"})
    void aResultThatCanNeverFitBecomesAShortErrorAndCostsNoOtherResult(
            int length, String code, String message) {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.queue.max-bytes", "8000")).start("a")) {
            RpcClient rpc = provide(lab);
            submit(lab, rpc, 1, 1);
            lab.await(rpc.submitAsync(request("large", length)));
            lab.pass(5_000);

            CommandOutcome.Error error =
                    rpc.result("large").orElseThrow().outcomes().get("one").error().orElseThrow();
            assertThat(error.code()).isEqualTo(code);
            assertThat(error.message()).containsPattern(message);
            assertThat(rpc.result("r0")).isPresent();
            assertThat(runs).containsExactly("r0", "large");
        }
    }

    private static void pass(RpcFixture node, Duration time) {
        node.drain();
        for (long i = time.toSeconds(); i > 0; i--) {
            node.advance(Duration.ofSeconds(1));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STORAGE_FULL", "STORAGE", "LIMIT_REACHED", "UNAVAILABLE"})
    void aResultWaitsForItsStore(ErrorCode trouble) {
        RefusingStore store = new RefusingStore();
        RpcFixture node = RpcFixture.withTopics(store.store(), true);
        provide(node.client);
        node.client.submitAsync(request("early", 1));
        node.drain();
        node.client.submitAsync(request("late", 1));
        store.refuse("putInOrder", trouble);
        pass(node, LONG);
        assertThat(node.client.result("late")).isEmpty();

        store.recover();
        pass(node, LONG);
        assertThat(runs).containsExactly("early", "late");
        assertThat(runs).allMatch(id -> node.client.result(id).orElseThrow().successRate() == 100);
    }

    @Test
    void noRequestStartsWhileTooManyBytesOfResultsWait() {
        RefusingStore store = new RefusingStore();
        RpcFixture node = RpcFixture.withTopics(store.store(), true);
        provide(node.client);
        IntStream.range(0, 20).forEach(i -> node.client.submitAsync(request("r" + i, 1 << 20)));
        node.client.submitAsync(RpcRequest.of(Command.of("one", "later")).requestId("later"));
        store.refuse("putInOrder", ErrorCode.STORAGE_FULL);
        node.drain();
        node.client.register(FunctionSpec.named("later"), call -> runs.add("later"));
        pass(node, Duration.ofSeconds(20));
        assertThat(runs).doesNotContain("later");

        store.recover();
        pass(node, LONG);
        assertThat(runs).hasSize(21).doesNotHaveDuplicates();
    }

    @Test
    void aValueWaitsForItsPublicationAndHoldsUpNoOtherRequest() {
        RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
        node.queues.create(QueueSpec.builder("out").maxDepth(1).build());
        node.queues.bind(QueueBinding.of("out", "done"));
        node.queues.send("out", "blocker");
        node.client.register(
                FunctionSpec.named("charge").topics("due").publishTo("done"),
                call -> runs.add("charge"));
        node.publish(Publication.on("due").payload(1).guarantee(Guarantee.AT_LEAST_ONCE));
        provide(node.client);
        node.client.submitAsync(request("other", 1));
        pass(node, LONG);
        assertThat(node.client.result("other")).isPresent();

        node.queues.purge("out");
        pass(node, LONG);
        assertThat(node.queues.browse("out", 5))
                .map(one -> one.payload().text())
                .containsExactly("true");
        assertThat(runs).containsExactly("charge", "other");
    }

    @Test
    void aCallThatItsApplicationGivesUpAsLostIsTriedAgain() {
        RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
        Registration old =
                node.client.register(
                        FunctionSpec.named("work"),
                        call -> {
                            throw MpregException.of(
                                    ErrorCode.PROVIDER_UNREACHABLE,
                                    "its application ended during the call");
                        });
        node.client.submitAsync(request("r", 1));
        node.drain();
        old.close();
        assertThat(node.client.result("r")).isEmpty();

        provide(node.client);
        pass(node, Duration.ofSeconds(2));
        assertThat(node.client.result("r").orElseThrow().successRate()).isEqualTo(100);
    }

    @Test
    void theTimeThatALostProviderHasUsedMakesNoFinalTimeOut() {
        RpcFixture node = RpcFixture.withTopics(new MemoryStore(), true);
        List<CompletableFuture<Object>> runs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            node.client.register(
                    FunctionSpec.named("work").idempotent(true).version("1." + i),
                    call -> {
                        runs.add(new CompletableFuture<>());
                        return runs.get(runs.size() - 1);
                    });
        }
        node.client.submitAsync(request("r", 1));
        pass(node, Duration.ofSeconds(20));
        runs.get(0)
                .completeExceptionally(MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "gone"));
        pass(node, Duration.ofSeconds(15));
        assertThat(node.client.result("r")).isEmpty();

        runs.forEach(run -> run.complete(1));
        pass(node, Duration.ofSeconds(2));
        assertThat(node.client.result("r").orElseThrow().successRate()).isEqualTo(100);
    }

    private static QueueClient ownQueues(RpcFixture node) {
        return node.queueing.client(
                new ClientContext(
                        Caller.NODE,
                        Codecs.plain(),
                        new Gate(GateSettings.defaults()),
                        Runnable::run));
    }

    @Test
    void aChangedLimitAppliesToTheQueueThatExists() {
        SurvivingStore store = new SurvivingStore();
        RpcFixture before = RpcFixture.withTopics(store, true);
        before.client.submitAsync(request("r", 1));
        before.drain();
        ownQueues(before).configure(QueueSpec.builder("mpreg.rpc.calls").maxDepth(5).build());

        RpcFixture after = RpcFixture.withTopics(store.crash(), true);
        assertThat(after.queues.info("mpreg.rpc.calls").orElseThrow().settings().maxDepth())
                .isEqualTo(DurableSettings.defaults().maxCalls());
    }

    @Test
    void aNodeStartsWhenTheResultsOfAReleaseFindNoRoomForTheirCopies() {
        SurvivingStore disk = new SurvivingStore();
        RpcFixture before = RpcFixture.withTopics(disk, true);
        before.client.submitAsync(
                RpcRequest.of(Command.of("one", "mpreg.echo", 7)).requestId("model"));
        before.client.submitAsync(request("waiting", 1));
        before.drain();
        ownQueues(before).create(QueueSpec.named("mpreg.rpc.results"));
        Payload result =
                Payload.json(
                        Json.write(ResultForm.of(before.client.result("model").orElseThrow())));
        ownQueues(before)
                .send(
                        "mpreg.rpc.results",
                        QueueMessage.of(result).header("mpreg-request", "released"));
        RefusingStore full = new RefusingStore(disk.crash());
        full.refuse("putInOrder", ErrorCode.STORAGE_FULL);

        RpcFixture node = RpcFixture.withTopics(full.store(), true);
        provide(node.client);
        pass(node, Duration.ofSeconds(20));
        assertThatThrownBy(() -> node.client.result("released"))
                .isInstanceOf(MpregUnavailableException.class);

        full.recover();
        pass(node, Duration.ofSeconds(20));
        assertThat(node.client.result("released").orElseThrow().result("one")).hasToString("7");
        assertThat(runs).containsExactly("waiting");
    }
}
