package io.mpreg.network.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.client.link.ReadingSocket;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The handshake with nodes of earlier releases, which are played with their frames. */
class OlderReleaseTest {

    private static final String REMEDY =
            "stop all nodes of that release, upgrade them, and start them again with their data folders";
    private static final byte CHALLENGE = 3;
    private static final byte IDENTITY = 4;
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

    @Test
    void aSeedThatTellsNoReleaseCountsAs040() throws IOException {
        LoopbackEndpoint older = nodes.endpoint();
        byte[] challenge =
                ByteBuffer.allocate(37)
                        .put(CHALLENGE)
                        .putShort((short) 3)
                        .putShort((short) 3)
                        .array();
        byte[] identity = identity(older.url(), new byte[1]);
        older.serve(
                channel -> {
                    var answers = new ConcurrentLinkedQueue<>(List.of(challenge, identity));
                    return stub(
                            FrameReceiver.class,
                            () ->
                                    Optional.ofNullable(answers.poll())
                                            .ifPresent(
                                                    next ->
                                                            channel.send(
                                                                    next,
                                                                    stub(
                                                                            Channel.Sent.class,
                                                                            () -> {}))));
                },
                2);
        refuseWhile(() -> true);

        nodes.start("new", "mpreg.node.cluster=lab", "seeds=" + older.url());

        nodes.awaitWarning("old runs 0.4");
    }

    @Test
    void aMemberThatBecomesTooOldIsDroppedAndToldWhy() throws IOException {
        Node old = nodes.start("old");
        AtomicBoolean raised = new AtomicBoolean();
        refuseWhile(raised::get);
        Node node = nodes.start("new", old.asSeed());
        FabricNodes.awaitView(old, node);
        assertThat(node.fabric.group().release(old.self())).isEqualTo(ReleaseLevel.CURRENT);

        raised.set(true);

        FabricNodes.awaitView(node);
        String told = node.endpoint.url() + ": old runs " + ReleaseLevel.CURRENT;
        FabricNodes.eventually(() -> assertThat(old.count("refused")).isGreaterThan(2));
        assertThat(nodes.warnings(told)).hasSize(1);
    }

    private void refuseWhile(BooleanSupplier condition) {
        ReleaseCheck check =
                new ReleaseCheck() {
                    @Override
                    public ReleaseLevel level() {
                        return ReleaseLevel.CURRENT;
                    }

                    @Override
                    public Optional<String> refusal(String node, Claim claim) {
                        return Optional.of(node + " runs " + claim.release())
                                .filter(any -> condition.getAsBoolean());
                    }
                };
        nodes.engine =
                (node, platform) -> {
                    node.fabric.group().admitBy(check);
                    node.fabric.group().start(node);
                };
    }

    private static byte[] identity(String url, byte[] greeting) throws IOException {
        ByteArrayOutputStream claim = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(claim);
        out.writeByte(IDENTITY);
        out.writeUTF("lab");
        out.writeUTF("old");
        out.writeLong(1);
        out.writeUTF(url);
        out.writeLong(0);
        out.writeUTF("");
        out.write(greeting);
        // The last byte is the number of proofs.
        return ByteBuffer.allocate(claim.size() + 4)
                .put(IDENTITY)
                .putShort((short) claim.size())
                .put(claim.toByteArray())
                .array();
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
