package io.mpreg.jms;

import io.mpreg.api.MpregClient;
import org.jspecify.annotations.Nullable;

/**
 * The application's supply of clients for the connections of a factory.
 *
 * <p><b>Threads.</b> Called by each thread that creates a connection.
 *
 * @since 0.3
 */
@FunctionalInterface
public interface ClientSource {

    /**
     * Returns the client of a new connection. If it is a {@link io.mpreg.client.RemoteMpregClient},
     * the connection closes it.
     *
     * @param user null if neither the caller nor the factory names one
     * @throws io.mpreg.api.MpregException to refuse the connection
     */
    MpregClient open(@Nullable String user, @Nullable String password);
}
