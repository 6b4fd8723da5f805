package io.mpreg.engine.session.spi;

import io.mpreg.engine.transport.LinkSettings;
import io.mpreg.engine.transport.OutboxSettings;
import java.time.Duration;

/**
 * The limits of a session.
 *
 * @param maxPayload maximum bytes of a payload, as enforced by the gate
 * @param maxFrame maximum bytes of a frame
 * @param maxPatterns maximum patterns per subscription, as enforced by pub/sub
 * @param heartbeat {@code mpreg.transport.heartbeat}: the interval of the node's pings
 * @param missedBeats {@code mpreg.transport.missed-beats}: the number of unanswered pings that ends
 *     a connection
 * @param openRequests {@code mpreg.transport.open-requests}: the limit of open requests per
 *     connection
 * @param registrations {@code mpreg.transport.registrations}: the limit per connection of
 *     subscriptions, of consumers and of functions. Further ones fail with {@code MPREG-1429}.
 * @param malformedFrames {@code mpreg.transport.malformed-frames}: the number of consecutive
 *     malformed frames that closes a connection with 1008
 * @param windowBytes {@code mpreg.transport.window}: one subscription's share of the send buffer.
 *     Further messages wait at the subscription, under its slow-consumer policy.
 * @param outbox capacity of the outbox
 * @param links settings for health tracking
 */
public record SessionSettings(
        int maxPayload,
        int maxFrame,
        int maxPatterns,
        Duration heartbeat,
        int missedBeats,
        int openRequests,
        int registrations,
        int malformedFrames,
        int windowBytes,
        OutboxSettings outbox,
        LinkSettings links) {

    /** Allowance for the fields around a payload, mainly headers. */
    private static final int ENVELOPE_BYTES = 1 << 20;

    private static final int REGISTRATIONS = 50_000;

    public SessionSettings {
        if (maxPayload < 1 || maxFrame < maxPayload || maxPatterns < 1) {
            throw new IllegalArgumentException(
                    "maxPayload and maxPatterns must be positive, and maxFrame >= maxPayload");
        }
        if (missedBeats < 1
                || openRequests < 1
                || registrations < 1
                || malformedFrames < 1
                || windowBytes < 1) {
            throw new IllegalArgumentException("the limits of a session must be at least 1");
        }
    }

    /**
     * Returns the size limit of replies: the frame limit, or more if the largest payload needs it.
     * Non-JSON payloads grow by a third.
     */
    public int maxReply() {
        return (int) Math.max(maxFrame, maxPayload / 3 * 4L + ENVELOPE_BYTES);
    }

    public static SessionSettings defaults() {
        return new SessionSettings(
                16 << 20,
                24 << 20,
                100,
                Duration.ofSeconds(20),
                3,
                16_384,
                REGISTRATIONS,
                16,
                256 << 10,
                OutboxSettings.defaults(),
                LinkSettings.defaults());
    }
}
