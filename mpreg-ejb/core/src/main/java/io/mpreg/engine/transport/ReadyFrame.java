package io.mpreg.engine.transport;

import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.JsonWriter;

/** A message that exists only as a binary frame, which is sent without a copy if it is alone. */
public class ReadyFrame implements Outgoing {

    private final byte[] frame;

    /** Takes a frame with one message. */
    public ReadyFrame(byte[] frame) {
        this.frame = frame;
    }

    @Override
    public final int size() {
        return frame.length;
    }

    @Override
    public final void write(JsonWriter out) {
        throw new IllegalStateException("the message has only a binary form");
    }

    @Override
    public final void write(BinaryWriter out) {
        out.bytes(frame(), 1, frame.length);
    }

    @Override
    public byte[] frame() {
        return frame;
    }
}
