package io.mpreg.engine.transport;

import io.mpreg.wire.json.JsonWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes one message as a JSON object, and several as an array. */
final class JsonFraming implements Framing {

    /** A buffer for shorter frames is cheaper to allocate than to keep for every connection. */
    private static final int MIN_RETAINED_BYTES = 512;

    private static final int MAX_RETAINED_BYTES = 128 << 10;

    private @Nullable JsonWriter buffer;

    @Override
    public byte[] frame(List<Outgoing> messages) {
        JsonWriter out = buffer == null ? new JsonWriter() : buffer;
        out.truncate(0);
        for (int i = 0; i < messages.size(); i++) {
            out.raw(i == 0 ? '[' : ',');
            messages.get(i).write(out);
        }
        out.raw(']');
        boolean grown = buffer != null || out.size() > MIN_RETAINED_BYTES;
        buffer = grown && out.size() <= MAX_RETAINED_BYTES ? out : null;
        return messages.size() == 1 ? out.toBytes(1, out.size() - 1) : out.toBytes();
    }

    @Override
    public void trim() {
        buffer = null;
    }
}
