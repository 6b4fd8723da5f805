package io.mpreg.jms.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.client.MpregClients;
import java.time.Duration;

/** The link to the node of this JVM. It goes on with the next node after a redeployment. */
public final class LocalLink implements NodeLink {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final String application;
    private volatile Attached attached;

    private LocalLink(String application) {
        this.application = application;
        this.attached = attach(awaitNode());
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
        return new LocalLink(application);
    }

    @Override
    public MpregClient client() {
        MpregNode node = NodeRegistry.current().orElseGet(LocalLink::awaitNode);
        Attached known = attached;
        return known.node == node ? known.client : follow(node);
    }

    /* One client for each node, because only its creator may use a temporary queue. */
    private synchronized MpregClient follow(MpregNode node) {
        if (attached.node != node) {
            attached = attach(node);
        }
        return attached.client;
    }

    private Attached attach(MpregNode node) {
        return new Attached(node, node.client(application, Codecs.plain()));
    }

    private static MpregNode awaitNode() {
        try {
            return NodeRegistry.await(PATIENCE).orElseThrow(LocalLink::noNode);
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
