package io.mpreg.client.connection;

import io.mpreg.api.NodeInfo;
import io.mpreg.client.request.LinkTerms;
import io.mpreg.wire.Fields;
import java.time.Duration;

/**
 * The node's reply to {@code hello}.
 *
 * @param node the node's identity
 * @param heartbeat the heartbeat interval of both sides
 * @param terms the negotiated features and limits
 */
record HelloReply(NodeInfo node, Duration heartbeat, LinkTerms terms) {

    /** The placeholder until the first reply. */
    static final NodeInfo UNKNOWN = new NodeInfo("unknown", "unknown", "unknown");

    static HelloReply of(Fields hello, Duration heartbeat, int packFrom) {
        return new HelloReply(
                new NodeInfo(
                        hello.text("node", UNKNOWN.node()),
                        hello.text("cluster", UNKNOWN.cluster()),
                        hello.text("version", UNKNOWN.version())),
                hello.has("heartbeatMs") ? hello.millis("heartbeatMs") : heartbeat,
                LinkTerms.of(hello, packFrom));
    }
}
