package io.mpreg.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.Optional;

/** Notifies the node that a subscription, consumer or provider has closed. */
final class Farewell {

    private static final System.Logger LOG = System.getLogger(Farewell.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private Farewell() {}

    /**
     * Sends the request and waits for the reply. Without a connection there is nothing to
     * unregister. If the node does not reply soon, the link is closed, so that further calls do not
     * wait as well.
     *
     * @return the reply, if one came
     */
    static Optional<Fields> say(Connection connection, Request request) {
        if (connection.state() != ConnectionState.CONNECTED) {
            return Optional.empty();
        }
        try {
            return Optional.of(Failures.await(connection.request(request, PATIENCE)));
        } catch (MpregTimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "no answer to a farewell", e);
            connection.giveUp();
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "a farewell without the node", e);
        }
        return Optional.empty();
    }
}
