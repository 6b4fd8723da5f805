package io.mpreg.engine.queue.replica;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/** An attachment that has got its offset in a stream. */
record StreamAttachment(int queue, long ref, long offset) {
    void write(BinaryWriter out) {
        out.number(queue).number(ref).number(offset);
    }

    static StreamAttachment read(BinaryReader in) {
        return new StreamAttachment((int) in.number(), in.number(), in.number());
    }
}
