package io.mpreg.engine.rpc.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.SavedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue of a function by topic, in a cluster. */
@Tag("slow")
class FunctionQueueTest {
    private static final FunctionSpec BILL = FunctionSpec.named("bill").topics("orders");
    private static final String QUEUE = "mpreg.durable.function.bill";
    private static final Publication ORDER =
            Publication.on("orders").payload(1).guarantee(Guarantee.AT_LEAST_ONCE);

    private final List<RpcContext> tries = new ArrayList<>();

    private static RpcClient newest(RegistrySteps nodes, String id) {
        return nodes.node(id)
                .client(
                        "shop",
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")),
                        Runnable::run)
                .rpc();
    }

    private static MpregClient user(RegistrySteps nodes, String id, String user) {
        return nodes.node(id)
                .as(new Identity(user, Set.of("mpreg-client")))
                .client("shop", Codecs.plain());
    }

    private static byte[] frame(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }

    private Object failOnce(RpcContext call) {
        tries.add(call);
        if (tries.size() == 1) {
            throw new IllegalStateException("no printer");
        }
        return 7;
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aCallThatPrecedesTheQueueOfANewClusterIsRetried(String publisher) {
        try (RegistrySteps nodes = new RegistrySteps(1)) {
            nodes.network().seeds("a", "b", "c");
            List.of("a", "b", "c").forEach(nodes::launch);
            newest(nodes, "a").register(BILL, this::failOnce);
            nodes.publish(publisher, "orders", 1);
            assertThat(nodes.at("a").info(QUEUE)).isPresent();
            nodes.pass(10_000);

            assertThat(tries).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aCallRightAfterTheDeletionOfTheQueueIsRetried(String publisher) {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            newest(nodes, "a").register(BILL, this::failOnce);
            nodes.pass(1_000);
            nodes.at("a").delete(QUEUE);
            nodes.publish(publisher, "orders", 1);
            nodes.pass(15_000);

            assertThat(tries).hasSize(2);
        }
    }

    @Test
    void aNewVersionBesideOneOfAnOlderEditionKeepsItsDeadLettersAndStacks() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            nodes.node("a")
                    .client("shop", Codecs.plain(), Runnable::run)
                    .rpc()
                    .register(BILL, call -> 0);
            newest(nodes, "b")
                    .register(
                            BILL.version("2.0.0"),
                            call -> {
                                throw new MpregRefusalException("unknown", "no such customer");
                            });
            nodes.pass(1_000);
            List<Ulid> ids =
                    IntStream.range(0, 6)
                            .mapToObj(n -> nodes.publish("c", "orders", n).messageId())
                            .toList();
            nodes.pass(1_000);

            assertThat(nodes.at("a").deadLetters(QUEUE, 10)).hasSize(6);
            assertThat(ids)
                    .allSatisfy(
                            id ->
                                    assertThat(
                                                    nodes.at("a")
                                                            .deadLetterException(QUEUE, id)
                                                            .orElseThrow()
                                                            .stack())
                                            .contains("FunctionQueueTest"));
        }
    }

