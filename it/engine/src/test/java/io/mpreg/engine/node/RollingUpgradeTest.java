package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * This version in one cluster with a later one, and with the recorded frames of protocol version 1.
 */
class RollingUpgradeTest {
    private static final int HEADER = 19;
    private static final int REQUEST = 1;

    private final SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory();
    private final List<String> heard = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void serve(MpregClient client) {
        client.topics()
                .<String>subscribe(
                        SubscriptionSpec.of("quakes.#"),
                        String.class,
                        message -> heard.add(message.body()));
        client.rpc()
                .register(
                        FunctionSpec.named("here"),
                        call -> {
                            heard.add("called");
                            return "answer";
                        });
    }

    private void use(MpregClient peer) {
        peer.topics()
                .<String>subscribe(
                        SubscriptionSpec.of("orders.*"),
                        String.class,
                        message -> heard.add(message.body()));
        peer.rpc().register(FunctionSpec.named("there"), call -> "its answer");
        peer.topics().publish("quakes.chile", "7.1");
        nodes.advance(Duration.ofMillis(50));
        assertThat(call(peer, "here")).isEqualTo("answer");
    }

    private String call(MpregClient client, String function) {
        return nodes.await(client.rpc().executeAsync(RpcRequest.of(Command.of("x", function))))
                .outcomes()
                .get("x")
                .value()
                .orElseThrow()
                .as(String.class);
    }

    @Test
    void aLaterVersionWithLongerHeadersMoreFieldsAndNewFramesIsUnderstood() {
        nodes.network()
                .intercept((from, to, batch) -> from.equals("peer") ? asVersionTwo(batch) : batch);
        nodes.start("this", "peer");
        nodes.node("peer").cluster().orElseThrow().catalog().put("a new kind", "key", new byte[1]);
        MpregClient client = nodes.client("this");
        serve(client);
        use(nodes.client("peer"));
        assertThat(call(client, "there")).isEqualTo("its answer");
        client.topics().publish("orders.eu", "order");
        nodes.advance(Duration.ofSeconds(11));

        assertThat(heard).containsExactly("7.1", "called", "order");
        assertThat(nodes.client("peer").explain("quakes.peru").receivers()).isNotEmpty();

        assertThat(metric(client, "unknownFrames")).isPositive();
        assertThat(metric(client, "failedFrames")).isZero();
    }

    /** The file holds the batches that a peer sent during {@link #use}. Never regenerate it. */
    @Test
    void theRecordedFramesOfVersionOneAreUnderstood() throws IOException {
        SimulatedGroup own = nodes.network().group("this");
        SimulatedGroup peer = nodes.network().group("peer");
        nodes.start(own);
        MpregClient client = nodes.client("this");
        serve(client);
        peer.start(
                new Group.Listener() {
                    @Override
                    public void view(List<Member> members, boolean merged) {}

                    @Override
                    public void receive(Member from, byte[] bytes, int offset, int length) {}
                });
        nodes.advance(Duration.ofMillis(100));
        for (String line :
                Files.readAllLines(Path.of("src/test/resources/cluster/peer-version-1.hex"))) {
            byte[] batch = HexFormat.of().parseHex(line.replace("{provider}", providerInHex()));
            peer.send(own.self(), batch, batch.length, () -> {});
            nodes.advance(Duration.ofMillis(5));
        }

        assertThat(heard).containsExactly("7.1", "called");
        assertThat(client.rpc().functions("there").get(0).nodes()).containsExactly("peer");
        assertThat(
                        nodes.node("this")
                                .cluster()
                                .orElseThrow()
                                .catalog()
                                .entries(peer.self(), "interest"))
                .containsKey("orders.*");
        assertThat(metric(client, "unknownFrames")).isZero();
        assertThat(metric(client, "failedFrames")).isZero();
    }

    /* The id of a provider is random, and the recorded call must name it. */
    private String providerInHex() {
        Cluster cluster = nodes.node("this").cluster().orElseThrow();
        String key =
                cluster.catalog().entries(cluster.self(), "function").keySet().stream()
                        .filter(name -> name.startsWith("here "))
                        .findFirst()
                        .orElseThrow();
        return HexFormat.of()
                .formatHex(key.substring("here ".length()).getBytes(StandardCharsets.UTF_8));
    }

    private static long metric(MpregClient client, String name) {
        return ((Number) client.monitor().metrics().get("cluster." + name)).longValue();
    }

    /* Makes every change that the format allows a later version. */
    private static byte[] asVersionTwo(byte[] batch) {
        ByteBuffer in = ByteBuffer.wrap(batch).position(HEADER);
        ByteBuffer out = ByteBuffer.allocate(batch.length * 4);
        out.put(batch, 0, HEADER).putInt(-1).put(0, (byte) 2).put(1, (byte) (HEADER + 4));
        out.put(new byte[] {(byte) 250, 0, 0, 1, 9});
        while (in.hasRemaining()) {
            byte type = in.get();
            byte flags = in.get();
            byte[] body = new byte[in.getChar()];
            in.get(body);
            byte[] longer =
                    Byte.toUnsignedInt(type) == FrameType.CACHE_MESSAGES.code()
                            ? withEntry(body)
                            : withField(type == REQUEST ? withLongerRequest(body) : body);
            out.put(type).put((byte) (flags | 0x40)).putChar((char) longer.length).put(longer);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static byte[] withLongerRequest(byte[] frame) {
        BinaryReader in = BinaryReader.record(frame);
        return BinaryWriter.record(
                out -> {
                    out.number(in.number()).octet(in.octet()).octet(in.octet());
                    byte[] request = withField(in.bytes(in.number()));
                    out.number(request.length).rest(request).text("a new field");
                });
    }

    /* An empty entry of an unknown kind. */
    private static byte[] withEntry(byte[] body) {
        return ByteBuffer.allocate(body.length + 2).put(body).put((byte) 99).put((byte) 0).array();
    }

    private static byte[] withField(byte[] body) {
        return ByteBuffer.allocate(body.length + 4).put(body).putInt(-7).array();
    }
}
