package io.mpreg.network;

import java.time.Duration;
import java.util.Set;

/**
 * Settings of the WebSocket endpoint.
 *
 * @param maxFrame maximum bytes of a frame; longer frames are skipped
 * @param sendTimeout time after which a stalled send fails the connection
 * @param origins allowed browser origins besides the server's own, such as {@code
 *     https://shop.example}; {@code *} allows all
 * @param secured whether only authenticated users may connect
 * @param streams whether to use Open Liberty's upgraded streams instead of its WebSockets
 * @param certificates whether client certificates authenticate users on Open Liberty
 */
public record SocketSettings(
        int maxFrame,
        Duration sendTimeout,
        Set<String> origins,
        boolean secured,
        boolean streams,
        boolean certificates) {

    public SocketSettings {
        origins = Set.copyOf(origins);
    }

    public static SocketSettings defaults() {
        return new SocketSettings(24 << 20, Duration.ofSeconds(10), Set.of(), false, false, false);
    }
}
