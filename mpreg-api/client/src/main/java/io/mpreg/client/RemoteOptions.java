package io.mpreg.client;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.client.link.Address;
import io.mpreg.wire.name.NameGrammar;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * The addresses and options of a remote client.
 *
 * @param urls {@code ws}, {@code wss}, {@code tcp} or {@code tls} URLs, tried in turn. A WebSocket
 *     URL with {@code ?transport=tcp} logs in there and continues on the TCP port
 * @param application the client's name in the node's monitor
 * @param credentials the credentials for the handshake, apart from a certificate
 * @param tls the trust store and client certificate for TLS, instead of the JVM's default
 * @param timeout the request timeout
 * @param patience the time that a request waits for a connection
 * @param codec the converter of values, instead of the standard one
 * @param packFrom the size in bytes from which messages are compressed, in both directions; 0 for
 *     never. Compression costs processor time at both ends and pays on slow networks
 * @param nearQueue the queue whose node is preferred; see {@link #nearQueue(String)}
 * @since 0.1
 */
public record RemoteOptions(
        List<URI> urls,
        String application,
        Optional<Credentials> credentials,
        Optional<SSLContext> tls,
        Duration timeout,
        Duration patience,
        Optional<ValueCodec> codec,
        int packFrom,
        Optional<String> nearQueue) {

    public RemoteOptions {
        credentials =
                Objects.requireNonNull(credentials, "credentials").isPresent()
                        ? credentials
                        : UrlCredentials.of(urls);
        urls = urls.stream().map(url -> uri(UrlCredentials.removedFrom(url.toString()))).toList();
        if (urls.isEmpty()) {
            throw MpregRequestException.field("urls", "at least one must be given");
        }
        for (URI url : urls) {
            NodeUrls.check(url, credentials.isPresent());
        }
        Objects.requireNonNull(application, "application");

        Objects.requireNonNull(tls, "tls");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(patience, "patience");
        Objects.requireNonNull(codec, "codec");
        if (packFrom < 0) {
            throw MpregRequestException.field("packFrom", "it must not be negative");
        }
        Objects.requireNonNull(nearQueue, "nearQueue")
                .ifPresent(queue -> NameGrammar.checkName("nearQueue", queue));
    }

    /** Creates options that prefer no node. */
    public RemoteOptions(
            List<URI> urls,
            String application,
            Optional<Credentials> credentials,
            Optional<SSLContext> tls,
            Duration timeout,
            Duration patience,
            Optional<ValueCodec> codec,
            int packFrom) {
        this(
                urls,
                application,
                credentials,
                tls,
                timeout,
                patience,
                codec,
                packFrom,
                Optional.empty());
    }

    /** Returns default options for connecting to the first of these URLs that answers. */
    public static RemoteOptions to(String... urls) {
        return new RemoteOptions(
                Arrays.stream(urls).map(String::strip).map(RemoteOptions::uri).toList(),
                "java",
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                Optional.empty(),
                0);
    }

    private static URI uri(String text) {
        try {
            return URI.create(Address.bracketed(text));
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    "urls", "'" + UrlCredentials.masked(text) + "' is not a URL");
        }
    }

    public RemoteOptions application(String name) {
        return with(next -> next.application = name);
    }

    /** Authenticates with a name and a password. */
    public RemoteOptions basic(String user, String password) {
        return credentials(Credentials.basic(user, () -> password));
    }

    /** Authenticates with a token. */
    public RemoteOptions bearer(String token) {
        return credentials(Credentials.bearer(() -> token));
    }

    /** Authenticates with credentials that are requested for every connection. */
    public RemoteOptions credentials(Credentials shown) {
        return with(next -> next.credentials = Optional.of(shown));
    }

    /**
     * Uses the trust store and client certificate of a TLS context for {@code wss} and {@code tls}.
     */
    public RemoteOptions tls(SSLContext context) {
        return with(next -> next.tls = Optional.of(context));
    }

    public RemoteOptions timeout(Duration time) {
        return with(next -> next.timeout = time);
    }

    public RemoteOptions patience(Duration time) {
        return with(next -> next.patience = time);
    }

    public RemoteOptions codec(ValueCodec own) {
        return with(next -> next.codec = Optional.of(own));
    }

    /** Returns a description that omits the credentials. */
    @Override
    public String toString() {
        return "RemoteOptions[" + urls + ", application=" + application + "]";
    }

    /** Compresses messages of at least this size, in both directions; 0 turns compression off. */
    public RemoteOptions packFrom(int bytes) {
        return with(next -> next.packFrom = bytes);
    }

    /**
     * Prefers the URL of the node that leads or owns a queue, which spares its messages a hop. The
     * client chooses each time that it connects. If it finds no such node within 5 s, or half of
     * its {@link #patience}, it takes another one and logs the reason.
     *
     * @since 0.3
     */
    public RemoteOptions nearQueue(String queue) {
        return with(next -> next.nearQueue = Optional.of(queue));
    }

    private RemoteOptions with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new RemoteOptions(
                urls,
                next.application,
                next.credentials,
                next.tls,
                next.timeout,
                next.patience,
                next.codec,
                next.packFrom,
                next.nearQueue);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        String application = application();
        Optional<Credentials> credentials = credentials();
        Optional<SSLContext> tls = tls();
        Duration timeout = timeout();
        Duration patience = patience();
        Optional<ValueCodec> codec = codec();
        int packFrom = packFrom();
        Optional<String> nearQueue = nearQueue();
    }
}
