package io.mpreg.network.tcp;

import io.mpreg.wire.tcp.BufferPool;
import io.mpreg.wire.tcp.TlsChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * An accepted socket on its {@link SelectorLoop}, with or without TLS.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class LoopSocket {

    private final SocketChannel channel;
    private final SelectionKey key;
    private final InetSocketAddress remote;
    private final Consumer<LoopSocket> onClose;
    private volatile ByteChannel stream;

    LoopSocket(SocketChannel channel, SelectorLoop loop, Consumer<LoopSocket> onClose)
            throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        this.channel = channel;
        this.stream = channel;
        this.remote = (InetSocketAddress) channel.getRemoteAddress();
        this.onClose = onClose;
        this.key = loop.register(channel);
    }

    String host() {
        return remote.getAddress().getHostAddress();
    }

    String address() {
        return host() + ":" + remote.getPort();
    }

    /** Returns the channel of the unencrypted bytes. */
    ByteChannel stream() {
        return stream;
    }

    void startTls(SSLEngine engine, BufferPool buffers, ByteBuffer early) throws IOException {
        stream = new TlsChannel(channel, engine, buffers, early);
    }

    /** Returns the peer's certificate chain, which TLS has verified. */
    Optional<X509Certificate[]> certificates() {
        if (!(stream instanceof TlsChannel tls)) {
            return Optional.empty();
        }
        try {
            Certificate[] chain = tls.session().getPeerCertificates();
            return Optional.of(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    void handleBy(SelectorLoop.Handler handler) {
        key.attach(handler);
    }

    /** Asks the loop to report these operations as well. */
    synchronized void watch(int operations) {
        if (key.isValid()) {
            key.interestOpsOr(operations);
            key.selector().wakeup();
        }
    }

    synchronized void ignore(int operations) {
        if (key.isValid()) {
            key.interestOpsAnd(~operations);
        }
    }

    /**
     * Ends the output. Closing with unread input would reset the connection, and the peer might
     * lose the last bytes.
     */
    void shutdownOutput() throws IOException {
        if (stream instanceof TlsChannel tls) {
            tls.shutdownOutput();
        }
        channel.shutdownOutput();
    }

    /** Drops available input, and returns false at its end. */
    boolean discardInput(ByteBuffer buffer) throws IOException {
        return channel.read(buffer) >= 0;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Closes the socket and tells its handler. */
    void abort(String reason) {
        close();
        if (key.attachment() instanceof SelectorLoop.Handler handler) {
            handler.failed(new IOException(reason));
        }
    }

    void close() {
        synchronized (this) {
            SelectorLoop.closeQuietly(channel);
        }
        // The descriptor is released in the selector's next round.
        key.selector().wakeup();
        onClose.accept(this);
    }
}