    @Test
    void aCallWaitsWhileItsTopicIsForbiddenToTheProvider() {
        try (RegistrySteps nodes =
                new RegistrySteps(1, "mpreg.transport.secured", "true").form("a")) {
            RpcClient bob = user(nodes, "a", "bob").rpc();
            Permissions ada =
                    nodes.node("a")
                            .gate()
                            .permissions(
                                    new Caller(
                                            "shop",
                                            "ada",
                                            Set.of("mpreg-admin"),
                                            Caller.Origin.LOCAL));
            bob.register(BILL, tries::add).close();
            nodes.publish("a", "orders", 1);
            nodes.node("a").access().put(ada, "secret", "deny subscribe on orders to user:bob");
            bob.register(FunctionSpec.named("bill").topics("returns"), tries::add);
            nodes.pass(5_000);
            assertThat(tries).isEmpty();

            nodes.node("a").access().remove(ada, "secret");
            nodes.pass(5_000);
            assertThat(tries).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aUserAtAnyNodeLeavesRoomForOthers(String id) {
        try (RegistrySteps nodes =
                new RegistrySteps(
                                1,
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.rpc.durable-calls",
                                "10")
                        .form("a", "b", "c")) {
            nodes.application("a").rpc().register(BILL, tries::add).close();
            TopicClient ann = user(nodes, id, "Ann").topics();
            for (int i = 0; i < 8; i++) {
                nodes.await(ann.publishAsync(ORDER));
            }
            assertThatThrownBy(() -> nodes.await(ann.publishAsync(ORDER)))
                    .hasMessageContaining("user-share");
            nodes.await(user(nodes, id, "bob").topics().publishAsync(ORDER));

            nodes.application("a").rpc().register(BILL, tries::add);
            nodes.pass(1_000);
            nodes.await(ann.publishAsync(ORDER));
            nodes.pass(1_000);
            assertThat(tries).hasSize(10);
        }
    }

    @Test
    void aRaisedLimitReachesAFunctionThatIsAway() {
        Map<String, String> keys =
                new HashMap<>(Map.of("mpreg.node.cluster", "lab", "mpreg.rpc.durable-calls", "1"));
        try (SimulatedNodes nodes =
                new SimulatedNodes(1, keys, new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, 1))
                        .start("a")) {
            nodes.application("a").rpc().register(BILL, tries::add).close();
            nodes.await(nodes.application("a").topics().publishAsync(ORDER));
            nodes.stop("a");
            keys.put("mpreg.rpc.durable-calls", "2");
            nodes.start("a").pass(35_000);
            nodes.await(nodes.application("a").topics().publishAsync(ORDER));

            assertThat(nodes.application("a").queues().browse(QUEUE, 5)).hasSize(2);
        }
    }

    @Test
    void aUserWhoAwaitsNoReceiptsHasTheSameShare() {
        try (RegistrySteps nodes =
                new RegistrySteps(
                                1,
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.rpc.durable-calls",
                                "10")
                        .form("a")) {
            nodes.application("a").rpc().register(BILL, tries::add).close();
            nodes.pass(1_000);
            TopicClient ann = user(nodes, "a", "ann").topics();
            for (int i = 0; i < 20; i++) {
                var unused = ann.publishAsync(ORDER);
            }
            nodes.pass(1_000);

            assertThat(nodes.at("a").browse(QUEUE, 20)).hasSize(8);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAQueuedCallCanWaitBeyondItsTimeout(boolean queued) {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a")) {
            StringBuilder pushes = new StringBuilder();
            var session =
                    nodes.node("a")
                            .connect("shop", frame -> pushes.append(new String(frame, UTF_8)));
            session.accept(
                    frame("{'op':'rpc.register','id':'r','function':'bill','topics':['orders']}"));
            nodes.pass(1_000);
            var unused =
                    nodes.application("a")
                            .topics()
                            .publishAsync(
                                    queued ? ORDER : ORDER.guarantee(Guarantee.FIRE_AND_FORGET));
            for (int i = 0; i < 6; i++) {
                nodes.pass(15_000);
                session.accept(
                        frame("{'op':'rpc.progress','id':'p','invocation':'1','waiting':true}"));
            }
            assertThat(pushes.toString().contains("rpc.cancelled"))
                    .as("%s", pushes)
                    .isEqualTo(!queued);

            nodes.pass(60_000);
            assertThat(pushes).contains("rpc.cancelled");
        }
    }

    @Test
    void publicationsGoOnWhileTheOnlyCopyIsAway() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            nodes.application("a").rpc().register(BILL, call -> new CompletableFuture<>());
            nodes.publish("b", "orders", 1);
            nodes.kill("a");
            nodes.publish("b", "orders", 2);
            nodes.pass(60_000);
            nodes.publish("c", "orders", 3);
            nodes.start("a");
            List<Integer> calls = new ArrayList<>();
            nodes.application("a")
                    .rpc()
                    .register(BILL, call -> calls.add(call.arg(0, Integer.class)));
            nodes.pass(30_000);

            assertThat(calls).containsExactlyInAnyOrder(1, 2, 3);
        }
    }

    @Test
    void aCallThatKeepsKillingItsNodeBecomesADeadLetter() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a")) {
            nodes.application("a").rpc().register(BILL, call -> 0).close();
            nodes.publish("a", "orders", 1);
            AtomicInteger calls = new AtomicInteger();
            for (int starts = 0; starts < 14; starts++) {
                nodes.application("a")
                        .rpc()
                        .register(
                                BILL,
                                call -> {
                                    calls.incrementAndGet();
                                    return new CompletableFuture<>();
                                });
                nodes.pass(10_000);
                nodes.kill("a");
                nodes.start("a");
            }
            nodes.pass(10_000);

