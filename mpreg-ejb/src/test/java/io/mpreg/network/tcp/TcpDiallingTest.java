package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.client.ClientThreads;
import io.mpreg.client.RemoteOptions;
import io.mpreg.client.link.Link;
import io.mpreg.client.link.ReadingSocket;
import io.mpreg.client.link.WebSocketConnector;
import io.mpreg.network.User;
import io.mpreg.network.fabric.LoopbackEndpoint;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients and nodes that dial the transport, directly or by an endpoint's offer. */
@Timeout(60)
class TcpDiallingTest implements Link.Inbound {
    private static final User ANN = new User("ann", Set.of("clerk"));

    private final ClientThreads threads = ClientThreads.own();
    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        threads.close();
    }

    @Override
    public void frame(byte[] utf8) {
        throw new AssertionError("text");
    }

    @Override
    public void binary(byte[] array, int from, int to) {
        received.add(Arrays.copyOfRange(array, from, to));
    }

    @Override
    public void closed(String reason) {}

    private Link open(RemoteOptions options) {
        return new WebSocketConnector(options, threads).open(this).toCompletableFuture().join();
    }

    private static RemoteOptions to(String url) {
        return RemoteOptions.to(url).tls(LoopbackKeys.CONTEXT);
    }

    private static LoopbackEndpoint endpoint(boolean tls, EchoNode node) throws IOException {
        LoopbackEndpoint endpoint =
                new LoopbackEndpoint(
                        tls
                                ? LoopbackKeys.CONTEXT.getServerSocketFactory()
                                : ServerSocketFactory.getDefault());
        endpoint.serve(channel -> node.accept("", User.ANONYMOUS, channel), 1);
        return endpoint;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientLogsInAtTheEndpointAndContinuesWithItsTicket(boolean tls) throws Exception {
        try (EchoNode node = new EchoNode(tls);
                LoopbackEndpoint endpoint = endpoint(tls, node)) {
            node.secured = true;
            endpoint.offer(() -> node.offer(Purpose.CLIENT, ANN));
            Link link = open(to(endpoint.url() + "?transport=tcp").bearer("token"));
            assertThat(endpoint.lastRequest()).contains("Bearer token");
            assertThat(node.connections.take().user()).isEqualTo(ANN);
            for (int size : new int[] {5, 600_000, 70_000}) {
                byte[] message = new byte[size];
                new Random(size).nextBytes(message);
                link.send(message);
                byte[] frame = received.take();
                assertThat(Arrays.copyOfRange(frame, 1, frame.length)).isEqualTo(message);
            }
            link.close();
            node.awaitCount("clients", 0);
        }
    }

    @Test
    void aClientNeverFallsBackOrLosesEncryption() throws Exception {
        try (EchoNode node = new EchoNode(false);
                LoopbackEndpoint endpoint = endpoint(true, node)) {
            RemoteOptions options = to(endpoint.url() + "?transport=tcp");
            assertThatThrownBy(() -> open(options)).hasMessageContaining("offers no TCP port");
            endpoint.offer(() -> node.offer(Purpose.CLIENT, ANN));
            assertThatThrownBy(() -> open(options)).hasMessageContaining(TcpSettings.TLS);
            assertThat(node.count("accepted")).isZero();
        }
    }

    @Test
    void aWrongSchemeNameOrTrustIsExplained() throws Exception {
        try (EchoNode plain = new EchoNode(false);
                EchoNode secure = new EchoNode(true);
                LoopbackEndpoint http = endpoint(false, plain)) {
            plain.secured = true;
            http.serve(null, 0);
            Map.of(
                            plain.url(),
                            "MPREG-1401",
                            plain.url().replace("tcp", "tls"),
                            "is this the server's TLS port?",
                            plain.url().replace("tcp", "ws"),
                            "for tcp:// or tls://",
                            secure.url().replace("tls", "tcp"),
                            "use tls://",
                            secure.url().replace("127.0.0.1", "localhost"),
                            "for another host name",
                            "tcp://" + URI.create(http.url()).getAuthority(),
                            "this is an HTTP port")
                    .forEach(
                            (url, cause) ->
                                    assertThatThrownBy(() -> open(to(url)))
                                            .as(url)
                                            .hasMessageContaining(cause));
            assertThatThrownBy(() -> open(RemoteOptions.to(secure.url())))
                    .hasMessageContaining("does the client trust the server?");
        }
    }

    @Test
    void aUrlThatCannotWorkIsRefusedAtOnce() {
        assertThatThrownBy(() -> RemoteOptions.to("tcp://node"))
                .hasMessageContaining("tcp://HOST:PORT");
        assertThatThrownBy(() -> RemoteOptions.to("tcp://node:9080/mpreg/ws"))
                .hasMessageContaining("tcp://HOST:PORT");
        assertThatThrownBy(() -> RemoteOptions.to("wss://node/mpreg/ws?transport=tls"))
                .hasMessageContaining("transport=tcp");
        assertThatThrownBy(() -> RemoteOptions.to("tls://ann:secret@node:7400"))
                .hasMessageContaining("?transport=tcp")
                .hasMessageNotContaining("secret");
    }

    /* Sends one frame over a node's link, and returns the link's warning. */
    private Optional<String> link(LoopbackEndpoint endpoint, Purpose purpose) throws IOException {
        try (ReadingSocket socket = new ReadingSocket(Optional.empty(), Optional.of(purpose))) {
            socket.connect(
                    URI.create(endpoint.url()),
                    InetAddress.getLoopbackAddress(),
                    () -> LoopbackKeys.CONTEXT,
                    "echo",
                    Duration.ofSeconds(30),
                    this::binary);
            socket.write(new byte[] {7, 8});
            while (received.isEmpty()) {
                socket.read();
            }
            assertThat(received.remove()).containsExactly(7, 8);
            return socket.detour();
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBER,false", "GATEWAY,true"})
    void aLinkTakesTheOfferedPortOrSaysWhyNot(Purpose purpose, boolean tls) throws Exception {
        try (EchoNode node = new EchoNode(tls);
                LoopbackEndpoint endpoint = endpoint(false, node)) {
            assertThat(link(endpoint, purpose)).as("a peer without TCP").isEmpty();
            endpoint.offer(() -> node.offer(purpose, ANN));
            assertThat(link(endpoint, purpose)).isEmpty();
            assertThat(node.count("accepted")).isOne();
            endpoint.offer(() -> new TcpRedirect(tls, node.port(), "foreign"));
            assertThat(link(endpoint, purpose).orElseThrow()).contains("another node");
            node.listener.close();
            assertThat(link(endpoint, purpose).orElseThrow())
                    .contains("stays on its WebSocket", "nothing listens");
        }
    }
}
