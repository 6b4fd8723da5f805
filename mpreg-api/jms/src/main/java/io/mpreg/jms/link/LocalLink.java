package io.mpreg.jms.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Identity;
import io.mpreg.client.NodeFinder;
import io.mpreg.client.RemoteMpregClient;
import java.time.Duration;
import java.util.function.Supplier;

/** The link to the node of this JVM. It goes on with the next node after a redeployment. */
public final class LocalLink implements NodeLink {

    /** The time for which an operation waits for a node. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    private final NodeFinder finder;

    /** Creates a link to a node that shares the API classes, and may start later. */
    public LocalLink(String application, Identity identity) {
        this(NodeFinder.direct(application, identity));
    }

    private LocalLink(NodeFinder finder) {
        this.finder = finder;
    }

    /** Opens a link: by method calls if the node shares the API classes, else by the bridge. */
    public static NodeLink open(String application, ConnectionThreads threads) {
        LocalLink link = new LocalLink(NodeFinder.directOrBridged(application, threads::forClient));
        return link.client() instanceof RemoteMpregClient bridged
                ? OwnedClient.connected(bridged)
                : link;
    }

    @Override
    public MpregClient client() {
        return client(() -> PATIENCE);
    }

    /** Returns the client, and waits for a node no longer than the given time. */
    public MpregClient client(Supplier<Duration> patience) {
        return finder.current()
                .or(() -> finder.await(patience.get()))
                .orElseThrow(LocalLink::noNode);
    }

    /** Returns whether it has ever had a node. */
    public boolean hasAttached() {
        return finder.hasFound();
    }

    @Override
    public void close() {
        finder.close();
    }

    private static MpregException noNode() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this JVM has no node; deploy mpreg.ear in this server, or give the connection"
                        + " factory the URL of a node elsewhere");
    }
}
