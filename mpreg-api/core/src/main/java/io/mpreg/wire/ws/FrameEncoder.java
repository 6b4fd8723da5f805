package io.mpreg.wire.ws;

import java.nio.ByteBuffer;

/** An encoder that turns a payload into a frame in place. */
public interface FrameEncoder {

    /** The encoder of frames without masks. */
    FrameEncoder UNMASKED =
            (opcode, array, payload) -> {
                int at = FrameHead.put(array, FrameHead.MAX_BYTES, opcode, payload);
                return ByteBuffer.wrap(array, at, FrameHead.MAX_BYTES + payload - at);
            };

    /**
     * Makes a frame of a whole message.
     *
     * @param array holds the payload behind {@link FrameHead#MAX_BYTES} unused bytes; both may
     *     change
     * @param payload the number of bytes
     */
    ByteBuffer encode(int opcode, byte[] array, int payload);
}
