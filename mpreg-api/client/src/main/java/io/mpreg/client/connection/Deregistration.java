package io.mpreg.client.connection;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.Optional;

/** Notifies the node that a subscription, consumer or provider has closed. */
public final class Deregistration {

    private static final System.Logger LOG = System.getLogger(Deregistration.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private Deregistration() {}

    /**
     * Sends the request and waits for the reply. Without a connection there is nothing to
     * unregister. If the node does not reply soon, the link is closed, so that further calls do not
     * wait as well.
     *
     * @return the reply, if one came
     */
    public static Optional<Fields> send(Connection connection, Request request) {
        if (connection.state() != ConnectionState.CONNECTED) {
            return Optional.empty();
        }
        try {
            return Optional.of(ClientFailures.await(connection.request(request, TIMEOUT)));
        } catch (MpregTimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "no reply to a deregistration", e);
            connection.dropLink();
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "a deregistration failed", e);
        }
        return Optional.empty();
    }
}
