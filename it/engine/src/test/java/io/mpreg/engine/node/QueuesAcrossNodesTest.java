package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.engine.gate.Caller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol on node a, for queues of the cluster. */
@Tag("slow")
class QueuesAcrossNodesTest {
    private final SimulatedNodes nodes =
            new SimulatedNodes(1, Path.of("unused")).inMemory().start("b", "a");
    private final QueueClient other = nodes.client("b").queues();
    private final WirePeer peer = new WirePeer();

    @BeforeEach
    void connect() {
        peer.open(
                nodes.node("a")
                        .sessions()
                        .open(new Caller("peer", "", Set.of(), Caller.Origin.REMOTE), peer));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Map<String, Object> reply(String op, String fields) {
        String id = peer.ask(op, fields);
        nodes.advance(Duration.ofMillis(100));
        return peer.reply(id);
    }

    @Test
    void aRequestFindsTheQueueThatTheSendBeforeItCreates() {
        peer.ask("queue.send", "'queue':'q','payload':1");
        assertThat(reply("queue.consume", "'queue':'q'")).containsEntry("op", "ok");
        peer.push("delivery", "'payload':1");
    }

    @Test
    void aSessionBindsSendsAndConsumesAtAnotherNode() {
        other.create(QueueSpec.named("q"));
        assertThat(reply("queue.bind", "'queue':'q','patterns':['t'],'guarantee':'EXACTLY_ONCE'"))
                .containsEntry("guarantee", "EXACTLY_ONCE");
        for (int i = 0; i < 2; i++) {
            assertThat(reply("queue.sendVia", "'topic':'t','payload':1,'dedupeId':'k'"))
                    .containsEntry("queues", List.of("q"))
                    .containsKey("routingMs");
        }
        reply("queue.consume", "'queue':'q'");
        reply(
                "queue.ack",
                "'delivery':'" + peer.push("delivery", "'payload':1").get("delivery") + "'");
        assertThat(other.info("q").orElseThrow().stats())
                .matches(stats -> stats.sent() == 1 && stats.acknowledged() == 1);
    }

    @Test
    void anAbsentOwnerDoesNotOpenTheBreakerOfAConnection() {
        other.create(QueueSpec.named("q"));
        nodes.kill("b");
        nodes.advance(Duration.ofSeconds(2));
        for (int i = 0; i < 50; i++) {
            assertThat(reply("queue.send", "'queue':'q','payload':1"))
                    .containsEntry("code", "MPREG-1503");
        }
        assertThat(reply("queue.create", "'queue':'q'")).containsEntry("created", false);
        assertThat(reply("queue.send", "'queue':'q','payload':1,'park':true"))
                .containsEntry("parked", true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'repeated':true,'operations':[{'operation':'ID','kind':'SEND','target':'q','payload':1}]",
                "'acknowledgements':[{'queue':'q','delivery':'1','messageId':'ID'}]"
            })
    void commitsThatNeedAnAbsentNodeDoNotOpenTheBreakerOfAConnection(String work) {
        nodes.start("c");
        nodes.advance(Duration.ofSeconds(5));
        other.create(QueueSpec.named("q"));
        nodes.client("a").queues().create(QueueSpec.named("own"));
        nodes.kill("b");
        nodes.advance(Duration.ofSeconds(2));
        for (int i = 0; i < 10; i++) {
            String fields = ("'transaction':'ID'," + work).replace("ID", new Ulid(1, i).toString());
            assertThat(reply("transaction.execute", fields)).containsEntry("code", "MPREG-1503");
        }
        assertThat(reply("queue.send", "'queue':'own','payload':1")).containsEntry("op", "ok");
    }

    @Test
    void anExplanationNamesABoundQueueOnceAtItsOwnerOrSaysThatTheOwnerIsAway() {
        nodes.start("c");
        other.create(QueueSpec.named("q"));
        other.bind(QueueBinding.of("q", "t"));
        assertThat(reply("publish", "'topic':'t','payload':1,'guarantee':'AT_LEAST_ONCE'"))
                .containsEntry("queues", List.of("q"));
        assertThat(other.browse("q", 9)).hasSize(1);
        for (String node : List.of("a", "b", "c")) {
            MpregClient client = nodes.client(node);
            for (Explanation bound :
                    List.of(client.explain("t"), client.explain("t", RouteKind.QUEUE))) {
                assertThat(bound.receivers())
                        .extracting(one -> one.id() + " at " + one.node())
                        .containsExactly("q at b");
                assertThat(bound.excluded()).isEmpty();
            }
            assertThat(client.explain("t", Guarantee.FIRE_AND_FORGET).excluded())
                    .singleElement()
                    .matches(one -> one.node().equals("b") && one.reason().contains("guarantee"));
        }
        nodes.kill("b");
        nodes.advance(Duration.ofSeconds(5));
        Explanation away = nodes.client("a").explain("t", RouteKind.QUEUE);
        assertThat(away.receivers()).isEmpty();
        assertThat(away.excluded())
                .singleElement()
                .matches(one -> one.node().equals("b") && one.reason().contains("away"));
    }
}
