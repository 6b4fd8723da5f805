package io.mpreg.network.federation;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.link.ReadingSocket;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.federation.spi.LinkDialler;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.User;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.CloseCode;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The sockets of a node to other clusters, and their threads. Each dial has its own thread and
 * breaker, so a dead link delays no other.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; only {@link #close} blocks.
 */
public final class FederationSockets implements LinkDialler, AutoCloseable {

    /** The limit of open sockets, above which incoming ones are refused. */
    static final int MAX_SOCKETS = 1_000;

    private static final Logger LOG = System.getLogger(FederationSockets.class.getName());
    private static final String STOPPING = "the server takes no more requests";
    private static final int STOP_SECONDS = 2;

    private final FederationPort port;
    private final LinkCredentials credentials;
    private final DialBreakers breakers;
    private final boolean secured;
    private final boolean tcp;
    private final Platform platform;
    private final ThreadPoolExecutor threads;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final LongAdder refused = new LongAdder();
    private volatile boolean paused;

    /** The URLs about whose TCP port the log has a warning. */
    private final Set<URI> detours = ConcurrentHashMap.newKeySet();

    /**
     * Loads the credentials.
     *
     * @param secured whether the node demands authentication
     * @param tcp whether the node has the TCP transport
     * @throws io.mpreg.api.MpregConfigException naming the key whose file cannot be used
     */
    public FederationSockets(
            FederationPort port,
            DialSettings settings,
            DialBreakers breakers,
            boolean secured,
            boolean tcp,
            Platform platform) {
        this.port = port;
        this.credentials = new LinkCredentials(settings);
        this.breakers = breakers;
        this.secured = secured;
        this.tcp = tcp;
        this.platform = platform;
        threads =
                new ThreadPoolExecutor(
                        0,
                        2 * MAX_SOCKETS,
                        30,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        platform.threads());
    }

    @Override
    public CompletionStage<Channel> dial(String cluster, URI url, LinkListener listener) {
        CompletableFuture<Channel> result = new CompletableFuture<>();
        try {
            threads.execute(() -> run(cluster, url, new DialledSocket(listener, tcp), result));
        } catch (IllegalStateException | RejectedExecutionException e) {
            result.completeExceptionally(MpregException.of(ErrorCode.UNAVAILABLE, STOPPING));
        }
        return result;
    }

    private void run(
            String cluster, URI url, DialledSocket socket, CompletableFuture<Channel> result) {
        open.add(socket);
        try {
            if (paused) {
                throw MpregException.of(ErrorCode.UNAVAILABLE, STOPPING);
            }
            Optional<String> authorization = credentials.authorization(cluster);
            breakers.dial(cluster, url, () -> socket.connect(url, credentials::tls, authorization));
            reportDetour(url, socket.detour());
            threads.execute(socket::writeAll);
            result.complete(socket);
            socket.readAll();
        } catch (IOException | RuntimeException e) {
            result.completeExceptionally(
                    MpregException.of(ErrorCode.UNAVAILABLE, explain(url, e), Map.of(), e));
        } finally {
            socket.close(CloseCode.GOING_AWAY, "the link has ended");
            open.remove(socket);
        }
    }

    private void reportDetour(URI url, Optional<String> detour) {
        if (detour.isEmpty()) {
            detours.remove(url);
        } else if (detours.add(url)) {
            LOG.log(Level.WARNING, "the link to " + url + " " + LogText.of(detour.get()));
        }
    }

    private static String explain(URI url, Exception failure) {
        if (!(failure instanceof MpregException refusal)) {
            return ReadingSocket.explain(url, failure);
        }
        if (refusal.code() == ErrorCode.NOT_AUTHENTICATED) {
            return "the login is refused (HTTP 401); check mpreg.federation.user and .password-file, .token-file or .key-store";
        }
        Object status = refusal.details().get("status");
        return status == null
                ? String.valueOf(refusal.getMessage())
                : "HTTP "
                        + status
                        + "; is MPREG running there, with a key mpreg.federation.link.* for this cluster?";
    }

    @Override
    public Optional<Executor> threads() {
        return Optional.of(threads);
    }

    @Override
    public String breaker(String cluster) {
        return breakers.state(cluster);
    }

    @Override
    public void reset(String cluster) {
        breakers.reset(cluster);
    }

    /** Takes the connection of another cluster's gateway, before its handshake. */
    public FrameReceiver accept(User user, Channel channel) {
        if (secured && !user.roles().contains(User.FEDERATION_ROLE)) {
            throw refusal(
                    ErrorCode.FORBIDDEN,
                    "the user of a link needs the role " + User.FEDERATION_ROLE);
        }
        if (paused || open.size() >= MAX_SOCKETS) {
            throw refusal(
                    ErrorCode.UNAVAILABLE,
                    paused ? STOPPING : "the gateway has " + MAX_SOCKETS + " sockets already");
        }
        AcceptedSocket socket = new AcceptedSocket(channel, threads);
        socket.deliverTo(port.accept(socket, secured ? user.name() : ""));
        open.add(socket);
        socket.onEnd(reason -> open.remove(socket));
        user.expiry().ifPresent(end -> expireAt(end, socket));
        return socket;
    }

    private void expireAt(Instant end, AcceptedSocket socket) {
        Duration left = Duration.between(platform.clock().instant(), end);
        // Timers count in nanoseconds, which a token for centuries would overflow.
        Duration delay =
                Collections.min(
                        List.of(left.isNegative() ? Duration.ZERO : left, Duration.ofDays(3_650)));
        Timers.Timer timer =
                platform.timers()
                        .schedule(
                                delay,
                                () -> socket.close(CloseCode.POLICY, "the token has expired"));
        socket.onEnd(reason -> timer.cancel());
    }

    private MpregException refusal(ErrorCode code, String text) {
        refused.increment();
        return MpregException.of(code, text);
    }

    /** Returns the number of incoming sockets that were refused before the link's handshake. */
    public long refused() {
        return refused.sum();
    }

    /** Ends all links while the server takes no requests, and allows them again afterwards. */
    public void pause(boolean isPaused) {
        paused = isPaused;
        if (isPaused) {
            open.forEach(socket -> socket.close(CloseCode.GOING_AWAY, STOPPING));
        }
    }

    /** Ends all sockets and threads. */
    @Override
    public void close() {
        pause(true);
        threads.shutdown();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }
}
