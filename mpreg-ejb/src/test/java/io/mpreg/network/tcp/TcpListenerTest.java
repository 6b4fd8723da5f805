package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.network.User;
import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node's side of the transport, seen from plain sockets. */
@Timeout(60)
class TcpListenerTest {

    private static byte[] frame(int opcode, byte... payload) {
        byte[] head = FrameHead.of(opcode, payload.length);
        return ByteBuffer.allocate(head.length + payload.length).put(head).put(payload).array();
    }

    private static void expect(Socket socket, byte[] frame) throws IOException {
        assertThat(Arrays.mismatch(socket.getInputStream().readNBytes(frame.length), frame))
                .isEqualTo(-1);
    }

    private static void echo(Socket socket, int bytes) throws IOException {
        byte[] payload = new byte[bytes];
        new Random(bytes).nextBytes(payload);
        byte[] frame = frame(Opcode.BINARY, payload);
        socket.getOutputStream().write(frame);
        expect(socket, frame);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void carriesFramesOfAllSizesAndClosesInOrder(boolean tls) throws Exception {
        try (EchoNode node = new EchoNode(tls)) {
            Socket socket = node.admitted();
            for (int bytes : new int[] {0, 125, 126, 65_536, BufferPool.BYTES - 10, 300_000}) {
                echo(socket, bytes);
            }
            if (socket instanceof SSLSocket secure) {
                secure.startHandshake(); // a key update
            }
            socket.getOutputStream().write(frame(Opcode.PING, (byte) 7));
            expect(socket, frame(Opcode.PONG, (byte) 7));
            byte[] close = frame(Opcode.CLOSE, new CloseFrame(1000, "").encode());
            socket.getOutputStream().write(close);
            expect(socket, close);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(node.events).contains("closed by the client with 1000");
        }
    }

    @Test
    void aFullSocketDelaysNoOtherAndGetsItsFramesBeforeTheClose() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket slow = node.admitted();
            EchoNode.Echo end = node.connections.take();
            byte[] large = new byte[16 << 20];
            new Random(1).nextBytes(large);
            end.frame(large);
            end.channel().close(1001, "stopping");
            assertThat(node.events).isEmpty();
            echo(node.admitted(), 10);
            expect(slow, frame(Opcode.BINARY, large));
            expect(slow, frame(Opcode.CLOSE, new CloseFrame(1001, "stopping").encode()));
        }
    }

    @Test
    void aProbeIsAnsweredOnceByThePongWithItsPayload() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket socket = node.admitted();
            Channel channel = node.connections.take().channel();
            AtomicInteger proofs = new AtomicInteger();
            channel.probe(proofs::incrementAndGet);
            byte[] ping = socket.getInputStream().readNBytes(2 + Long.BYTES);
            channel.ping();
            expect(socket, ping);

            socket.getOutputStream().write(frame(Opcode.PONG));
            echo(socket, 1);
            assertThat(proofs).hasValue(0);
            byte[] pong = frame(Opcode.PONG, Arrays.copyOfRange(ping, 2, ping.length));
            socket.getOutputStream().write(pong);
            socket.getOutputStream().write(pong);
            echo(socket, 1);

            assertThat(proofs).hasValue(1);
        }
    }

    @Test
    void aPeerThatNeverReadsIsDropped() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            node.admitted();
            node.awaitCount("handshakes", 0);
            node.connections.take().frame(new byte[16 << 20]);
            EchoNode.eventually(
                    () -> {
                        node.fireTimers();
                        assertThat(node.count("sendTimeouts")).isOne();
                    });
            node.awaitCount("clients", 0);
            EchoNode.eventually(() -> assertThat(node.events).containsOnlyOnce("not sent"));
        }
    }

    @Test
    void anOversizedFrameIsSkippedAndAMaskedOneEndsTheConnection() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket socket = node.admitted();
            socket.getOutputStream().write(frame(Opcode.BINARY, new byte[EchoNode.MAX_FRAME + 1]));
            echo(socket, 3);
            assertThat(node.events).contains("skipped " + (EchoNode.MAX_FRAME + 1));
            socket.getOutputStream().write(new byte[] {(byte) 0x82, (byte) 0x80, 1, 2, 3, 4});
            expect(
                    socket,
                    frame(
                            Opcode.CLOSE,
                            new CloseFrame(1002, "only a WebSocket client may mask its frames")
                                    .encode()));
            node.fireTimers();
            node.awaitCount("clients", 0);
        }
    }

    @Test
    void theLoopOutlivesAnErrorAndAnInterrupt() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket healthy = node.admitted();
            Socket failing = node.admitted();
            failing.getOutputStream().write(frame(Opcode.BINARY, EchoNode.FAIL));
            assertThat(failing.getInputStream().read()).isEqualTo(-1);
            node.threads.forEach(Thread::interrupt);
            echo(healthy, 10);
        }
    }

    @Test
    void aWrongBeginningIsAnsweredWithItsCause() throws Exception {
        Map<String, String> answers =
                Map.of(
                        "GET /mpreg/ws HTTP/1.1\r\n",
                        "HTTP/1.1 400",
                        "\0\1\2",
                        "must begin with MPREG/",
                        "MPREG/2 client\r\n\r\n",
                        "speaks only MPREG/1",
                        "MPREG/1 guest\r\n\r\n",
                        "the purpose must be",
                        "MPREG/1 client\n\n",
                        "CR LF",
                        "MPREG/1 client\r\n\r\nmore",
                        "must wait",
                        "MPREG/1 " + "x".repeat(5_000),
                        "shorter than 1024");
        try (EchoNode node = new EchoNode(false)) {
            for (Map.Entry<String, String> wrong : answers.entrySet()) {
                try (Socket socket = node.dial(false, wrong.getKey())) {
                    assertThat(EchoNode.answer(socket)).contains(wrong.getValue());
                }
            }
            assertThat(node.count("refused")).isEqualTo(answers.size());
            node.awaitCount("handshakes", 0);
        }
    }

    @Test
    void handshakesAreBoundedInNumberAndTime() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket oldest = node.dial(false, "");
            Socket silent = node.dial(false, "");
            Socket slow = node.dial(false, "MPR");
            assertThat(oldest.getInputStream().read()).isEqualTo(-1);
            slow.getOutputStream().write("EG/1 client\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(EchoNode.answer(slow)).endsWith("OK");
            node.awaitCount("handshakes", 1);
            node.fireTimers();
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            echo(slow, 5);
            assertThat(node.count("handshakesEvicted")).isOne();
            assertThat(node.count("handshakeTimeouts")).isOne();
        }
    }

    @Test
    void theLimitOfClientsSparesMembers() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            Socket first = node.admitted();
            node.admitted();
            assertThat(node.greet("client")).contains("MPREG-1429", TcpSettings.CONNECTIONS);
            assertThat(node.count("overLimit")).isOne();
            assertThat(
                            node.greet(
                                    "member "
                                            + node.admission.ticket(
                                                    Purpose.MEMBER, User.ANONYMOUS)))
                    .endsWith("OK");
            first.close();
            node.awaitCount("clients", 1);
            node.admitted();
        }
    }

    @Test
    void aSecuredNodeAdmitsOnlyValidTickets() throws Exception {
        try (EchoNode node = new EchoNode(false)) {
            node.secured = true;
            User ann =
                    new User("ann", Set.of("mpreg-viewer"), Optional.of(node.now().plusSeconds(1)));
            String used = node.admission.ticket(Purpose.CLIENT, ann);
            assertThat(node.greet("client " + used)).endsWith("OK");
            assertThat(node.connections.take().user()).isEqualTo(ann);
            String revoked = node.admission.ticket(Purpose.CLIENT, ann);
            node.tickets.revoke("ann");
            String pass = node.admission.ticket(Purpose.CLIENT, User.ANONYMOUS);
            List<String> wrong =
                    List.of(
                            "client",
                            "member",
                            "gateway",
                            "client " + used,
                            "client " + revoked,
                            "client " + pass,
                            "member " + pass,
                            "gateway " + node.admission.ticket(Purpose.CLIENT, ann),
                            "member " + node.admission.ticket(Purpose.CLIENT, ann),
                            "client " + node.admission.ticket(Purpose.MEMBER, ann),
                            "client "
                                    + node.admission.ticket(
                                            Purpose.CLIENT,
                                            new User("eu", Set.of(User.FEDERATION_ROLE))),
                            "client "
                                    + node.admission.ticket(
                                            Purpose.CLIENT,
                                            new User("tom", Set.of(), Optional.of(node.now()))));
            for (String words : wrong) {
                assertThat(node.greet(words)).as(words).contains("MPREG-1401");
            }
            assertThat(node.events)
                    .filteredOn(event -> event.startsWith("refused"))
                    .hasSameSizeAs(wrong);
            node.admission.pause(true);
            assertThat(node.greet("client " + node.admission.ticket(Purpose.CLIENT, ann)))
                    .contains("MPREG-1503");
        }
    }

    @Test
    void theContainerNamesACertificatesOwnerWithoutStallingTheLoop() throws Exception {
        try (EchoNode node = new EchoNode(true)) {
            Socket earlier = node.admitted();
            node.connections.clear();
            node.secured = true;
            assertThat(node.greet("client")).contains("belongs to no user");
            CountDownLatch asked = new CountDownLatch(1);
            CompletableFuture<User> registry = new CompletableFuture<>();
            node.owner =
                    () -> {
                        asked.countDown();
                        return registry.join();
                    };
            Socket waiting = node.dial(true, "MPREG/1 client\r\n\r\n");
            asked.await();
            echo(earlier, 10);
            registry.complete(new User("ann", Set.of("clerk")));
            assertThat(EchoNode.answer(waiting)).endsWith("OK");
            assertThat(node.connections.take().user()).isEqualTo(registry.join());
        }
    }

    @Test
    void thePortIsRefusedByNameUntilItsListenerHasEndedWithAllThreads() throws Exception {
        EchoNode node = new EchoNode(false);
        node.admitted();
        TcpServer.Ports ports = new TcpServer.Ports(node, null, null, null, null);
        TcpSettings same = TcpSettingsTest.read("" + node.port());
        assertThatThrownBy(() -> new TcpServer(same, node.platform, ports))
                .hasMessageContainingAll("mpreg.transport.tcp = '127.0.0.1:", "a free port");
        node.close();
        try (TcpServer next = new TcpServer(same, node.platform, ports)) {
            assertThat(next.redirect(Purpose.CLIENT, User.ANONYMOUS).port()).isEqualTo(node.port());
        }
        EchoNode.eventually(() -> assertThat(node.threads).noneMatch(Thread::isAlive));
    }
}
