package io.mpreg.client;

import io.mpreg.api.MpregClient;
import java.util.function.Consumer;

/**
 * A client with a connection of its own. The code that opens it must close it.
 *
 * <p>When the connection breaks, requests in flight fail with {@link
 * io.mpreg.api.ErrorCode#UNAVAILABLE}, new requests wait a limited time for the next connection,
 * and subscriptions, consumers and functions are registered again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Listeners run on the client's own
 * daemon threads.
 *
 * @since 0.1
 */
public interface RemoteMpregClient extends MpregClient, AutoCloseable {

    /** Returns the current state of the connection. */
    ConnectionState state();

    /** Notifies an observer of every later change of state, on a callback thread. */
    void onState(Consumer<ConnectionState> observer);

    /** Closes the connection, ends all its registrations, and stops all threads. */
    @Override
    void close();

    /** Returns the number of requests that wait for their reply. */
    default int openRequests() {
        return 0;
    }
}