            assertThat(calls).hasValueBetween(11, 12);
            assertThat(nodes.application("a").queues().deadLetters(QUEUE, 2)).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a,10,0.8,12,false",
        "b,10,0.8,12,false",
        "a,10000,0.0001,11,true",
        "b,10000,0.0001,11,true"
    })
    void theChainsOfAUserHaveAShareAndLeaveRoomForOthers(
            String id, String calls, String share, int sent, boolean full) {
        try (RegistrySteps nodes =
                new RegistrySteps(
                                1,
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.rpc.durable-calls",
                                calls,
                                "mpreg.security.user-share",
                                share)
                        .form("a", "b", "c")) {
            nodes.application("a").rpc().register(BILL, tries::add).close();
            TopicClient ann = user(nodes, id, "ann").topics();
            Publication chained = ORDER.header(Headers.CHAIN, "first");
            for (int i = 0; i < sent; i++) {
                nodes.await(ann.publishAsync(chained));
            }

            assertThatThrownBy(() -> nodes.await(ann.publishAsync(full ? chained : ORDER)))
                    .hasMessageContaining("user-share");
            TopicClient bob = user(nodes, id, "bob").topics();
            nodes.await(bob.publishAsync(ORDER));
            nodes.await(bob.publishAsync(chained));
        }
    }

    @ParameterizedTest
    @CsvSource({"a,a", "b,a", "b,a b c", "b,a a"})
    void aKeyKeepsItsOrderWhileTheQueueIsCreated(String publisher, String providers) {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            List<Integer> got = new ArrayList<>();
            for (String id : providers.split(" ", -1)) {
                newest(nodes, id).register(BILL, call -> got.add(call.arg(0, Integer.class)));
            }
            nodes.pass(1_000);
            nodes.at("a").delete(QUEUE);
            TopicClient topics = nodes.application(publisher).topics();
            for (int i = 0; i < 60; i++) {
                Publication order = ORDER.payload(i).copies(CopyOptions.NONE.orderingKey("k"));
                nodes.network()
                        .time()
                        .schedule(
                                Duration.ofMillis(i),
                                () -> {
                                    var unused = topics.publishAsync(order);
                                });
            }
            nodes.pass(15_000);
            assertThat(got).hasSize(60).isSorted();
        }
    }

    /** Restores a call by topic of the user ann, as a cluster with 0.4.0 has stored it. */
    private static void restoreCallOf040(RegistrySteps nodes) {
        String id = "01KDVH35Q62G63ET9ZV8V1MNGW-e8375d7c-d983-3fcb-b956-da5937050ffc";
        String stored =
                """
                {"commands":[{"name":"call","function":"bill","args":[1]}],"requestId":"%s","correlationId":"c1",
                "headers":{"mpreg.chain":"first orders bill"},"deadline":"2026-01-01T00:02:00.102Z",
                "digest":"cc755b5343b0a8d065269ed2877fbded60a695d5fbfa404b826ab69bc49a8c83","since":1767225600102,
                "caller":{"application":"shop","principal":"ann","roles":["mpreg-client"],"origin":"LOCAL","baseName":"shop"},
                "publish":{"topic":"billed","guarantee":"AT_LEAST_ONCE","messageId":"01KDVH35Q62G6BBDG4RZ6Q5HFQ",
                "caller":{"application":"shop","principal":"","roles":[],"origin":"LOCAL","baseName":"shop"},
                "headers":{"mpreg.chain":"first orders bill"}}}\
                """
                        .formatted(id);
        SavedRequest saved =
                new SavedRequest(id, false, List.of(SavedRequest.Part.of(Payload.json(stored))));
        nodes.await(nodes.node("a").rpc().backups().restore(saved));
    }

    @Test
    void aCallThatWasStoredAsAWorkflowIsRetriedAsItsPublisherMadeIt() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            List<Integer> results = new ArrayList<>();
            nodes.application("b")
                    .topics()
                    .subscribe("billed", Integer.class, one -> results.add(one.body()));
            newest(nodes, "a").register(BILL.publishTo("billed"), this::failOnce);

            restoreCallOf040(nodes);
            nodes.pass(15_000);

            assertThat(results).containsExactly(7);
            assertThat(tries)
                    .hasSize(2)
                    .allSatisfy(
                            call -> {
                                assertThat(call.<Integer>arg(0, Integer.class)).isOne();
                                assertThat(call.principal()).contains("ann");
                                assertThat(call.roles()).containsExactly("mpreg-client");
                                assertThat(call.correlationId()).isEqualTo("c1");
                                assertThat(call.headers().get(Headers.CHAIN))
                                        .contains("first mpreg.durable.function bill");
                            });
        }
    }

    @Test
    void suchACallKeepsItsTimeToLive() {
        try (RegistrySteps nodes = new RegistrySteps(1).form("a", "b", "c")) {
            newest(nodes, "a")
                    .register(
                            BILL,
                            call -> {
                                tries.add(call);
                                throw new IllegalStateException("no printer");
                            });

            restoreCallOf040(nodes);
            nodes.pass(130_000);

            assertThat(tries).isNotEmpty();
            assertThat(nodes.at("a").info(QUEUE).orElseThrow().stats().expired()).isOne();
        }
    }
}
