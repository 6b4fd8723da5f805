package io.mpreg.engine.node;

import static io.mpreg.engine.node.WireJson.list;
import static io.mpreg.engine.node.WireJson.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.system.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The monitor's lists, for a user on another node who may see little. */
@Tag("slow")
class MonitorPermissionsTest {

    private static final Map<String, String> KEYS =
            Map.of(
                    "mpreg.transport.secured",
                    "true",
                    "mpreg.transport.request-history",
                    "3",
                    "mpreg.monitor.alert.queue-age",
                    "1s",
                    "mpreg.security.rule.one",
                    "deny subscribe, browse, send, consume, cache-read on secret to user:bob");

    private SimulatedNodes nodes;
    private WirePeer ann;
    private WirePeer bob;

    @BeforeEach
    void start(@TempDir Path data) {
        nodes =
                new SimulatedNodes(1, data, MonitorPermissionsTest::secured)
                        .inMemory()
                        .start("a", "b");
        ann = connect("a", "ann");
        bob = connect("b", "bob");
    }

    private static NodeSettings secured(NodeSettings given) {
        Map<String, String> keys = new HashMap<>(KEYS);
        keys.put("mpreg.node.id", given.identity().info().node());
        keys.put("mpreg.node.data-dir", given.data().toString());
        return ConfigKeys.read(keys).node();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private WirePeer connect(String node, String user, String... roles) {
        WirePeer peer = new WirePeer();
        peer.open(nodes.node(node).sessions().open(ThreadedNode.user(user, roles), peer));
        return peer;
    }

    private Map<String, Object> ask(WirePeer peer, String op, String fields) {
        String id = peer.ask(op, fields);
        nodes.advance(Duration.ofMillis(200));
        return peer.reply(id);
    }

    @Test
    void aSearchOverEverythingFillsItsPageWithPermittedEventsOnly() {
        ask(ann, "rpc.register", "'function':'f'");
        ann.ask("rpc.call", "'commands':[{'name':'a','function':'f'}]");
        for (String name : List.of("open", "secret")) {
            ask(ann, "queue.create", "'queue':'" + name + "'");
            ask(ann, "publish", "'topic':'" + name + "'");
            ask(ann, "queue.send", "'payload':1,'queue':'" + name + "'");
            ask(ann, "cache.put", "'key':'k','value':1,'region':'" + name + "'");
        }
        Map<String, Object> page = ask(bob, "monitor.search", "'limit':3,'node':'a'");

        assertThat(list(page, "events"))
                .extracting(event -> text(event, "type"))
                .containsExactly("cache.put", "queue.enqueued", "message.published");
        assertThat(page).doesNotContainKey("cursor");
        assertThat(ask(bob, "monitor.search", ""))
                .asString()
                .doesNotContain("secret", "rpc.", "transport.");
        assertThat(ask(connect("b", "vera", "mpreg-viewer"), "monitor.search", ""))
                .asString()
                .contains("secret", "rpc.started", "transport.opened");
        assertThat(list(ask(bob, "monitor.active", ""), "operations")).isEmpty();
        assertThat(list(ask(connect("b", "ann"), "monitor.active", "'system':'rpc'"), "operations"))
                .hasSize(1);
    }

    @Test
    void anAlertShowsItsQueueOnlyToViewersWhoMayKnowIt() {
        WirePeer limited = connect("b", "bob", "mpreg-viewer");
        ask(limited, "subscribe", "'patterns':['mpreg.monitoring.alert.*.queue_age']");
        ask(ann, "queue.send", "'payload':1,'queue':'secret'");
        nodes.advance(Duration.ofSeconds(6));

        assertThat(ask(connect("b", "vera", "mpreg-viewer"), "monitor.alerts", ""))
                .asString()
                .contains("queue 'secret'");
        assertThat(ask(limited, "monitor.alerts", ""))
                .containsKey("alerts")
                .asString()
                .doesNotContain("secret");
        assertThat(limited.push("message")).asString().doesNotContain("secret");
        assertThat(ask(bob, "monitor.alerts", "")).containsEntry("code", "MPREG-1403");
    }

    @Test
    void theLastRequestsOfAConnectionAreForItsUserAndForViewers() {
        String session = "'session':'" + ask(ann, "hello", "").get("session") + "'";
        ask(ann, "ping", "");
        ask(ann, "publish", "'topic':'a..b'");
        ask(ann, "publish", "'topic':'a'");
        WirePeer viewer = connect("b", "vera", "mpreg-viewer");

        for (WirePeer peer : List.of(viewer, connect("b", "ann"), ann)) {
            assertThat(list(ask(peer, "transport.requests", session), "requests"))
                    .extracting(request -> text(request, "op") + " " + text(request, "outcome"))
                    .containsExactly("publish ok", "publish MPREG-1400", "ping ok");
        }
        assertThat(ask(bob, "transport.requests", session)).containsEntry("code", "MPREG-1403");
        assertThat(ask(viewer, "transport.requests", "'session':'s-0'"))
                .containsEntry("code", "MPREG-1404");
    }

    @Test
    void aTransferToAnotherClusterIsAsSecretAsItsName() {
        for (String kind : List.of("PUBSUB", "QUEUE", "CACHE")) {
            for (String name : List.of("open", "secret")) {
                nodes.node("a")
                        .monitor()
                        .record(
                                new Event(
                                        "m",
                                        "m",
                                        "federation.forwarded",
                                        MpregSystem.FEDERATION,
                                        null,
                                        null,
                                        0,
                                        true,
                                        Map.of("kind", kind, "name", name)));
            }
        }
        WirePeer limited = connect("b", "bob", "mpreg-viewer");

        assertThat(list(ask(limited, "monitor.search", "'system':'federation'"), "events"))
                .hasSize(3)
                .asString()
                .doesNotContain("secret");
        assertThat(list(ask(limited, "monitor.timeline", "'trackingId':'m'"), "events")).hasSize(3);
    }
}
