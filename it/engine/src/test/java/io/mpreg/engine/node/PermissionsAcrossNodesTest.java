package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Things on another node are as protected as those on the caller's own. */
class PermissionsAcrossNodesTest {
    @TempDir Path data;
    private SimulatedNodes nodes;
    private WirePeer ann;
    private WirePeer bob;

    @BeforeEach
    void start() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b");
        ann = connect("a", "ann");
        bob = connect("b", "bob");
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private WirePeer connect(String node, String user, String... roles) {
        WirePeer peer = new WirePeer();
        peer.open(nodes.node(node).sessions().open(ThreadedNode.user(user, roles), peer));
        return peer;
    }

    private Map<String, Object> ask(WirePeer peer, String op, String fields) {
        String id = peer.ask(op, fields);
        nodes.advance(Duration.ofMillis(500));
        return peer.reply(id);
    }

    @Test
    void eventsPassTheFilterOfTheSubscriber() {
        WirePeer viewer = connect("b", "vera", "mpreg-viewer");
        ask(bob, "subscribe", "'patterns':['mpreg.queue.#']");
        ask(viewer, "subscribe", "'patterns':['mpreg.queue.#']");
        ask(ann, "queue.send", "'queue':'q','payload':'DATA'");
        assertThat(viewer.push("message")).asString().contains("DATA");
        assertThat(bob.push("message")).asString().doesNotContain("DATA");
        assertThat(ask(bob, "latest", "'pattern':'mpreg.#'")).containsEntry("messages", List.of());
    }

    @Test
    void functionsAndCallsKeepTheirOwners() {
        ask(ann, "rpc.register", "'function':'f'");
        assertThat(ask(bob, "rpc.register", "'function':'f'")).containsEntry("code", "MPREG-1403");
        ann.ask("rpc.call", "'requestId':'r','commands':[{'name':'a','function':'f'}]");
        assertThat(ask(bob, "rpc.monitor", "'commandId':'r:a'"))
                .containsEntry("op", "ok")
                .doesNotContainKey("progress");
        assertThat(ask(bob, "rpc.cancel", "'requestId':'r'")).containsEntry("code", "MPREG-1403");
        assertThat(ask(connect("b", "ann"), "rpc.cancel", "'requestId':'r'"))
                .containsEntry("cancelled", true);
    }
}
