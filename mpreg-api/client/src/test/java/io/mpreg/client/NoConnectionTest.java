package io.mpreg.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every failure to connect was reported as "is the node running?", and an infinite timeout expired
 * at once.
 */
class NoConnectionTest {

    private static final Duration SHORT = Duration.ofMillis(300);
    private static final int TIMEOUT_S = 30;

    @Test
    void saysThatNothingListens() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        assertFails("ws://127.0.0.1:" + port + "/mpreg/ws", "nothing listens at 127.0.0.1:" + port);
    }

    @ParameterizedTest
    @CsvSource({
        "401, requires authentication, NOT_AUTHENTICATED",
        "403, denies access to this client, FORBIDDEN",
        "404, no node at this path, UNAVAILABLE",
        "503, starting or stopping, UNAVAILABLE",
        "200, does not open a WebSocket, UNAVAILABLE"
    })
    void saysWhatTheServerAnswered(int status, String reason, ErrorCode code) throws Exception {
        try (RawServer server = new RawServer();
                RemoteMpregClient client =
                        MpregClients.connect(
                                RemoteOptions.to(server.url().toString()).patience(SHORT))) {
            server.accept();
            server.raw(("HTTP/1.1 " + status + " X\r\n\r\n").getBytes(ISO_8859_1));
            assertThatThrownBy(client::node)
                    .isInstanceOfSatisfying(
                            MpregException.class, e -> assertThat(e.code()).isEqualTo(code))
                    .hasMessageContaining(reason);
        }
    }

    private static void assertFails(String url, String reason) {
        try (RemoteMpregClient client =
                MpregClients.connect(RemoteOptions.to(url).patience(SHORT))) {
            assertThatThrownBy(client::node).hasMessageContaining(reason);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ws:///mpreg/ws", "ws://host:port/mpreg/ws", "http://host/", "ws://:80"})
    void refusesWhatIsNoUrlOfANode(String url) {
        assertThatThrownBy(() -> RemoteOptions.to(url))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("field", "urls"));
    }

    @Test
    void takesTimesWithoutEnd() throws Exception {
        Duration forever = ChronoUnit.FOREVER.getDuration();
        try (RawServer server = new RawServer();
                RemoteMpregClient client =
                        MpregClients.connect(
                                RemoteOptions.to(server.url().toString())
                                        .timeout(forever)
                                        .patience(forever))) {
            var result =
                    client.rpc()
                            .submitAsync(RpcRequest.of(Command.of("c", "f")).timeout(forever))
                            .toCompletableFuture();
            var called =
                    client.rpc()
                            .executeAsync(RpcRequest.of(Command.of("c", "f")).timeout(forever))
                            .toCompletableFuture();
            server.accept();
            server.agree("mpreg.v1.json", new byte[0]);
            answer(server);
            Fields submitted = answer(server);
            assertThat(submitted.whole("timeoutMs")).isGreaterThan(Duration.ofDays(365).toMillis());
            assertThat(result.get(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("r");
            assertThat(called).isNotDone();
        }
    }

    /* Agrees to the next request, and returns it. */
    private static Fields answer(RawServer server) throws Exception {
        Object frame = Json.parse(server.next().payload());
        Object one = frame instanceof java.util.List<?> several ? several.get(0) : frame;
        Fields request = new Fields((Map<?, ?>) one);
        String reply = "{\"op\":\"ok\",\"id\":\"" + request.text("id") + "\",\"requestId\":\"r\"}";
        server.raw(RawServer.frame(0x81, reply.getBytes(UTF_8)));
        return request;
    }
}
