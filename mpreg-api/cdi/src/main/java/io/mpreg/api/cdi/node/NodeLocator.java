package io.mpreg.api.cdi.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node. It tries the configured address, then the registry of the shared API classes, then
 * the bridge. <b>Not</b> thread-safe.
 */
final class NodeLocator implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(NodeLocator.class.getName());

    private final Application application;
    private final ApplicationHost host;
    private @Nullable RemoteMpregClient connected;

    NodeLocator(Application application, ApplicationHost host) {
        this.application = application;
        this.host = host;
    }

    /** Attaches to a node, if there is one now. */
    Optional<AttachedNode> find() {
        Optional<RemoteOptions> remote = application.settings().remote();
        if (remote.isPresent()) {
            return Optional.of(remote(remote.get()));
        }
        return host.node().map(this::shared).or(this::bridged);
    }

    private AttachedNode remote(RemoteOptions options) {
        LOG.log(
                System.Logger.Level.INFO,
                "application ''{0}'' reaches its node REMOTE, over WebSocket at {1}",
                application.name(),
                options.urls());
        return connected(
                MpregClients.connect(
                        options.application(application.name()).codec(application.codec()),
                        application.threads(),
                        application.settings().edition()),
                Attachment.REMOTE);
    }

    private AttachedNode shared(MpregNode node) {
        LOG.log(
                System.Logger.Level.INFO,
                "application ''{0}'' reaches node ''{1}'' SHARED, by method calls",
                application.name(),
                node.info().node());
        return new AttachedNode(
                node.as(application.settings().identity().own())
                        .client(application.name(), application.codec(), application.context()),
                Attachment.SHARED,
                Optional.of(node));
    }

    private Optional<AttachedNode> bridged() {
        Optional<String> theirs = Bridge.isThere() ? Bridge.classLoader() : Optional.empty();
        if (theirs.isEmpty() || theirs.get().equals(ours())) {
            // There is no node, or the node shares these classes and is about to enter the
            // registry.
            return Optional.empty();
        }
        LOG.log(
                System.Logger.Level.INFO,
                "application ''{0}'' reaches its node BRIDGED, by frames within this JVM",
                application.name());
        LOG.log(
                System.Logger.Level.WARNING,
                "application ''{0}'' has its own copy of mpreg-api.jar, in {1}; the node''s is in"
                        + " {2}. This works, but copies every value. If it was not intended, share the"
                        + " server''s copy and do not bundle the jar: docs/how-to/connect.md",
                application.name(),
                ours(),
                theirs.get());
        return Optional.of(
                connected(
                        MpregClients.bridge(
                                application.name(),
                                application.settings().identity().own(),
                                new ApplicationCodec.Unbound(application.codec()),
                                application.threads()),
                        Attachment.BRIDGED));
    }

    private AttachedNode connected(RemoteMpregClient client, Attachment way) {
        connected = client;
        return new AttachedNode(client, way, Optional.empty());
    }

    private static String ours() {
        return String.valueOf(Bridge.class.getClassLoader());
    }

    /** Describes the failed search for an error message. */
    static String describeSearch() {
        return ApplicationSettings.URL
                + " is not set, no node shares the API classes of "
                + ours()
                + ", and no node is published as "
                + BridgePublication.NAME
                + " in this JVM";
    }

    @Override
    public void close() {
        if (connected != null) {
            connected.close();
        }
    }
}
