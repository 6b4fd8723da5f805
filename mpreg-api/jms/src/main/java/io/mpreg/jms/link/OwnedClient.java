package io.mpreg.jms.link;

import io.mpreg.api.MpregClient;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.RemoteMpregClient;

/** A link by a client that ends with its connection. */
public record OwnedClient(MpregClient client) implements NodeLink {

    /** Returns the link once the node has accepted the client; otherwise it closes the client. */
    public static NodeLink connected(MpregClient client) {
        OwnedClient link = new OwnedClient(client);
        try {
            client.node();
            return link;
        } catch (RuntimeException e) {
            link.close();
            throw e;
        }
    }

    @Override
    public void onLoss(Runnable action) {
        if (client instanceof RemoteMpregClient remote) {
            remote.onState(
                    state -> {
                        if (state == ConnectionState.CONNECTING) {
                            action.run();
                        }
                    });
        }
    }

    @Override
    public void close() {
        if (client instanceof RemoteMpregClient remote) {
            remote.close();
        }
    }
}
