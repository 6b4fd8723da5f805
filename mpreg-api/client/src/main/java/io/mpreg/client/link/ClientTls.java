package io.mpreg.client.link;

import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.tcp.TlsChannel;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The dialling side of TLS, which verifies the host name of the URL. */
final class ClientTls {

    private ClientTls() {}

    /** Puts TLS over a blocking socket. */
    static Socket over(Socket socket, URI url, SSLContext context) throws IOException {
        SSLSocket layer =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(socket, host(url), Address.portOf(url), true);
        layer.setSSLParameters(verifying(layer.getSSLParameters()));
        return layer;
    }

    /** Shakes hands on a blocking channel, which may become non-blocking afterwards. */
    static ByteChannel establish(SocketChannel socket, URI url, SSLContext context)
            throws IOException {
        SSLEngine engine = context.createSSLEngine(host(url), Address.portOf(url));
        engine.setUseClientMode(true);
        engine.setSSLParameters(verifying(engine.getSSLParameters()));
        TlsChannel tls =
                new TlsChannel(
                        new Timed(socket), engine, BufferPool.onHeap(), ByteBuffer.allocate(0));
        while (!tls.isEstablished()) {
            if (tls.read(ByteBuffer.allocate(1)) != 0) {
                throw new ProtocolException(
                        "the TLS handshake was broken off; are scheme and port right?");
            }
        }
        return tls;
    }

    private static String host(URI url) {
        return Address.of(url).orElseThrow().bare();
    }

    private static SSLParameters verifying(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }

    /** A channel whose blocking reads obey the socket's timeout. */
    private record Timed(SocketChannel channel) implements ByteChannel {
        @Override
        public int read(ByteBuffer into) throws IOException {
            if (!channel.isBlocking()) {
                return channel.read(into);
            }
            int read =
                    channel.socket()
                            .getInputStream()
                            .read(
                                    into.array(),
                                    into.arrayOffset() + into.position(),
                                    into.remaining());
            into.position(into.position() + Math.max(0, read));
            return read;
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            return channel.write(from);
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
