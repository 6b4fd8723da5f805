package io.mpreg.client.link;

import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameEncoder;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing frames of a socket link: the full frames, and one that is being filled.
 *
 * <p><b>Threads.</b> Guarded by the link's lock, except for the frame in flight, which belongs to
 * the writing thread.
 */
final class FrameQueue {

    private static final int BATCH_BYTES = 64 * 1024;
    private static final int EMPTY = 1;
    private static final int SPARE = 4;

    private final boolean binary;
    private final FrameEncoder encoder;
    private final ArrayDeque<Frame> full = new ArrayDeque<>();
    private final ArrayDeque<BinaryWriter> spare = new ArrayDeque<>(SPARE);
    private BinaryWriter filling = fresh();
    private long bytes;

    // Confined to the writing thread.
    private @Nullable Frame sealing;
    private @Nullable ByteBuffer inFlight;
    private long written;

    /**
     * Creates an empty queue.
     *
     * @param binary true for the binary form, false for one text frame per message
     */
    FrameQueue(boolean binary, FrameEncoder encoder) {
        this.encoder = encoder;
        this.binary = binary;
    }

    private record Frame(int opcode, BinaryWriter body) {}

    /** Returns the number of queued bytes. */
    long bytes() {
        return bytes + filling.size();
    }

    boolean isWaiting() {
        return !full.isEmpty() || !filling.isEmpty();
    }

    /** Adds a message that is already encoded. */
    void add(byte[] message) {
        if (binary) {
            int before = filling.size();
            filling.rest(message);
            added(before);
        } else {
            addFrame(Opcode.TEXT, message);
        }
    }

    /** Adds a request as JSON. */
    void addJson(Request request, byte[] object, long id) {
        if (binary) {
            int before = filling.size();
            filling.json(object);
            added(request, before, id);
        } else {
            addFrame(Opcode.TEXT, object);
        }
    }

    /** Adds a request in its binary form. */
    void add(Request request, long id) {
        int before = filling.size();
        write(request, id, before);
        if (request.needsPackOrSplit(filling.size() - before)) {
            filling.truncate(before);
            addPackedOrSplit(request, request.toBinary(id), id);
        } else if (filling.size() > BATCH_BYTES) {
            if (before > EMPTY) {
                // Encode it again: it may refer to a message in the previous frame.
                filling.truncate(before);
                close();
                write(request, id, filling.size());
            }
            closeIfFull();
        }
    }

    private void write(Request request, long id, int before) {
        try {
            request.write(filling, id);
        } catch (RuntimeException e) {
            filling.truncate(before);
            throw e;
        }
    }

    private void added(Request request, int before, long id) {
        if (request.needsPackOrSplit(filling.size() - before)) {
            byte[] message = filling.tail(before);
            filling.truncate(before);
            addPackedOrSplit(request, message, id);
        } else {
            added(before);
        }
    }

    /*
     * A long message is sent in parts, one frame for each.
     */
    private void addPackedOrSplit(Request request, byte[] message, long id) {
        List<byte[]> dressed = request.packAndSplit(message, id);
        if (dressed.size() == 1 && dressed.get(0).length <= BATCH_BYTES) {
            int before = filling.size();
            filling.rest(dressed.get(0));
            added(before);
            return;
        }
        if (!filling.isEmpty()) {
            close();
        }
        filling = fresh();
        for (byte[] part : dressed) {
            filling.rest(part);
            close();
        }
    }

    /*
     * A frame exceeds the batch size only if it holds a single message.
     */
    private void added(int before) {
        if (filling.size() <= BATCH_BYTES) {
            return;
        }
        if (before > EMPTY) {
            byte[] last = filling.tail(before);
            filling.truncate(before);
            close();
            filling.rest(last);
        }
        closeIfFull();
    }

    private void closeIfFull() {
        if (filling.size() > BATCH_BYTES / 2) {
            close();
        }
    }

    private void close() {
        bytes += filling.size();
        full.add(new Frame(Opcode.BINARY, filling));
        filling = fresh();
    }

    private BinaryWriter fresh() {
        BinaryWriter kept = spare.poll();
        if (kept == null) {
            return new BinaryWriter(FrameHead.MAX_BYTES);
        }
        kept.clear();
        return kept;
    }

    private BinaryWriter body(byte[] payload) {
        BinaryWriter body = new BinaryWriter(FrameHead.MAX_BYTES);
        body.truncate(0);
        body.rest(payload);
        return body;
    }

    private void addFrame(int opcode, byte[] payload) {
        bytes += payload.length;
        full.add(new Frame(opcode, body(payload)));
    }

    void addClose(int code) {
        if (!filling.isEmpty()) {
            close();
        }
        addFrame(Opcode.CLOSE, new CloseFrame(code, "").encode());
    }

    /** Queues a pong ahead of all other frames. */
    void addPong(byte[] payload) {
        bytes += payload.length;
        full.addFirst(new Frame(Opcode.PONG, body(payload)));
    }

    /** Takes the next frame to be written; false if there is none. */
    boolean next() {
        if (full.isEmpty()) {
            if (filling.isEmpty()) {
                return false;
            }
            close();
        }
        sealing = full.remove();
        bytes -= sealing.body.size();
        return true;
    }

    /** Encodes the frame taken by {@link #next}. Called outside the lock. */
    void seal() {
        Frame frame = sealing;
        if (frame != null) {
            inFlight = encoder.encode(frame.opcode, frame.body.array(), frame.body.size());
        }
    }

    boolean isInFlight() {
        return inFlight != null;
    }

    /** Returns the total bytes written to the channel. */
    long written() {
        return written;
    }

    /** Writes as much of the frame in flight as the channel accepts. */
    void writeTo(WritableByteChannel channel) throws IOException {
        ByteBuffer rest = inFlight;
        if (rest != null) {
            written += channel.write(rest);
            if (!rest.hasRemaining()) {
                inFlight = null;
            }
        }
    }

    /** Keeps the buffer of the written frame for reuse. */
    void recycle() {
        Frame frame = sealing;
        if (frame != null
                && inFlight == null
                && frame.opcode == Opcode.BINARY
                && frame.body.array().length <= 2 * BATCH_BYTES
                && spare.size() < SPARE) {
            spare.add(frame.body);
        }
        sealing = null;
    }
}
