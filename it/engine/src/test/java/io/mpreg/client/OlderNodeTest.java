package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of an earlier version ignores fields that it does not know, so the client asks first. */
@Tag("slow")
class OlderNodeTest {

    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").durable("d").persistent(true);

    private final List<Object> asked = new CopyOnWriteArrayList<>();

    private volatile List<String> features = List.of();
    private volatile String unanswered = "";
    private volatile Runnable cut = () -> {};

    private volatile Function<Map<?, ?>, Map<String, Object>> replies = request -> Map.of();

    /** A node that confirms every request for which the test has no reply. */
    private final class Node implements Connector {
        @Override
        public CompletionStage<Link> open(Link.Inbound to) {
            cut = () -> to.closed("cut");
            return CompletableFuture.completedFuture(
                    new Link() {
                        @Override
                        public void send(byte[] frame) {
                            Map<?, ?> request = (Map<?, ?>) Json.parse(frame);
                            asked.add(request.get("op"));
                            Map<String, Object> reply = new HashMap<>(replies.apply(request));
                            if (!reply.isEmpty()) {
                                reply.put("id", request.get("id"));
                                to.frame(Json.write(reply));
                            } else if (!unanswered.equals(request.get("op"))) {
                                to.frame(
                                        Json.write(
                                                Map.of(
                                                        "op",
                                                        "ok",
                                                        "id",
                                                        request.get("id"),
                                                        "features",
                                                        features,
                                                        "consumer",
                                                        "c",
                                                        "subscription",
                                                        "s",
                                                        "replayed",
                                                        0)));
                            }
                        }

                        @Override
                        public void close() {
                            to.closed("closed");
                        }
                    });
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "here";
        }
    }

    private RemoteMpregClient connect(ClientSettings settings) {
        return new ProtocolClient(
                        new Node(),
                        settings,
                        ClientThreads.own(),
                        new ApplicationCodec.Unbound(new PayloadCodec()))
                .start();
    }

    private static Map<String, Object> error(String code, Map<String, Object> details) {
        return Map.of("op", "error", "code", code, "message", "no", "details", details);
    }

    private static Map<String, Object> status(String state) {
        return Map.of(
                "op",
                "ok",
                "workflow",
                Map.of("requestId", "w", "state", state, "submittedAt", "2026-01-01T00:00:00Z"));
    }

