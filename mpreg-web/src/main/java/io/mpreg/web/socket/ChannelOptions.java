package io.mpreg.web.socket;

import io.mpreg.wire.ws.FrameDecoder;
import io.mpreg.wire.ws.FrameHeadDecoder;
import io.mpreg.wire.ws.Opcode;
import java.time.Duration;

/**
 * The protocol and the limits of one WebSocket.
 *
 * @param subprotocol the negotiated subprotocol, for error texts
 * @param binary whether messages are binary rather than text
 * @param maxFrame maximum bytes of an incoming message; longer messages are skipped
 * @param sendTimeout time after which a stalled send fails the connection
 */
public record ChannelOptions(
        String subprotocol, boolean binary, int maxFrame, Duration sendTimeout) {

    int opcode() {
        return binary ? Opcode.BINARY : Opcode.TEXT;
    }

    /** Returns the close reason for a peer that sends the other type of message. */
    String wrongTypeReason() {
        return FrameDecoder.wrongTypeReason(subprotocol, opcode());
    }

    FrameDecoder decoder(FrameDecoder.Sink sink) {
        return new FrameDecoder(sink, FrameHeadDecoder.ofClient(), subprotocol, opcode(), maxFrame);
    }
}
