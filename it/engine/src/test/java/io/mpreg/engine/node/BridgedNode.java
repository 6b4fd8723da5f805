package io.mpreg.engine.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** A whole node, with the two kinds of Java clients that a server has: direct and bridged. */
public final class BridgedNode implements AutoCloseable {

    private final ServerPlatform platform =
            new ServerPlatform(WorkerSettings.defaults(), Thread::new);
    public final LocalNode node;
    public final MpregClient direct;
    public final RemoteMpregClient bridged;

    public BridgedNode(Path data) {
        this(data, settings -> settings);
    }

    public BridgedNode(Path data, UnaryOperator<NodeSettings> change) {
        node =
                LocalNode.start(
                        change.apply(NodeSettings.defaults(new NodeIdentity("n", "c"), data)),
                        platform.platform());
        direct = node.client("direct", Codecs.plain());
        try (BridgePublication bridge = BridgePublication.publish(node)) {
            bridged =
                    MpregClients.bridge(
                            "bridged",
                            new ApplicationCodec.Unbound(Codecs.plain()),
                            ClientThreads.own());
            // Connected, so that the bridge is needed no more.
            bridged.node();
        }
    }

    @Override
    public void close() {
        bridged.close();
        node.close();
        platform.close();
    }
}
