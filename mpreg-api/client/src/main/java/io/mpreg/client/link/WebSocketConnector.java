package io.mpreg.client.link;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.Credentials;
import io.mpreg.client.RemoteOptions;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.ws.RefusalHeader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connects to several URLs in turn: with a plain socket where possible, otherwise with the JDK's
 * client.
 */
public final class WebSocketConnector implements Connector {

    /** The subprotocol for nodes without the binary form. */
    private static final String JSON = "mpreg.v1.json";

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final List<URI> urls;
    private final Optional<Credentials> credentials;
    private final Optional<SSLContext> tls;
    private final ClientThreads threads;
    private final AtomicInteger turn = new AtomicInteger();
    private final SocketConnector sockets;
    private volatile @Nullable HttpClient http;

    public WebSocketConnector(RemoteOptions options, ClientThreads threads) {
        this.urls = options.urls();
        this.credentials = options.credentials();
        this.tls = options.tls();
        this.threads = threads;
        this.sockets =
                new SocketConnector(
                        credentials, tls, threads, List.of(WebSocketLink.BINARY, JSON), LIMIT);
    }

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        return open(urls.get(Math.floorMod(turn.getAndIncrement(), urls.size())), inbound);
    }

    /** Returns a connector for each of the URLs. */
    public List<Connector> each() {
        return urls.stream().<Connector>map(url -> new Single(this, url)).toList();
    }

    private CompletionStage<Link> open(URI url, Link.Inbound inbound) {
        if (SocketConnector.leadsToTcp(url)) {
            return sockets.open(url, inbound).orElseGet(() -> withoutThread(url));
        }
        if (SocketConnector.suits(url)) {
            Optional<CompletionStage<Link>> plain = sockets.open(url, inbound);
            if (plain.isPresent()) {
                return plain.get();
            }
        }
        return openByJdk(url, inbound);
    }

    private static CompletionStage<Link> withoutThread(URI url) {
        return CompletableFuture.failedFuture(
                MpregException.of(
                        ErrorCode.BAD_CONFIGURATION,
                        url
                                + ": TCP needs a thread of its own, and ClientThreads.dedicate gives none"));
    }

    private CompletionStage<Link> openByJdk(URI url, Link.Inbound inbound) {
        if (url.getHost() == null) {
            return CompletableFuture.failedFuture(
                    MpregException.of(
                            ErrorCode.BAD_CONFIGURATION,
                            url
                                    + ": Java cannot connect to a host with an underscore in its name"
                                    + " over TLS or through a proxy; give it another name"));
        }
        WebSocket.Builder builder =
                client().newWebSocketBuilder()
                        .connectTimeout(LIMIT)
                        .subprotocols(WebSocketLink.BINARY, JSON);
        try {
            credentials.ifPresent(shown -> builder.header("Authorization", shown.header()));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
        WebSocketLink link = new WebSocketLink(inbound);
        return builder.buildAsync(url, link)
                .handle(
                        (socket, failure) -> {
                            if (failure != null) {
                                throw refusal(url, failure);
                            }
                            return link.open(socket);
                        });
    }

    private MpregException refusal(URI url, Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof WebSocketHandshakeException refused
                ? ConnectFailures.status(
                        url,
                        refused.getResponse().statusCode(),
                        credentials.isPresent(),
                        refused.getResponse().headers().firstValue(RefusalHeader.NAME).orElse(""))
                : ConnectFailures.because(url, cause);
    }

    /**
     * One client serves all links. Its selector thread ends when it is garbage collected, and its
     * tasks run on callback threads.
     */
    private HttpClient client() {
        HttpClient known = http;
        if (known == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().connectTimeout(LIMIT).executor(threads.callbacks());
            tls.ifPresent(builder::sslContext);
            known = builder.build();
            http = known;
        }
        return known;
    }

    @Override
    public Attachment attachment() {
        return Attachment.REMOTE;
    }

    @Override
    public String target() {
        return urls.toString();
    }

    private record Single(WebSocketConnector all, URI url) implements Connector {

        @Override
        public CompletionStage<Link> open(Link.Inbound inbound) {
            return all.open(url, inbound);
        }

        @Override
        public Attachment attachment() {
            return all.attachment();
        }

        @Override
        public String target() {
            return url.toString();
        }
    }
}
