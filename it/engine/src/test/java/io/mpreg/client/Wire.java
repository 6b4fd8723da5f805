package io.mpreg.client;

import io.mpreg.api.Attachment;
import io.mpreg.client.link.BatchFraming;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A connection without a network. */
record Wire(LocalNode node, Dialect dialect) implements Connector {

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        BatchFraming join = dialect == Dialect.BINARY ? BatchFraming.BINARY : BatchFraming.JSON;
        Channel channel =
                new Channel() {
                    @Override
                    public void send(byte[] frame, Sent sent) {
                        if (dialect == Dialect.BINARY) {
                            inbound.binary(frame);
                        } else {
                            inbound.frame(frame);
                        }
                        sent.sent();
                    }

                    @Override
                    public void close(int code, String reason) {
                        inbound.closed(reason);
                    }
                };
        Session session =
                node.sessions()
                        .open(
                                new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                                channel,
                                dialect);
        return CompletableFuture.completedFuture(
                new Link() {
                    @Override
                    public boolean isBinary() {
                        return dialect == Dialect.BINARY;
                    }

                    @Override
                    public void send(byte[] message) {
                        session.frame(join.lone(message));
                    }

                    @Override
                    public void close() {
                        session.closed("closed");
                        inbound.closed("closed");
                    }
                });
    }

    @Override
    public Attachment attachment() {
        return Attachment.REMOTE;
    }

    @Override
    public String target() {
        return "here";
    }
}
