package io.mpreg.client;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The way to the node of this JVM for code without CDI, such as the provider of a standard. The
 * node may start later; after its redeployment the finder returns a client of the new one. Clients
 * have the {@linkplain Codecs#plain plain codec}.
 *
 * <pre>{@code
 * NodeFinder finder = NodeFinder.direct("reports", Identity.NONE);
 * finder.await(Duration.ofSeconds(10)).orElseThrow().topics().publish("reports.ready", 17);
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
@ApiStatus.Internal
public final class NodeFinder implements AutoCloseable {
    private final String application;
    private final Identity identity;
    private final @Nullable Supplier<ClientThreads> bridgeThreads;
    private volatile @Nullable Attached attached;
    private volatile @Nullable RemoteMpregClient bridged;
    private boolean closed;

    private NodeFinder(
            String application,
            Identity identity,
            @Nullable Supplier<ClientThreads> bridgeThreads) {
        this.application = application;
        this.identity = identity;
        this.bridgeThreads = bridgeThreads;
    }

    /** Creates a finder of a node that shares the API classes. It need not be closed. */
    public static NodeFinder direct(String application, Identity identity) {
        return new NodeFinder(application, identity, null);
    }

    /**
     * Creates a finder that also reaches a node with other API classes, by the {@link Bridge}.
     *
     * @param threads makes the threads of a bridged client, which closes them
     */
    public static NodeFinder directOrBridged(String application, Supplier<ClientThreads> threads) {
        return new NodeFinder(application, Identity.NONE, threads);
    }

    /** Returns a client if there is a node. It stays the same object as long as the node runs. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public Optional<MpregClient> current() {
        MpregNode node = NodeRegistry.current().orElse(null);
        if (node == null) {
            RemoteMpregClient bridge = bridged;
            return Optional.ofNullable(bridge == null ? bridge() : bridge);
        }
        Attached known = attached;
        return Optional.of(known != null && known.node == node ? known.client : follow(node));
    }

    /**
     * Waits for a node; returns empty if none comes in time.
     *
     * @throws MpregException {@link ErrorCode#CANCELLED} if the thread is interrupted, {@link
     *     ErrorCode#UNAVAILABLE} if the server shuts down
     */
    public Optional<MpregClient> await(Duration limit) {
        if (ServerRuntime.isStopping()) {
            return Optional.of(current().orElseThrow(ServerRuntime::stopping));
        }
        CountDownLatch found = new CountDownLatch(1);
        Runnable look =
                () -> {
                    if (NodeRegistry.current().isPresent() || needsBridge()) {
                        found.countDown();
                    }
                };
        Runnable stop = onChange(look);
        try {
            look.run();
            boolean unused = found.await(Millis.bounded(limit).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED, "the thread was interrupted while it waited", Map.of(), e);
        } finally {
            stop.run();
        }
        return current();
    }

    /**
     * Runs a short action whenever a node may have come or gone, on the thread that changes it.
     *
     * @return a handle that ends the notifications; an application must run it before it stops
     */
    public Runnable onChange(Runnable action) {
        AutoCloseable registry = NodeRegistry.onChange(action);
        AutoCloseable bridge = bridgeThreads == null ? () -> {} : Bridge.onPublished(action);
        return () -> {
            try {
                registry.close();
                bridge.close();
            } catch (Exception e) {
                throw new IllegalStateException("an observer of the node cannot be removed", e);
            }
        };
    }

    /** Returns whether there is a node that has yet to join its cluster after its start. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public boolean isJoining() {
        MpregClient client = current().orElse(null);
        return client != null
                && (client == bridged ? Bridge.isJoining() : client.transactions().isJoining());
    }

    /** Returns whether it has ever found a node. */
    public boolean hasFound() {
        return attached != null || bridged != null;
    }

    /* One client for each node, because only its creator may use a temporary queue. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private synchronized MpregClient follow(MpregNode node) {
        if (attached == null || attached.node != node) {
            attached = new Attached(node, node.as(identity).client(application, Codecs.plain()));
        }
        return attached.client;
    }

    /* A bridged client finds the next node by itself. */
    private synchronized @Nullable RemoteMpregClient bridge() {
        if (bridged == null && !closed && bridgeThreads != null && needsBridge()) {
            bridged =
                    MpregClients.bridge(
                            application,
                            new ApplicationCodec.Unbound(Codecs.plain()),
                            bridgeThreads.get());
        }
        return bridged;
    }

    private boolean needsBridge() {
        String ours = String.valueOf(Bridge.class.getClassLoader());
        return bridgeThreads != null
                && Bridge.classLoader().filter(theirs -> !theirs.equals(ours)).isPresent();
    }

    /** Closes the bridged client, if there is one. */
    @Override
    public synchronized void close() {
        closed = true;
        if (bridged != null) {
            bridged.close();
        }
    }

    private record Attached(MpregNode node, MpregClient client) {}
}
