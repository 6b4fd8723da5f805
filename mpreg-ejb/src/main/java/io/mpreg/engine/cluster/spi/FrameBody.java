package io.mpreg.engine.cluster.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.function.Consumer;

/** The body of a frame between members: one message of the binary protocol. */
public final class FrameBody {
    private FrameBody() {}

    public static byte[] write(Consumer<BinaryWriter> fields) {
        BinaryWriter out = new BinaryWriter().begin(0);
        fields.accept(out);
        return out.end().toBytes();
    }

    public static BinaryReader read(byte[] bytes) {
        return read(bytes, 0, bytes.length);
    }

    public static BinaryReader read(byte[] bytes, int offset, int length) {
        BinaryReader in = new BinaryReader(bytes, offset, offset + length, null);
        in.next();
        return in;
    }
}
