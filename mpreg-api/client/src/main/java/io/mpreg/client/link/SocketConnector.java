package io.mpreg.client.link;

import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.Credentials;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import io.mpreg.wire.ws.FrameEncoder;
import io.mpreg.wire.ws.FrameMasker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Connects to {@code ws} URLs and to the TCP transport without the JDK's client, which costs
 * several thread hops.
 */
final class SocketConnector {

    private final Optional<Credentials> credentials;
    private final Optional<SSLContext> tls;
    private final ClientThreads threads;
    private final List<String> subprotocols;
    private final Duration limit;

    SocketConnector(
            Optional<Credentials> credentials,
            Optional<SSLContext> tls,
            ClientThreads threads,
            List<String> subprotocols,
            Duration limit) {
        this.credentials = credentials;
        this.tls = tls;
        this.threads = threads;
        this.subprotocols = subprotocols;
        this.limit = limit;
    }

    /**
     * Returns whether the URL leads to the TCP transport, directly or by a WebSocket endpoint's
     * offer.
     */
    static boolean leadsToTcp(URI url) {
        return Address.isTcp(url) || TcpRedirect.isAskedBy(url.getRawQuery());
    }

    /** Returns whether the URL needs neither TLS nor a proxy. */
    static boolean suits(URI url) {
        if (!"ws".equalsIgnoreCase(url.getScheme()) || Address.of(url).isEmpty()) {
            return false;
        }
        ProxySelector proxies = ProxySelector.getDefault();
        return proxies == null
                || proxies.select(URI.create("http://" + url.getRawAuthority())).stream()
                        .allMatch(proxy -> proxy.type() == Proxy.Type.DIRECT);
    }

    /** Opens a link; empty if there is no thread for it. */
    Optional<CompletionStage<Link>> open(URI url, Link.Inbound inbound) {
        CompletableFuture<Link> opening = new CompletableFuture<>();
        return threads.dedicate(() -> new Dial(url).run(inbound, opening))
                ? Optional.of(opening)
                : Optional.empty();
    }

    private SSLContext context() throws SSLException {
        try {
            return tls.isPresent() ? tls.get() : SSLContext.getDefault();
        } catch (GeneralSecurityException e) {
            throw new SSLException("the JVM has no default TLS context", e);
        }
    }

    /** One attempt to connect, whose thread goes on to serve the link. */
    private final class Dial {
        /** The URL of the current step. */
        private URI url;

        private @Nullable SocketChannel channel;
        private byte[] early = {};

        Dial(URI url) {
            this.url = url;
        }

        void run(Link.Inbound inbound, CompletableFuture<Link> opening) {
            SocketLink link;
            try {
                link = new SocketLink(open(), inbound, threads);
            } catch (IOException | RuntimeException e) {
                abandon(channel);
                opening.completeExceptionally(
                        e instanceof MpregException ? e : ConnectFailures.because(url, e));
                return;
            }
            opening.complete(link);
            link.run(early);
        }

        private SocketLink.Opened open() throws IOException {
            SocketChannel first =
                    connect(InetAddress.getAllByName(Address.of(url).orElseThrow().bare()));
            if (Address.isTcp(url)) {
                return openTcp(first, "");
            }
            Socket socket =
                    Address.isSecure(url)
                            ? ClientTls.over(first.socket(), url, context())
                            : first.socket();
            Handshake answer =
                    Handshake.of(socket, url, credentials.map(Credentials::header), subprotocols);
            if (!leadsToTcp(url)) {
                early = answer.early();
                return new SocketLink.Opened(
                        first,
                        first,
                        new FrameMasker(),
                        WebSocketLink.BINARY.equals(answer.subprotocol()));
            }
            if (answer.offer().isEmpty()) {
                throw ClientFailures.unavailable(
                        url + ": the node offers no TCP port; set mpreg.transport.tcp on the node");
            }
            url = TcpHandshake.target(url, answer.offer().get());
            // The name may stand for several nodes, and the ticket is valid at this one.
            return openTcp(connect(socket.getInetAddress()), answer.offer().get().ticket());
        }

        private SocketLink.Opened openTcp(SocketChannel socket, String ticket) throws IOException {
            boolean secure = Address.isSecure(url);
            ByteChannel stream = secure ? ClientTls.establish(socket, url, context()) : socket;
            early =
                    TcpHandshake.perform(
                            url,
                            new Preface(Purpose.CLIENT, ticket),
                            secure
                                    ? Channels.newInputStream(stream)
                                    : socket.socket().getInputStream(),
                            Channels.newOutputStream(stream));
            return new SocketLink.Opened(socket, stream, FrameEncoder.UNMASKED, true);
        }

        /* Replaces the channel by one to the first address that answers. */
        private SocketChannel connect(InetAddress... addresses) throws IOException {
            IOException last = new UnknownHostException(url.getAuthority());
            for (InetAddress address : addresses) {
                abandon(channel);
                SocketChannel made = SocketChannel.open();
                channel = made;
                try {
                    made.socket()
                            .connect(
                                    new InetSocketAddress(address, Address.portOf(url)),
                                    (int) limit.toMillis());
                    made.setOption(StandardSocketOptions.TCP_NODELAY, true);
                    made.socket().setSoTimeout((int) limit.toMillis());
                    return made;
                } catch (IOException e) {
                    last = e;
                }
            }
            throw last;
        }
    }

    private static void abandon(@Nullable SocketChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                System.getLogger(SocketConnector.class.getName())
                        .log(System.Logger.Level.DEBUG, "closing the socket failed", e);
            }
        }
    }
}
