package io.mpreg.ejb.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.tcp.TlsChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS over a socket that takes and gives only a few bytes at a time. */
class TlsChannelTest {
    private final Random random = new Random(1);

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

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void everyByteThatCountsAsWrittenArrivesOnce(String protocol) throws IOException {
        ByteBuffer up = ByteBuffer.allocate(40_000);
        ByteBuffer down = ByteBuffer.allocate(40_000);
        SSLEngine engine = LoopbackKeys.CONTEXT.createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {protocol});
        TlsChannel client = end(engine, down, up);
        TlsChannel server = end(LoopbackKeys.serverEngine(), up, down);
        for (int turn = 0; turn < 200; turn++) {
            for (TlsChannel side : List.of(client, server)) {
                side.flush();
                side.read(ByteBuffer.allocate(1));
            }
        }
        assertThat(client.isEstablished() && server.isEstablished()).isTrue();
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
