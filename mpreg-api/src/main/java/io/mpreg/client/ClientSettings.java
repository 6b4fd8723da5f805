package io.mpreg.client;

import java.time.Duration;
import java.util.Objects;

/**
 * The settings of a client's connection.
 *
 * @param application the name of the application, for the node's monitor
 * @param timeout the request timeout
 * @param patience the time that a request waits for a connection
 * @param openRequests the limit of requests in flight
 * @param window the initial credit of a subscription, in messages
 * @param heartbeat the time between two pings
 * @param missedBeats the number of unanswered pings after which the link is closed
 * @param packFrom the size in bytes from which messages are compressed, in both directions; 0 for
 *     never
 */
record ClientSettings(
        String application,
        Duration timeout,
        Duration patience,
        int openRequests,
        int window,
        Duration heartbeat,
        int missedBeats,
        int packFrom) {

    ClientSettings {
        Objects.requireNonNull(application, "application");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(patience, "patience");
        Objects.requireNonNull(heartbeat, "heartbeat");
    }

    static ClientSettings of(String application) {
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

    ClientSettings times(Duration request, Duration connection) {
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

    ClientSettings packFrom(int bytes) {
        return new ClientSettings(
                application,
                timeout,
                patience,
                openRequests,
                window,
                heartbeat,
                missedBeats,
                bytes);
    }

    Duration firstRetry() {
        return Duration.ofMillis(100);
    }

    Duration longestRetry() {
        return Duration.ofSeconds(10);
    }
}
