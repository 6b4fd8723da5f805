package io.mpreg.jms.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.client.MpregClients;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The link to the node of this JVM. It goes on with the next node after a redeployment. */
public final class LocalLink implements NodeLink {

    /** The time for which an operation waits for a node. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    private final String application;
    private final Identity identity;
    private volatile @Nullable Attached attached;

    /** Creates a link to a node that shares the API classes, and may start later. */
    public LocalLink(String application, Identity identity) {
        this.application = application;
        this.identity = identity;
    }

    /** Opens a link: by method calls if the node shares the API classes, else by the bridge. */
    public static NodeLink open(String application, ConnectionThreads threads) {
        String ours = String.valueOf(Bridge.class.getClassLoader());
        if (NodeRegistry.current().isEmpty()
                && Bridge.classLoader().filter(theirs -> !theirs.equals(ours)).isPresent()) {
            return OwnedClient.connected(
                    MpregClients.bridge(
                            application,
                            new ApplicationCodec.Unbound(Codecs.plain()),
                            threads.forClient()));
        }
        LocalLink link = new LocalLink(application, Identity.NONE);
        link.client();
        return link;
    }

    @Override
    public MpregClient client() {
        return client(() -> PATIENCE);
    }

    /** Returns the client, and waits for a node no longer than the given time. */
    public MpregClient client(Supplier<Duration> patience) {
        MpregNode node = NodeRegistry.current().orElseGet(() -> awaitNode(patience.get()));
        Attached known = attached;
        return known != null && known.node == node ? known.client : follow(node);
    }

    /** Returns whether it has ever had a node. */
    public boolean hasAttached() {
        return attached != null;
    }

    /* One client for each node, because only its creator may use a temporary queue. */
    private synchronized MpregClient follow(MpregNode node) {
        if (attached == null || attached.node != node) {
            attached = attach(node);
        }
        return attached.client;
    }

    private Attached attach(MpregNode node) {
        return new Attached(node, node.as(identity).client(application, Codecs.plain()));
    }

    private static MpregNode awaitNode(Duration patience) {
        try {
            return NodeRegistry.await(patience).orElseThrow(LocalLink::noNode);
        } catch (InterruptedException e) {
            throw Waits.interrupted(e);
        }
    }

    private static MpregException noNode() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this JVM has no node; deploy mpreg.ear in this server, or give the connection"
                        + " factory the URL of a node elsewhere");
    }

    private record Attached(MpregNode node, MpregClient client) {}
}
