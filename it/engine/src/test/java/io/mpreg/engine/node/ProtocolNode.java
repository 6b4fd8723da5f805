package io.mpreg.engine.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A whole node, and clients of the protocol that reach it through the bridge. */
public final class ProtocolNode implements AutoCloseable {

    private final ServerPlatform platform;
    private final BridgePublication publication;
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    public final LocalNode node;

    public ProtocolNode(Path data) {
        this(data, frame -> frame);
    }

    /**
     * @param understood what the node takes notice of in a frame of a client
     */
    public ProtocolNode(Path data, UnaryOperator<String> understood) {
        platform = new ServerPlatform(WorkerSettings.defaults(), Thread::new);
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("bridged", "lab"), data),
                        platform.platform());
        publication = BridgePublication.publish(new Listening(node, understood));
    }

    public RemoteMpregClient client() {
        RemoteMpregClient client =
                MpregClients.bridge(
                        "test", new ApplicationCodec.Unbound(Codecs.plain()), ClientThreads.own());
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
        publication.close();
        node.close();
        platform.close();
    }

    private record Listening(LocalNode node, UnaryOperator<String> understood)
            implements MpregNode {

        @Override
        public NodeInfo info() {
            return node.info();
        }

        @Override
        public MpregClient client(String application, ValueCodec codec) {
            return node.client(application, codec);
        }

        @Override
        public MpregClient client(String application, ValueCodec codec, Executor context) {
            return node.client(application, codec, context);
        }

        @Override
        public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
            Consumer<byte[]> session = node.connect(application, inbound);
            return frame ->
                    session.accept(
                            understood
                                    .apply(new String(frame, StandardCharsets.UTF_8))
                                    .getBytes(StandardCharsets.UTF_8));
        }
    }
}
