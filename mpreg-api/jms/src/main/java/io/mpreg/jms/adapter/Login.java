package io.mpreg.jms.adapter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Identity;
import io.mpreg.client.RemoteOptions;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.LocalLink;
import io.mpreg.jms.link.NodeLink;
import io.mpreg.jms.link.OwnedClient;
import jakarta.resource.spi.ConnectionRequestInfo;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The node that a connection uses, and who it is there. Connections with equal logins share one
 * client. Each part is empty if it is not set.
 *
 * @param urls the remote nodes; empty for the node of this server
 * @param identity the user as whom the client of this server's node acts
 */
record Login(
        String urls,
        String user,
        String password,
        String application,
        String identity,
        String roles)
        implements ConnectionRequestInfo, Serializable {

    /** Returns the login that the properties describe. */
    static Login of(Settings settings) {
        String application = settings.text("application");
        Login login =
                new Login(
                        settings.text("url"),
                        "",
                        "",
                        application.isEmpty() ? "jms" : application,
                        settings.text("identity"),
                        settings.text("roles"));
        if (!login.isLocal()) {
            if (!login.identity.isEmpty()) {
                throw settings.wrong("identity", "with a url, log in by userName and password");
            }
            login.remote();
        }
        if (login.identity.isEmpty() && !login.roles.isEmpty()) {
            throw settings.wrong("roles", "set identity too, the user who has them");
        }
        return login.named(settings.text("userName"), settings.text("password"), settings);
    }

    /** Returns the login of a user whom an application or a property names, if any. */
    Login named(@Nullable String name, @Nullable String secret, Settings settings) {
        if (name == null || name.isEmpty()) {
            return this;
        }
        if (!isLocal()) {
            return as(name, Objects.requireNonNullElse(secret, ""));
        }
        if (settings.flag("ignoreLogins", false)) {
            return this;
        }
        // A password that nobody checks would only seem to protect.
        throw MpregException.of(
                ErrorCode.NOT_AUTHENTICATED,
                "the node of this server cannot check the password of '"
                        + name
                        + "'; set the adapter's url to log in, or its ignoreLogins to true to act as"
                        + " its application or identity");
    }

    Login as(String name, String secret) {
        return new Login(urls, name, secret, application, identity, roles);
    }

    boolean isLocal() {
        return urls.isEmpty();
    }

    RemoteOptions remote() {
        return RemoteOptions.to(urls.split(",", -1)).application(application);
    }

    /** Opens a link with a client of its own. It waits for a remote node. */
    NodeLink connect(ConnectionThreads threads) {
        return isLocal()
                ? new LocalLink(application, actsAs())
                : OwnedClient.remote(remote(), user.isEmpty() ? null : user, password, threads);
    }

    Identity actsAs() {
        return new Identity(
                identity,
                Arrays.stream(roles.split(","))
                        .map(String::strip)
                        .filter(role -> !role.isEmpty())
                        .collect(Collectors.toSet()));
    }

    /** Returns a text without the password, because servers log it. */
    @Override
    public String toString() {
        return (user.isEmpty() ? application : user) + " at " + (isLocal() ? "this server" : urls);
    }
}
