package io.mpreg.jms;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.client.RemoteOptions;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.LocalLink;
import io.mpreg.jms.link.NodeLink;
import io.mpreg.jms.link.OwnedClient;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The ways in which a factory finds the node of a new connection. */
sealed interface NodeAddress extends Serializable {

    /** The name of the provider's clients in the node's monitor and rules. */
    String APPLICATION = "jms";

    /** Opens a link, as a user if one is named. */
    NodeLink open(@Nullable String user, @Nullable String password, ConnectionThreads threads);

    /* A password that nobody checks would only seem to protect. */
    private static void refuse(@Nullable String user) {
        if (user != null) {
            throw MpregException.of(
                    ErrorCode.NOT_AUTHENTICATED,
                    "only a connection to a URL can log in as '"
                            + user
                            + "'; give the factory a URL, or name no user");
        }
    }

    /** The node of this JVM. */
    record Local() implements NodeAddress {
        @Override
        public NodeLink open(
                @Nullable String user, @Nullable String password, ConnectionThreads threads) {
            refuse(user);
            return LocalLink.open(APPLICATION, threads);
        }
    }

    /** Remote nodes with the default options. */
    record Urls(String urls) implements NodeAddress {
        public Urls {
            RemoteOptions.to(urls.split(",", -1));
        }

        @Override
        public NodeLink open(
                @Nullable String user, @Nullable String password, ConnectionThreads threads) {
            RemoteOptions options = RemoteOptions.to(urls.split(",", -1)).application(APPLICATION);
            return new Remote(options).open(user, password, threads);
        }
    }

    /** Remote nodes. */
    @SuppressWarnings("serial") // its serialization fails
    record Remote(RemoteOptions options) implements NodeAddress {
        @Override
        public NodeLink open(
                @Nullable String user, @Nullable String password, ConnectionThreads threads) {
            return OwnedClient.remote(options, user, password, threads);
        }
    }

    /** One client for all connections. */
    @SuppressWarnings("serial") // it can be serialized if the client can
    record Given(MpregClient client) implements NodeAddress {
        @Override
        public NodeLink open(
                @Nullable String user, @Nullable String password, ConnectionThreads threads) {
            refuse(user);
            return () -> client;
        }
    }

    /** A client from the application for each connection. */
    @SuppressWarnings("serial") // it can be serialized if the source can
    record Supplied(ClientSource clients) implements NodeAddress {
        @Override
        public NodeLink open(
                @Nullable String user, @Nullable String password, ConnectionThreads threads) {
            return OwnedClient.connected(clients.open(user, password));
        }
    }
}
