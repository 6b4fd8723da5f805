package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.wire.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bridged application that throws on a frame loses its session and is notified. */
class ThrowingBridgeTest {

    @TempDir Path data;
    private final List<byte[]> frames = new CopyOnWriteArrayList<>();

    @Test
    void endsTheSession() {
        try (ThreadedNode running = ThreadedNode.withClients(data)) {
            int before = openSessions(running);
            Consumer<byte[]> toNode = running.node.connect("broken", this::receive);
            toNode.accept(Json.write(Map.of("op", "ping", "id", "1")));
            assertThat(openSessions(running)).isEqualTo(before);
            assertThat(frames).extracting(frame -> frame.length == 0).containsExactly(false, true);
        }
    }

    @Test
    void doesNotDisturbTheShutdown() {
        try (ThreadedNode running = ThreadedNode.withClients(data)) {
            running.node.connect("first", this::receive);
            running.node.connect("second", this::receive);
        }
        assertThat(frames).extracting(frame -> frame.length).containsExactly(0, 0);
    }

    private static int openSessions(ThreadedNode running) {
        return ((Number) running.direct.monitor().metrics().get("transport.sessions")).intValue();
    }

    private void receive(byte[] frame) {
        frames.add(frame);
        throw new IllegalStateException("on purpose");
    }
}
