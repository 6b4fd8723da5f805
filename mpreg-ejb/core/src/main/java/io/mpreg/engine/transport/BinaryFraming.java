package io.mpreg.engine.transport;

import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PackCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a frame as a sequence of binary messages. */
final class BinaryFraming implements Framing {

    private static final int MAX_RETAINED_BYTES = 128 << 10;

    private @Nullable BinaryWriter buffer;
    private volatile PeerCapabilities configure = PeerCapabilities.NONE;

    @Override
    public void configure(PeerCapabilities other) {
        configure = other;
    }

    /** Compresses the last message, which starts at {@code begin}, if it is long enough. */
    static void pack(BinaryWriter out, int begin, int packFrom) {
        if (out.size() - begin < packFrom || out.array()[begin] == MessageType.PART) {
            return;
        }
        byte[] packed = PackCodec.pack(out.array(), begin, out.size());
        if (packed != null) {
            out.truncate(begin);
            out.rest(packed);
        }
    }

    @Override
    public byte[] frame(List<Outgoing> messages) {
        PeerCapabilities capabilities = configure;
        byte[] ready =
                messages.size() == 1 && !capabilities.packs() ? messages.getFirst().frame() : null;
        if (ready != null) {
            return ready;
        }
        BinaryWriter out = buffer == null ? new BinaryWriter() : buffer;
        out.clear();
        // A compressed message is decoded alone, so it cannot refer to its predecessor.
        out.refers(capabilities.refers() && !capabilities.packs());
        for (int i = 0; i < messages.size(); i++) {
            int begin = out.size();
            messages.get(i).write(out);
            pack(out, begin, capabilities.packFrom());
        }
        byte[] frame = out.toBytes();
        buffer = out.size() <= MAX_RETAINED_BYTES ? out : null;
        // Drop the writer's references to the messages.
        out.clear();
        return frame;
    }

    @Override
    public void trim() {
        buffer = null;
    }
}
