package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A whole secured node, configured by keys, with clients of chosen users. */
final class RuledNode implements AutoCloseable {
    final VirtualTime time = new VirtualTime();
    final LocalNode node;
    private final ServerPlatform threads =
            new ServerPlatform(WorkerSettings.defaults(), Thread::new);

    /** Starts a node from rules, and from {@code key=value} lines without {@code mpreg.}. */
    RuledNode(Path data, String... lines) {
        Map<String, String> keys =
                new HashMap<>(
                        Map.of(
                                "mpreg.node.data-dir",
                                data.toString(),
                                "mpreg.transport.secured",
                                "true"));
        for (int i = 0; i < lines.length; i++) {
            String[] parts = lines[i].split("=", 2);
            keys.put(
                    "mpreg." + (parts.length == 2 ? parts[0] : "security.rule.r" + i),
                    parts[parts.length - 1]);
        }
        node =
                LocalNode.start(
                        NodeConfiguration.read(
                                        key -> Optional.ofNullable(keys.get(key)), keys.keySet())
                                .node(),
                        new Platform(time, time, threads.platform().workers(), Thread::new));
    }

    static Caller user(String name, String... roles) {
        return new Caller("ws 127.0.0.1:1", name, Set.of(roles), Caller.Origin.REMOTE);
    }

    WirePeer connect(String name, String... roles) {
        WirePeer peer = new WirePeer();
        peer.open(node.sessions().open(user(name, roles), peer));
        return peer;
    }

    MpregClient application(String name) {
        return node.client(name, Codecs.plain());
    }

    Object metric(String name) {
        return node.monitor().client().metrics().get(name);
    }

    /** Runs lines of the form {@code ok|<code> <operation> [<fields>]}. */
    static void expect(WirePeer peer, String script) {
        script.lines()
                .forEach(
                        line -> {
                            String[] parts = (line + " ").split(" ", 3);
                            Map<String, Object> reply =
                                    peer.reply(peer.ask(parts[1], parts[2].strip()));
                            assertThat(reply.getOrDefault("code", "MPREG-ok"))
                                    .as("%s: %s", line, reply)
                                    .isEqualTo("MPREG-" + parts[0]);
                        });
    }

    @Override
    public void close() {
        node.close();
        threads.close();
    }
}
