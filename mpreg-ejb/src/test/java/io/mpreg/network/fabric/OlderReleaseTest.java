package io.mpreg.network.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.client.link.ReadingSocket;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.fabric.FabricNodes.Node;
import io.mpreg.network.fabric.mesh.Mesh;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node of an earlier handshake version, played with that version's frames, cannot be a member.
 */
class OlderReleaseTest {

    private static final String REMEDY =
            "stop all nodes of that release, upgrade them, and start them again with their data folders";
    private static final byte CHALLENGE = 3;
    private static final byte REFUSAL = 5;

    private final FabricNodes nodes = new FabricNodes();

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2})
    void aCallerOfAnEarlierVersionIsToldWhatToDo(short version) throws IOException {
        Node node = nodes.start("new");
        List<byte[]> answers = new ArrayList<>();
        try (ReadingSocket older = new ReadingSocket(Optional.empty(), Optional.empty())) {
            older.connect(
                    URI.create(node.endpoint.url()),
                    InetAddress.getLoopbackAddress(),
                    () -> null,
                    Mesh.SUBPROTOCOL,
                    Duration.ofMinutes(1),
                    (array, from, to) -> answers.add(Arrays.copyOfRange(array, from, to)));
            older.write(
                    ByteBuffer.allocate(37)
                            .put(CHALLENGE)
                            .putShort(version)
                            .putShort(version)
                            .array());
            while (answers.isEmpty()) {
                older.read();
            }
        }
        assertThat(answers.get(0)[0]).isEqualTo(REFUSAL);
        assertThat(new String(answers.get(0), StandardCharsets.UTF_8)).contains(REMEDY);
        expectRefusal(node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 to 1", "2 to 2"})
    void theRefusalOfASeedOfAnEarlierVersionIsLoggedWithWhatToDo(String versions)
            throws IOException {
        ByteArrayOutputStream refusal = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(refusal);
        out.writeByte(REFUSAL);
        out.writeUTF(
                "the fabric versions "
                        + versions
                        + " and 3 to 3 have none in common; upgrade one release at a time");
        out.writeBoolean(false);
        LoopbackEndpoint older = nodes.endpoint();
        older.serve(channel -> answering(channel, refusal.toByteArray()), 1);
        expectRefusal(nodes.start("new", "seeds=" + older.url()));
    }

    private static FrameReceiver answering(Channel channel, byte[] answer) {
        Channel.Sent ignored = stub(Channel.Sent.class, () -> {});
        return stub(FrameReceiver.class, () -> channel.send(answer, ignored));
    }

    private static <T> T stub(Class<T> type, Runnable onCall) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            onCall.run();
                            return null;
                        }));
    }

    private void expectRefusal(Node node) {
        nodes.awaitWarning(REMEDY);
        FabricNodes.awaitView(node);
        Discovery found = node.fabric.group().discovery();
        assertThat(found.olderRelease()).isTrue();
        assertThat(found.missing()).contains("a node of the previous release");
    }
}