    @Test
    void aNodeThatTellsNoPositionsIsAskedForEachStatus() {
        Map<String, Map<String, Object>> byId =
                Map.of(
                        "open", status("WAITING"),
                        "done", status("SUCCEEDED"),
                        "hidden", error("MPREG-1403", Map.of()));
        replies =
                request ->
                        request.get("op").equals("rpc.positions")
                                ? error("MPREG-1400", Map.of("field", "op"))
                                : byId.getOrDefault(
                                        String.valueOf(request.get("requestId")), Map.of());
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThat(
                            FlowHost.of(client.rpc())
                                    .positions(List.of("hidden", "open", "done", "none")))
                    .isEqualTo(
                            new WorkflowPositions(
                                    Map.of("open", 0),
                                    List.of("done", "none"),
                                    Map.of("hidden", "MPREG-1403")));
        }
    }

    @Test
    void theOptionsOfAtomicOperationsDoNotReachANodeThatWouldIgnoreThem() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            CacheClient region = client.cache("r");

            assertThatThrownBy(
                            () ->
                                    region.atomic(
                                            "k",
                                            AtomicOperation.INCREMENT,
                                            null,
                                            1,
                                            Duration.ofSeconds(1)))
                    .hasMessageStartingWith("ttlMs: the node is too old");
            assertThatThrownBy(
                            () ->
                                    region.configure(
                                            RegionSpec.defaults()
                                                    .withoutMajority(
                                                            RegionSpec.WithoutMajority.REFUSE)))
                    .hasMessageStartingWith("withoutMajority: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");
        }
    }

    @Test
    void aSharedNameIsNeitherMadeNorRestoredAtANodeThatCannotShare() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(
                            () ->
                                    client.topics()
                                            .subscribe(NAME.shared(true), Payload.class, any -> {}))
                    .hasMessageStartingWith("shared: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");

            features = List.of("shared");
            client.topics().subscribe(NAME.shared(true), Payload.class, any -> {});
            features = List.of();
            assertThat(reconnection(client)).doesNotContain("subscribe");
            features = List.of("shared");
            assertThat(reconnection(client)).contains("subscribe");
        }
    }

    @Test
    void theTermsOfCopiesDoNotReachANodeThatWouldIgnoreThem() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            Publication urgent = Publication.on("t").copies(CopyOptions.NONE.priority(5));
            assertThatThrownBy(
                            () -> client.queues().bind(QueueBinding.of("q", "t").selector("n = 1")))
                    .hasMessageStartingWith("selector: the node is too old");
            assertThatThrownBy(() -> client.topics().publish(urgent))
                    .hasMessageStartingWith("mpreg.copies: the node is too old");
            DeferredOperation deferred =
                    new DeferredOperation.Publish(
                            new Ulid(1, 1), urgent.payload(Payload.json("1")));
            assertThatThrownBy(
                            () -> client.transactions().prepare(new Ulid(1, 0), List.of(deferred)))
                    .hasMessageStartingWith("mpreg.copies: the node is too old");
            assertThat(asked).containsOnly("hello");
        }
    }

    @Test
    void aSubscriptionWithASelectorIsNeitherMadeNorRestoredAtANodeThatWouldIgnoreIt() {
        SubscriptionSpec large = SubscriptionSpec.of("t").selector("n > 1");
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(() -> client.topics().subscribe(large, Payload.class, any -> {}))
                    .hasMessageStartingWith("selector: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");

            features = List.of("selectors");
            client.topics().subscribe(large, Payload.class, any -> {});
            features = List.of("shared");
            assertThat(reconnection(client)).doesNotContain("subscribe");
            features = List.of("selectors");
            assertThat(reconnection(client)).contains("subscribe");
        }
    }

    @Test
    void aSelectorIsNeitherSentToNorRestoredAtANodeThatWouldIgnoreIt() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            QueueClient queues = client.queues();
            ConsumerSpec spec = ConsumerSpec.of("q");
            assertThatThrownBy(
                            () -> queues.consume(spec.selector("n = 1"), Payload.class, any -> {}))
                    .hasMessageStartingWith("selector: the node is too old");
            assertThatThrownBy(
                            () -> queues.consume(spec.keyAffinity(true), Payload.class, any -> {}))
                    .hasMessageStartingWith("keyAffinity: the node is too old");
            assertThatThrownBy(() -> queues.browse(BrowseSpec.of("q").selector("n = 1")))
                    .hasMessageStartingWith("selector: the node is too old");
            assertThatThrownBy(() -> queues.browse(BrowseSpec.of("q").delayed(false)))
                    .hasMessageStartingWith("delayed: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");
            features = List.of("pull");
            Consumer consumer = queues.consume(spec.selector("n = 1"), Payload.class, any -> {});
            assertThat(reconnection(client)).contains("queue.consume");
            features = List.of();
            assertThat(reconnection(client)).doesNotContain("queue.consume");
            assertThatThrownBy(
                            () -> consumer.ended().toCompletableFuture().get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("selector: the node is too old");
        }
    }

    @Test
    void aLimitOfDeliveriesIsNotAskedOfANodeThatWouldIgnoreIt() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            QueueSpec rate = QueueSpec.builder("q").ratePerSecond(0.5).build();
            QueueSpec inFlight = QueueSpec.builder("q").maxInFlight(2).build();
            assertThatThrownBy(() -> client.queues().create(rate))
                    .hasMessageStartingWith("ratePerSecond: the node is too old");
            assertThatThrownBy(() -> client.queues().configure(inFlight))
                    .hasMessageStartingWith("maxInFlight: the node is too old");
            QueueSpec ending = QueueSpec.builder("q").unusedTimeout(Duration.ofMinutes(1)).build();
            assertThatThrownBy(() -> client.queues().create(ending))
                    .hasMessageStartingWith("unusedTimeoutMs: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");
        }
    }

    @Test
    void aWorkflowReachesNoNodeThatWouldRunItWithoutItsOptions() {
        Command plain = Command.of("a", "f");
        RpcRequest saga = RpcRequest.of(plain.compensate("undo"));
        Map<String, RpcRequest> requests =
                Map.of(
                        "commands[0].compensate",
                        saga,
                        "commands[0].args",
                        RpcRequest.of(
                                Command.of(
                                        "a",
                                        "f",
                                        List.of(
                                                new RawJson(
                                                        Json.write(
                                                                Map.of(
                                                                        "$event",
                                                                        "q.dlq",
                                                                        "type",
                                                                        "QUEUE_MESSAGE"))))),
                                Command.of("b", "f")),
                        "commands[0].retry",
                        RpcRequest.of(plain.retry(Retry.attempts(2))),
                        "commands[0].delayMs",
                        RpcRequest.of(plain.delay(Duration.ofDays(1))),
                        "commands[0].notBefore",
                        RpcRequest.of(plain.notBefore(Instant.EPOCH)),
                        "commands[1].follows",
                        RpcRequest.inOrder(plain, Command.of("b", "f")),
                        "onEnd",
                        RpcRequest.of(plain).onEnd(EndTarget.queue("q")));
        DeferredOperations deferred = new DeferredOperations(new PayloadCodec(), Clock.systemUTC());
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            requests.forEach(
                    (field, request) -> {
                        DeferredOperation call = deferred.call(request);
                        String refusal = field + ": the node is too old";
                        assertThatThrownBy(() -> client.rpc().submit(request))
                                .hasMessageStartingWith(refusal);
                        assertThatThrownBy(() -> client.rpc().execute(request))
                                .hasMessageStartingWith(refusal);
                        assertThatThrownBy(() -> client.transactions().check(call))
                                .hasMessageStartingWith(refusal);
                        assertThatThrownBy(
                                        () ->
                                                client.transactions()
                                                        .prepare(call.id(), List.of(call)))
                                .hasMessageStartingWith(refusal);
                        assertThat(client.transactions().deliver(List.of(call)).get(call.id()))
                                .hasMessageStartingWith(refusal);
                    });
            assertThat(asked).containsOnly("hello");

            Map<String, String> literal = Map.of("$event", "a", "type", "b");
            client.transactions()
                    .check(
                            deferred.call(
                                    RpcRequest.of(Command.of("a", "f", Ref.event("a"), literal))));

            features = List.of("workflows");
            reconnection(client);
            client.transactions().check(deferred.call(saga));
            assertThat(asked).contains("transaction.check");

            features = List.of();
            reconnection(client);
            assertThatThrownBy(() -> client.rpc().explain(saga)).hasMessageContaining("too old");
        }
    }

    @Test
    void aWorkflowOfEdition05DoesNotReachANodeThatWouldUndoItButASignalDoes() {
        DeferredOperations of05 =
                new DeferredOperations(
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(new PayloadCodec()),
                                Edition.of("0.5")),
                        Clock.systemUTC());
        features = List.of("workflows", "signals");
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(
                            () ->
                                    client.transactions()
                                            .check(
                                                    of05.call(
                                                            RpcRequest.of(Command.of("pay", "f")))))
                    .hasMessageStartingWith("undoOnPurpose: the node is too old");

            client.transactions().check(of05.call(WorkflowFunctions.carrier("w", "paid", null)));
            assertThat(asked).containsOnlyOnce("transaction.check");
        }
    }

    @Test
    void aWorkflowThatSharesAnEventDoesNotReachANodeThatWouldWaitForTwo() {
        DeferredOperations of03 =
                new DeferredOperations(
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(new PayloadCodec()),
                                Edition.of("0.3")),
                        Clock.systemUTC());
        Command book = Command.of("book", "f", Ref.event("paid"));
        DeferredOperation sharing =
                of03.call(RpcRequest.inOrder(book, Command.of("receipt", "f", Ref.event("paid"))));
        features = List.of("workflows", "signals");
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(() -> client.transactions().check(sharing))
                    .hasMessageStartingWith("oneEventEach: the node is too old");

            client.transactions().check(of03.call(RpcRequest.of(book)));
            assertThat(asked).containsOnlyOnce("transaction.check");
        }
    }

    @Test
    void theIdOfASignalIsNotSentToANodeThatWouldIgnoreIt() {
        DeferredOperation row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC())
                        .call(WorkflowFunctions.carrier("w", "paid", 1, Optional.of("p1")));
        features = List.of("workflows", "signals");
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(() -> client.rpc().signal("w", "paid", 1, "p1"))
                    .hasMessageStartingWith("signalId: the node is too old");
            assertThatThrownBy(() -> client.transactions().check(row))
                    .hasMessageStartingWith("signalId: the node is too old");
        }
    }

    private List<Object> reconnection(RemoteMpregClient client) {
        asked.clear();
        cut.run();
        Awaitility.await()
                .until(
                        () ->
                                asked.contains("hello")
                                        && client.state() == ConnectionState.CONNECTED);
        return asked;
    }

    @Test
    void aSubscriptionWhoseReplyIsLateIsTakenBack() {
        unanswered = "subscribe";
        try (RemoteMpregClient client =
                connect(
                        ClientSettings.of("test")
                                .timeouts(Duration.ofMillis(500), Duration.ofSeconds(30)))) {
            assertThatThrownBy(() -> client.topics().subscribe(NAME, Payload.class, any -> {}))
                    .isInstanceOf(MpregTimeoutException.class);
            Awaitility.await().until(() -> asked.contains("unsubscribe"));
        }
    }

    @Test
    void theOptionsOfStreamsAreRefusedBeforeTheyAreSent() {
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            QueueClient queues = client.queues();
            ConsumerSpec spec = ConsumerSpec.of("q");

            assertThatThrownBy(
                            () ->
                                    queues.create(
                                            QueueSpec.builder("q")
                                                    .retainTime(Duration.ofDays(1))
                                                    .build()))
                    .hasMessageStartingWith("retainMs: the node is too old");
            assertThatThrownBy(
                            () -> queues.configure(QueueSpec.builder("q").retainBytes(1).build()))
                    .hasMessageStartingWith("retainBytes: the node is too old");
            assertThatThrownBy(
                            () ->
                                    queues.consume(
                                            spec.from(StreamPosition.FIRST),
                                            Payload.class,
                                            any -> {}))
                    .hasMessageStartingWith("from: the node is too old");
            assertThat(asked).containsOnly("hello", "ping");

            queues.consume(spec.from(StreamPosition.NEXT), Payload.class, any -> {});
            assertThat(asked).contains("queue.consume");
        }
    }

    @Test
    void aListOfAllWorkflowsIsNotTakenForThoseWithAValue() {
        replies =
                request ->
                        Map.of(
                                "op",
                                "ok",
                                "version",
                                "0.5.0",
                                "workflows",
                                List.of(),
                                "counts",
                                Map.of(),
                                "stuck",
                                0,
                                "missing",
                                List.of());
        try (RemoteMpregClient client = connect(ClientSettings.of("test"))) {
            assertThatThrownBy(
                            () ->
                                    client.workflows()
                                            .find(WorkflowQuery.all(), Map.of("tenant", "a")))
                    .hasMessageStartingWith("carried: the node is too old");
        }
    }
}
