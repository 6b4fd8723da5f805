package io.mpreg.engine.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.engine.gate.Caller;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The node as an application in the server sees it that acts as a user. */
record NodeAsUser(LocalNode node, Identity identity) implements MpregNode {
    @Override
    public NodeInfo info() {
        return node.info();
    }

    @Override
    public MpregClient client(String application, ValueCodec codec) {
        return client(application, codec, Runnable::run);
    }

    @Override
    public MpregClient client(String application, ValueCodec codec, Executor context) {
        return node.client(caller(application), codec, context);
    }

    @Override
    public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
        return node.connect(caller(application), inbound);
    }

    @Override
    public Consumer<byte[]> connect(String application, Edition edition, Consumer<byte[]> inbound) {
        return node.connect(caller(application).inEdition(edition), inbound);
    }

    @Override
    public void checkSelector(String field, String selector) {
        node.checkSelector(field, selector);
    }

    @Override
    public void left(String application) {
        node.left(application);
    }

    @Override
    public MpregNode as(Identity other) {
        return node.as(other);
    }

    private Caller caller(String application) {
        return new Caller(application, identity.user(), identity.roles(), Caller.Origin.LOCAL);
    }
}
