package io.mpreg.client.connection;

import java.time.Duration;
import java.util.Objects;

/**
 * The settings of a client's connection.
 *
 * @param application the name of the application, for the node's monitor
 * @param timeout the request timeout
 * @param connectTimeout the time that a request waits for a connection
 * @param openRequests the limit of requests in flight
 * @param window the initial credit of a subscription, in messages
 * @param heartbeat the time between two pings
 * @param missedBeats the number of unanswered pings after which the link is closed
 * @param packFrom the size in bytes from which messages are compressed, in both directions; 0 for
 *     never
 */
public record ClientSettings(
        String application,
        Duration timeout,
        Duration connectTimeout,
        int openRequests,
        int window,
        Duration heartbeat,
        int missedBeats,
        int packFrom) {

    public ClientSettings {
        Objects.requireNonNull(application, "application");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(connectTimeout, "connectTimeout");
        Objects.requireNonNull(heartbeat, "heartbeat");
    }

    public static ClientSettings of(String application) {
        return new ClientSettings(
                application,
                Duration.ofSeconds(30),
                Duration.ofSeconds(10),
                10_000,
                512,
                Duration.ofSeconds(20),
                3,
                0);
    }

    public ClientSettings timeouts(Duration request, Duration connection) {
        return new ClientSettings(
                application,
                request,
                connection,
                openRequests,
                window,
                heartbeat,
                missedBeats,
                packFrom);
    }

    public ClientSettings packFrom(int bytes) {
        return new ClientSettings(
                application,
                timeout,
                connectTimeout,
                openRequests,
                window,
                heartbeat,
                missedBeats,
                bytes);
    }
}
