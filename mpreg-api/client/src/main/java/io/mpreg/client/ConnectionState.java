package io.mpreg.client;

/**
 * The state of a client's connection.
 *
 * @since 0.1
 */
public enum ConnectionState {
    /** Not connected yet, or no longer; the client keeps trying. */
    CONNECTING,
    /** Connected, with all registrations restored. */
    CONNECTED,
    /** The client is closed. */
    CLOSED
}
