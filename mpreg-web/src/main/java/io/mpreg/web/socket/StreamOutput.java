package io.mpreg.web.socket;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the frames of one connection to the stream of a connection that Open Liberty has upgraded,
 * on the thread that sends them, without ever waiting for the other end.
 *
 * <p>What the socket does not take at once Liberty writes when there is room, but only in blocks of
 * {@link #BLOCK} bytes; the rest of them it writes when it is told to flush, and that would wait.
 * So it is flushed when {@link Headroom} knows that there is room, which a pong tells; if there is
 * none to be expected, the ping for it leaves in a whole block, made so by a frame that says
 * nothing.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; one of them writes at a time, the
 * others leave their frames to it.
 */
final class StreamOutput implements WriteListener {

    /** How many bytes Liberty gathers. */
    static final int BLOCK = 32 << 10;

    private static final int SMALL = 4 << 10;

    private static final int MAX_PONG = 2 + FrameHead.MAX_CONTROL;

    // Of a message that says nothing: version, type, length.
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_PADDING = 4 + 2 + LENGTH_BYTES;

    /** For frames whose sender need not know. */
    private static final Channel.Sent NO_CALLBACK =
            new Channel.Sent() {
                @Override
                public void sent() {}

                @Override
                public void failed(String reason) {}
            };

    private final ServletOutputStream stream;
    private final int data;
    private final Headroom headroom;
    private final Consumer<Throwable> failed;

    /** What the last ping carried that was not answered: who pings without reading gets no more. */
    private final AtomicReference<byte @Nullable []> pong = new AtomicReference<>();

    /** What a closing frame is to carry. */
    private final AtomicReference<byte @Nullable []> closePayload = new AtomicReference<>();

    /** Whether the heartbeat wants a ping. */
    private final AtomicBoolean pingDue = new AtomicBoolean();

    /** The message under way: its session sends one at a time. */
    private final ConcurrentLinkedQueue<Piece> waiting = new ConcurrentLinkedQueue<>();

    /** How often somebody has asked for writing since the one who writes has last looked. */
    private final AtomicInteger writeRequests = new AtomicInteger();

    private volatile long taken;
    private volatile long written;
    private volatile @Nullable Throwable broken;
    private volatile @Nullable Runnable onEnd;

    // Of the one who writes.
    private @Nullable Piece current;
    private int buffered;
    private boolean unflushed;
    private boolean closeSent;
    private boolean finished;

    /**
     * @param data the opcode that messages have
     * @param headroom knows what has been read
     * @param failed learns that the stream takes nothing any more
     */
    StreamOutput(
            ServletOutputStream stream, int data, Headroom headroom, Consumer<Throwable> failed) {
        this.stream = stream;
        this.data = data;
        this.headroom = headroom;
        this.failed = failed;
    }

    /** A frame, written in one go if it is small. */
    private static final class Piece {

        private final byte[] first;
        private final byte @Nullable [] second;
        private final Channel.Sent sent;

        Piece(int opcode, byte[] payload, Channel.Sent sent) {
            byte[] head = FrameHead.of(opcode, payload.length);
            boolean small = payload.length <= SMALL;
            this.first = small ? Arrays.copyOf(head, head.length + payload.length) : head;
            this.second = small ? null : payload;
            this.sent = sent;
            if (small) {
                System.arraycopy(payload, 0, first, head.length, payload.length);
            }
        }
    }

    /**
     * Writes a message when the other end has read enough of those before; one at a time.
     *
     * @param payload belongs to the stream from now on
     */
    void send(byte[] payload, Channel.Sent sent) {
        taken++;
        waiting.add(new Piece(data, payload, sent));
        write();
    }

    /** How many messages are written. */
    long written() {
        return written;
    }

    /** Whether a message is not written yet. */
    boolean isBehind() {
        return written < taken;
    }

    /** Answers a ping, unless another one comes before that. */
    void pong(byte[] carried) {
        pong.set(carried);
        write();
    }

    /** Writes a closing frame, before messages that wait. */
    void close(byte[] payload) {
        closePayload.set(payload);
        write();
    }

    /** Sends a ping, whose pong will say how much has been read. */
    void ping() {
        pingDue.set(true);
        write();
    }

    /** A ping was answered. */
    void answered(ByteBuffer carried) {
        headroom.answered(carried);
        write();
    }

    /** Does something when what is under way is written, or cannot be; nothing is written then. */
    void end(Runnable action) {
        onEnd = action;
        write();
    }

    @Override
    public void onWritePossible() {
        write();
    }

    @Override
    public void onError(Throwable failure) {
        broken = failure;
        write();
    }

    /* Writes what waits, unless another thread is at it, which does it then. Never waits. */
    private void write() {
        if (writeRequests.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            try {
                drain();
            } catch (IOException | RuntimeException | Error e) {
                // Otherwise nobody would write any more, and nobody would know.
                fail(e);
            }
            seen = writeRequests.addAndGet(-seen);
        } while (seen != 0);
    }

    private void drain() throws IOException {
        Throwable why = broken;
        if (why != null) {
            fail(why);
            return;
        }
        while (!finished && isReady()) {
            Piece piece = current;
            byte[] second = piece == null ? null : piece.second;
            if (piece != null && second != null) {
                put(second);
                complete(piece);
                continue;
            }
            piece = next();
            current = piece;
            if (piece == null) {
                if (flush()) {
                    finish();
                }
                return;
            }
            put(piece.first);
            if (piece.second == null) {
                complete(piece);
            }
        }
        if (finished) {
            failPending();
        }
    }

    private void complete(Piece piece) {
        current = null;
        if (piece.sent != NO_CALLBACK) {
            written++;
        }
        piece.sent.sent();
    }

    /* Whoever is told that it is not ready is called when it is. Liberty may be about to become
     * ready while it says that it is not, and call nobody: the second look sees that. */
    private boolean isReady() {
        return stream.isReady() || stream.isReady();
    }

    private @Nullable Piece next() {
        byte[] goodbye = closePayload.getAndSet(null);
        if (goodbye != null) {
            closeSent = true;
            return new Piece(Opcode.CLOSE, goodbye, NO_CALLBACK);
        }
        byte[] ping = pong.getAndSet(null);
        if (ping != null) {
            return new Piece(Opcode.PONG, ping, NO_CALLBACK);
        }
        ByteBuffer mark = pingDue.getAndSet(false) ? headroom.mark() : headroom.pingDue();
        if (mark != null) {
            return new Piece(Opcode.PING, mark.array(), NO_CALLBACK);
        }
        return headroom.isUsedUp() || onEnd != null ? null : waiting.poll();
    }

    private void put(byte[] bytes) throws IOException {
        headroom.addWritten(bytes.length);
        buffered = (buffered + bytes.length) % BLOCK;
        unflushed = true;
        stream.write(bytes);
    }

    /* Whether all has left, or may stay. */
    private boolean flush() throws IOException {
        if (!unflushed) {
            return true;
        }
        if (buffered > 0 && !headroom.canFlush()) {
            if (!closeSent && onEnd == null && headroom.expectsPong(buffered)) {
                return true;
            }
            put(data == Opcode.TEXT ? pongs(BLOCK - buffered) : padding(BLOCK - buffered));
            if (!isReady()) {
                return false;
            }
        }
        buffered = 0;
        unflushed = false;
        stream.flush();
        return true;
    }

    /** A frame that says nothing: of so many bytes, or a block more if there is none so short. */
    static byte[] padding(int wanted) {
        boolean none =
                wanted < MIN_PADDING || FrameHead.bytes(wanted - 2) != FrameHead.bytes(wanted - 4);
        int bytes = none ? wanted + BLOCK : wanted;
        int head = FrameHead.bytes(bytes - 2);
        byte[] frame = Arrays.copyOf(FrameHead.of(Opcode.BINARY, bytes - head), bytes);
        int length = bytes - head - 2 - LENGTH_BYTES;
        frame[head] = MessageType.VERSION;
        frame[head + 1] = MessageType.FILLING;
        for (int i = 0; i < LENGTH_BYTES; i++) {
            int more = i < LENGTH_BYTES - 1 ? 0x80 : 0;
            frame[head + 2 + i] = (byte) (length >>> 7 * i & 0x7F | more);
        }
        return frame;
    }

    /**
     * Frames that say nothing to a client that reads texts: pongs that answer no ping, which RFC
     * 6455 allows (section 5.5.3). Of so many bytes, or a block more if there are none so short.
     */
    static byte[] pongs(int wanted) {
        byte[] frames = new byte[wanted < 2 ? wanted + BLOCK : wanted];
        for (int at = 0; at < frames.length; ) {
            int left = frames.length - at;
            int bytes = left == MAX_PONG + 1 ? MAX_PONG - 1 : Math.min(left, MAX_PONG);
            FrameHead.put(frames, at + 2, Opcode.PONG, bytes - 2);
            at += bytes;
        }
        return frames;
    }

    private void fail(Throwable failure) {
        boolean first = !finished;
        finished = true;
        broken = null;
        try {
            failPending();
        } finally {
            if (first) {
                failed.accept(failure);
            }
        }
    }

    private void failPending() {
        Piece piece = current == null ? waiting.poll() : current;
        current = null;
        while (piece != null) {
            piece.sent.failed("the connection takes nothing any more");
            piece = waiting.poll();
        }
        finish();
    }

    private void finish() {
        Runnable action = onEnd;
        if (action != null) {
            finished = true;
            onEnd = null;
            action.run();
        }
    }
}
