package io.mpreg.network;

import java.time.Duration;
import java.util.Set;

/**
 * Settings of the WebSocket endpoint.
 *
 * @param maxFrame {@code mpreg.transport.max-frame}: the largest frame and reply. A larger frame
 *     fails with {@code MPREG-1413}, and the connection stays open. It must be at least {@code
 *     max-payload}, because not all clients send long messages in parts.
 * @param sendTimeout {@code mpreg.transport.send-timeout}: the time after which a stalled send ends
 *     its connection
 * @param origins {@code mpreg.transport.origins}: the browser origins that may connect besides the
 *     server's own, such as {@code https://shop.example}, or {@code *} for all
 * @param secured {@code mpreg.transport.secured}: whether only authenticated users may connect. See
 *     {@code docs/how-to/secure.md}.
 * @param streams {@code mpreg.transport.streams}: whether MPREG itself reads and writes WebSocket
 *     frames without TLS on Open Liberty. This is faster, but needs a server timeout. See {@code
 *     docs/how-to/install.md#open-liberty}.
 * @param certificates {@code mpreg.transport.certificates}: whether client certificates
 *     authenticate users. On Open Liberty, {@code certificates.xml} sets it. On WildFly the
 *     security domain decides, and {@code secured.cli} sets this key for the TCP port only.
 * @param clusterStreams {@code mpreg.transport.cluster-streams}: whether MPREG itself writes the
 *     WebSocket frames for the other nodes of its cluster on Open Liberty, even without {@code
 *     mpreg.transport.streams}. A stopping Liberty cuts its own WebSockets before the hand-over, so
 *     without both keys, drain the node first.
 */
public record SocketSettings(
        int maxFrame,
        Duration sendTimeout,
        Set<String> origins,
        boolean secured,
        boolean streams,
        boolean certificates,
        boolean clusterStreams) {

    public SocketSettings {
        origins = Set.copyOf(origins);
    }

    public static SocketSettings defaults() {
        return new SocketSettings(
                24 << 20, Duration.ofSeconds(10), Set.of(), false, false, false, true);
    }
}
