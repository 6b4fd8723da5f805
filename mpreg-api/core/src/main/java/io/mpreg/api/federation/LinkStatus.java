package io.mpreg.api.federation;

import java.util.Map;

/**
 * The state of the link to a neighbouring cluster, with counts since the gateway's start.
 *
 * @param cluster the neighbour
 * @param state whether the link carries traffic
 * @param node the neighbour's gateway; empty while the link is down
 * @param breaker the state of the breaker for dialling: {@code CLOSED}, {@code OPEN} or {@code
 *     HALF_OPEN}
 * @param lastError the reason of the last loss or refusal; empty if there was none
 * @param connects the completed handshakes
 * @param forwarded the messages sent
 * @param received the messages received
 * @param framesSent the frames sent, heartbeats included; one may hold many messages
 * @param bytesSent the bytes of those frames
 * @param bytesReceived the bytes of the received frames
 * @param dropped the dropped and refused messages, by reason
 * @param p50Ms the median of the recent round trips
 * @param p99Ms their 99th percentile
 * @param held the messages that have come in on the link and wait for a full or ownerless queue of
 *     this cluster, by queue
 * @since 0.2
 */
public record LinkStatus(
        String cluster,
        State state,
        String node,
        String breaker,
        String lastError,
        long connects,
        long forwarded,
        long received,
        long framesSent,
        long bytesSent,
        long bytesReceived,
        Map<String, Long> dropped,
        double p50Ms,
        double p99Ms,
        Map<String, Long> held) {

    /** The states of a link. */
    public enum State {
        /** Connected. */
        UP,
        /** Connected, but avoided because it has flapped. */
        DAMPED,
        /** Not connected. */
        DOWN
    }

    public LinkStatus {
        dropped = Map.copyOf(dropped);
        held = Map.copyOf(held);
    }

    /** Creates the state of a link without held messages. */
    public LinkStatus(
            String cluster,
            State state,
            String node,
            String breaker,
            String lastError,
            long connects,
            long forwarded,
            long received,
            long framesSent,
            long bytesSent,
            long bytesReceived,
            Map<String, Long> dropped,
            double p50Ms,
            double p99Ms) {
        this(
                cluster,
                state,
                node,
                breaker,
                lastError,
                connects,
                forwarded,
                received,
                framesSent,
                bytesSent,
                bytesReceived,
                dropped,
                p50Ms,
                p99Ms,
                Map.of());
    }

    /** Returns a copy with other held messages. */
    public LinkStatus withHeld(Map<String, Long> byQueue) {
        return new LinkStatus(
                cluster,
                state,
                node,
                breaker,
                lastError,
                connects,
                forwarded,
                received,
                framesSent,
                bytesSent,
                bytesReceived,
                dropped,
                p50Ms,
                p99Ms,
                byQueue);
    }
}
