package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.tcp.TlsChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS over a socket that takes and gives only a few bytes at a time. */
class TlsChannelTest {
    private final Random random = new Random(1);
    private final ByteBuffer up = ByteBuffer.allocate(40_000);
    private final ByteBuffer down = ByteBuffer.allocate(40_000);
    private final SSLEngine serverEngine = LoopbackKeys.serverEngine();
    private TlsChannel client;
    private TlsChannel server;

    private record Trickle(ByteBuffer in, ByteBuffer out, Random random) implements ByteChannel {
        private int move(ByteBuffer from, ByteBuffer to) {
            int count =
                    Math.min(
                            random.nextInt(1 << random.nextInt(16)),
                            Math.min(from.remaining(), to.remaining()));
            to.put(from.slice(from.position(), count));
            from.position(from.position() + count);
            return count;
        }

        @Override
        public int read(ByteBuffer to) {
            int count = move(in.flip(), to);
            in.compact();
            return count;
        }

        @Override
        public int write(ByteBuffer from) {
            return move(from, out);
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    private TlsChannel end(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws IOException {
        return new TlsChannel(
                new Trickle(in, out, random), engine, BufferPool.onHeap(), ByteBuffer.allocate(0));
    }

    private void connect(String protocol) throws IOException {

        SSLEngine engine = LoopbackKeys.CONTEXT.createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {protocol});
        client = end(engine, down, up);
        server = end(serverEngine, up, down);
        for (int turn = 0; turn < 200; turn++) {
            for (TlsChannel side : List.of(client, server)) {
                side.flush();
                side.read(ByteBuffer.allocate(1));
            }
        }
        assertThat(client.isEstablished() && server.isEstablished()).isTrue();
    }

    /* Lets the client write until the socket is full and a whole batch waits. */
    private ByteBuffer congest() throws IOException {
        connect("TLSv1.3");
        byte[] sent = new byte[300_000];
        random.nextBytes(sent);
        ByteBuffer source = ByteBuffer.wrap(sent);
        up.limit(0);
        client.write(source);
        return source;
    }

    private void requestKeyUpdate() throws IOException {
        serverEngine.beginHandshake();
        ByteBuffer source = ByteBuffer.allocate(1);
        ByteBuffer target = ByteBuffer.allocate(1);
        for (int turn = 0;
                turn < 1_000 && (source.hasRemaining() || target.hasRemaining());
                turn++) {
            server.write(source);
            client.read(target);
        }
        assertThat(target.hasRemaining()).isFalse();
    }

    @Test
    void theAnswerToAKeyUpdateWaitsBehindUnsentBytes() throws IOException {
        ByteBuffer source = congest();
        requestKeyUpdate();
        up.clear();
        ByteBuffer target = ByteBuffer.allocate(source.capacity());
        for (int turn = 0; turn < 10_000 && target.hasRemaining(); turn++) {
            client.write(source);
            server.read(target);
        }
        assertThat(target.flip()).isEqualTo(source.clear());
    }

    @Test
    void answersThatThePeerNeverReadsEndTheConnection() throws IOException {
        congest();
        requestKeyUpdate();
        assertThatThrownBy(
                        () -> {
                            for (int update = 0; update < 10_000; update++) {
                                requestKeyUpdate();
                            }
                        })
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("reads nothing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void everyByteThatCountsAsWrittenArrivesOnce(String protocol) throws IOException {
        connect(protocol);
        for (int size : new int[] {1, 1, 2, 16_384, 200_000, 1, 500}) {
            byte[] sent = new byte[size];
            random.nextBytes(sent);
            ByteBuffer source = ByteBuffer.wrap(sent);
            ByteBuffer target = ByteBuffer.allocate(size);
            for (int turn = 0; turn < 10_000 && target.position() < size; turn++) {
                if (source.hasRemaining()) {
                    client.write(source);
                }
                server.read(target.limit(Math.min(size, target.position() + 5_000)));
            }
            assertThat(target.array()).isEqualTo(sent);
        }
    }
}
