package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallDenial;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules and revocation also hold through bindings, events and other nodes. */
class IndirectAccessTest {
    @TempDir Path data;
    private SimulatedNodes nodes;
    private MpregClient ann;

    @BeforeEach
    void start() {
        nodes =
                new SimulatedNodes(
                                1,
                                data,
                                preset -> {
                                    Map<String, String> keys =
                                            Map.of(
                                                    "mpreg.node.id",
                                                    preset.data().getFileName().toString(),
                                                    "mpreg.node.data-dir",
                                                    preset.data().toString(),
                                                    "mpreg.transport.secured",
                                                    "true",
                                                    "mpreg.security.rule.secret",
                                                    "deny all on secret.# to user:ann");
                                    return ConfigKeys.read(keys).node();
                                })
                        .inMemory()
                        .start("a", "b");
        ann = nodes.node("a").as(new Identity("ann", Set.of())).client("shop", Codecs.plain());
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private void settle() {
        nodes.advance(Duration.ofMillis(500));
    }

    private void bind(String node, String queue) {
        nodes.client(node).queues().create(QueueSpec.named(queue));
        nodes.client(node).queues().bind(QueueBinding.of(queue, "open"));
    }

    @Test
    void aGuaranteedPublicationSkipsDeniedQueues() {
        for (String node : List.of("a", "b")) {
            bind(node, "secret." + node);
            bind(node, "plain." + node);
        }
        Publication publication = Publication.on("open").guarantee(Guarantee.AT_LEAST_ONCE);
        assertThat(nodes.await(ann.topics().publishAsync(publication)).queues())
                .containsExactlyInAnyOrder("plain.a", "plain.b");
        DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        assertThat(ann.transactions().deliver(List.of(deferred.publish(publication)))).isEmpty();
        settle();
        for (String node : List.of("a", "b")) {
            assertThat(nodes.client(node).queues().browse("secret." + node, 9)).isEmpty();
            assertThat(nodes.client(node).queues().browse("plain." + node, 9)).hasSize(2);
        }
        assertThat(ann.monitor().metrics()).containsEntry("security.denied.send", 4L);
    }

    @Test
    void aDirectSendCannotClaimADeniedTopic() {
        assertThatThrownBy(() -> ann.queues().send("q", QueueMessage.of(1).topic("secret.t")))
                .isInstanceOf(MpregAccessException.class);
    }

    @Test
    void cacheEventsHideForbiddenKeysAndShowOwnValues() {
        List<Message<Payload>> seen = new ArrayList<>();
        ann.topics()
                .<Payload>subscribe(
                        SubscriptionSpec.of("mpreg.cache.events.#", "mpreg.cache.invalidation.#")
                                .credit(2),
                        Payload.class,
                        seen::add);
        var waiting =
                ann.rpc()
                        .executeAsync(
                                RpcRequest.of(
                                        Command.of("c", "mpreg.echo", 1)
                                                .after(
                                                        EventDependency.on(
                                                                "e",
                                                                EventDependency.Type.CACHE_UPDATE,
                                                                "*.hidden"))));
        settle();
        for (String node : List.of("a", "b")) {
            nodes.client(node).cache("secret.r").put("hidden", 1);
            nodes.client(node).cache("secret.r").invalidate("hidden");
        }
        settle();
        nodes.client("a").cache("theirs").put("k", "DATA");
        ann.cache("mine").put("k", "DATA");
        settle();
        assertThat(waiting).isNotDone();
        assertThat(seen)
                .extracting(Message::topic)
                .containsExactly("mpreg.cache.events.theirs.put", "mpreg.cache.events.mine.put");
        assertThat(Fields.of(Json.parse(seen.get(0).payload().bytes())).fields()).isEmpty();
        assertThat(Fields.of(Json.parse(seen.get(1).payload().bytes())).text("value"))
                .isEqualTo("DATA");
    }

    @Test
    void theChangesOfEntriesReachOnlyThoseWhoMayReadTheRegion() {
        List<EntryEvent> seen = new ArrayList<>();
        ann.topics()
                .<Payload>subscribe(
                        SubscriptionSpec.of("mpreg.cache.changes.*"),
                        Payload.class,
                        message -> seen.add(EntryEvent.of(message)));
        for (String region : List.of("secret.r", GuardedRegions.prefix("test") + "r", "theirs")) {
            for (String node : List.of("a", "b")) {
                nodes.client(node).cache(region).apply("k", EntryChange.put(node));
            }
        }
        settle();
        assertThat(seen).extracting(EntryEvent::region).containsExactly("theirs", "theirs");
        assertThat(seen.get(1).oldValue()).contains(Payload.json("\"a\""));
    }

    private void connect(String node, String user) {
        var unused = nodes.node(node).as(new Identity(user, Set.of())).connect("shop", frame -> {});
    }

    private Fields operate(String op, String field, String value) {
        List<byte[]> replies = new ArrayList<>();
        nodes.node("a")
                .connect("console", replies::add)
                .accept(Json.write(Map.of("op", op, "id", "1", field, value)));
        for (int i = 0; i < 20 && replies.isEmpty(); i++) {
            settle();
        }
        return Fields.of(Json.parse(replies.get(0)));
    }

    @Test
    void anOperatorListsAndEndsSessionsOnAllNodes() {
        List<String> revoked = new ArrayList<>();
        nodes.node("b").sessions().onUserEnded(revoked::add);
        connect("a", "ann");
        connect("b", "ANN");
        connect("b", "bob");
        assertThat(operate("session.list", "user", "ann").objects("sessions"))
                .extracting(session -> session.text("node"))
                .containsExactlyInAnyOrder("a", "b");
        assertThat(operate("session.end", "user", "ann").whole("ended")).isEqualTo(2);
        assertThat(operate("session.list", "user", "ann").whole("total")).isZero();
        assertThat(revoked).containsExactly("ann");
        String bobs =
                operate("session.list", "user", "bob").objects("sessions").get(0).text("session");
        assertThat(operate("session.end", "session", bobs).whole("ended")).isEqualTo(1);
        assertThat(operate("session.end", "session", bobs).text("code")).isEqualTo("MPREG-1404");
        nodes.kill("b");
        assertThat(operate("session.end", "user", "bob").texts("unanswered")).containsExactly("b");
    }

    @Test
    void aSessionIsNotUnknownWhileANodeIsCutOff() {
        nodes.network().pause("b");
        nodes.advance(Duration.ofSeconds(30));
        assertThat(nodes.node("a").cluster().orElseThrow().member("b")).isEmpty();

        assertThat(operate("session.end", "user", "bob").texts("unanswered")).containsExactly("b");
        assertThat(operate("session.end", "session", "any").text("code")).isEqualTo("MPREG-1503");
    }

    @Test
    void aNodeThatHasStoppedInOrderIsNotSilent() {
        nodes.stop("b");
        nodes.advance(Duration.ofSeconds(30));

        assertThat(operate("session.list", "user", "bob").texts("unanswered")).isEmpty();
        assertThat(operate("session.end", "session", "any").text("code")).isEqualTo("MPREG-1404");
    }

    @Test
    void aBridgedListenersDenialsArePublishedForTheSender() throws InterruptedException {
        try (ThreadedNode server = ThreadedNode.withClients(data.resolve("bridged"))) {
            BlockingQueue<String> events = new LinkedBlockingQueue<>();
            server.direct
                    .topics()
                    .<Payload>subscribe(
                            SubscriptionSpec.of("mpreg.security.denied.*"),
                            Payload.class,
                            event -> events.add(event.topic()));
            server.bridged
                    .topics()
                    .<Payload>subscribe(
                            SubscriptionSpec.of("t"),
                            Payload.class,
                            message -> {
                                throw CallDenial.of("no clerk");
                            });
            MpregClient bob =
                    server.node.as(new Identity("bob", Set.of())).client("shop", Codecs.plain());
            bob.topics().publish("t", 1);
            assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo("mpreg.security.denied.bob");
            bob.queues().send("q", 1);
            server.bridged
                    .queues()
                    .<Payload>consume(
                            ConsumerSpec.of("q"),
                            Payload.class,
                            delivery ->
                                    delivery.nack(
                                            Refusal.deadLetter(CallDenial.REASON + "no clerk")));
            assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo("mpreg.security.denied.bob");
        }
    }
}
