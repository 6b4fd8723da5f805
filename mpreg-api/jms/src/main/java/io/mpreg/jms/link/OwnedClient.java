package io.mpreg.jms.link;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A link by a client that ends with its connection. */
public record OwnedClient(MpregClient client) implements NodeLink {

    /** Connects to remote nodes, as a user if one is named. */
    public static NodeLink remote(
            RemoteOptions options,
            @Nullable String user,
            @Nullable String password,
            ConnectionThreads threads) {
        RemoteOptions own =
                user == null
                        ? options
                        : options.basic(user, Objects.requireNonNullElse(password, ""));
        // The provider passes only payloads, and need not look for JSON-B.
        return connected(
                MpregClients.connect(
                        own.codec(Codecs.plain()), threads.forClient(), Edition.DEFAULT));
    }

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
