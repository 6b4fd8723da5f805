package io.mpreg.web.socket;

import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes frames to Open Liberty's upgraded stream on the sending thread, without blocking.
 *
 * <p>Liberty writes full blocks of {@link #BLOCK} bytes asynchronously, but flushing a partial
 * block can block. This class therefore flushes only when {@link Headroom} guarantees room, and
 * otherwise waits for a pong. If the ping itself is still buffered, it pads the block. Pongs arrive
 * on the container's threads, so an output that has threads of its own does not wait for one: it
 * goes on there, may block, and pads nothing before its end.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. One thread writes at a time, and also
 * writes the others' frames.
 */
final class StreamOutput implements WriteListener {

    /** Size of Liberty's output buffer. */
    static final int BLOCK = 32 << 10;

    private static final int SMALL = 4 << 10;

    /**
     * The least time between two pings of an output with threads of its own. A pong only spares it
     * a change of threads, and costs the container two.
     */
    private static final Duration PING_INTERVAL = Duration.ofMillis(5);

    private static final int MAX_PONG = 2 + FrameHead.MAX_CONTROL;

    // A padding message consists of version, type and length.
    private static final int LENGTH_BYTES = 4;
    private static final int MIN_PADDING = 4 + 2 + LENGTH_BYTES;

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

    /**
     * Payload of the latest unanswered ping. Keeping only one bounds a peer that pings without
     * reading.
     */
    private final AtomicReference<byte @Nullable []> pong = new AtomicReference<>();

    private final AtomicReference<byte @Nullable []> closePayload = new AtomicReference<>();

    /** True if the heartbeat has requested a ping. */
    private final AtomicBoolean pingDue = new AtomicBoolean();

    /** The message to write next. The outbox sends one at a time. */
    private final ConcurrentLinkedQueue<Piece> waiting = new ConcurrentLinkedQueue<>();

    /** Calls of {@link #write} that the writing thread has not handled yet. */
    private final AtomicInteger writeRequests = new AtomicInteger();

    /** True from the request for a thread that may block until it runs, or a pong arrives. */
    private final AtomicBoolean threadRequested = new AtomicBoolean();

    private volatile @Nullable Executor blockingThreads;
    private volatile BooleanSupplier mayPing = () -> true;
    private volatile long taken;
    private volatile long written;
    private volatile @Nullable Throwable broken;
    private volatile @Nullable Runnable onEnd;

    // Used by the writing thread only.
    private @Nullable Piece current;
    private boolean mayBlock;
    private int buffered;
    private boolean unflushed;
    private boolean closeSent;
    private boolean finished;

    /**
     * Creates the output of a connection.
     *
     * @param data the opcode of messages
     * @param failed notified when the stream fails
     */
    StreamOutput(
            ServletOutputStream stream, int data, Headroom headroom, Consumer<Throwable> failed) {
        this.stream = stream;
        this.data = data;
        this.headroom = headroom;
        this.failed = failed;
    }

    /**
     * A frame. A small payload is copied behind its head; a large one is written without a copy.
     */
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
     * Writes a message once the peer has read enough earlier ones. Takes ownership of the array.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one send at a time
    void send(byte[] payload, Channel.Sent sent) {
        taken++;
        waiting.add(new Piece(data, payload, sent));
        write();
    }

    /**
     * Sets the threads that write whenever {@link Headroom} is used up, and the clock of their
     * pings.
     */
    void blockOn(Executor threads, LongSupplier nanos) {
        mayPing = new RateLimit(PING_INTERVAL, nanos)::allows;
        blockingThreads = threads;
    }

    /** Returns the number of messages written. */
    long written() {
        return written;
    }

    /** Returns whether a message is waiting to be written. */
    boolean isBehind() {
        return written < taken;
    }

    /** Answers a ping, unless a newer ping supersedes it. */
    void pong(byte[] carried) {
        pong.set(carried);
        write();
    }

    /** Writes a close frame ahead of waiting messages. */
    void close(byte[] payload) {
        closePayload.set(payload);
        write();
    }

    /** Sends a ping, whose pong will say how much has been read. */
    void ping() {
        pingDue.set(true);
        write();
    }

    /** Sends a ping, and runs an action at its pong or that of a later one. */
    void probe(Runnable read) {
        headroom.probe(read);
        ping();
    }

    /** Handles a pong. */
    void answered(ByteBuffer carried) {
        headroom.answered(carried);
        // The executor may have dropped the request.
        threadRequested.set(false);
        write();
    }

    /**
     * Runs an action once the write in flight has completed or failed. Nothing is written
     * afterwards.
     */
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

    /*
     * Writes the waiting frames, or leaves them to the thread that is writing. Never blocks.
     */
    private void write() {
        write(false);
    }

    private void write(boolean blocking) {
        if (writeRequests.getAndIncrement() != 0) {
            return;
        }
        mayBlock = blocking;
        int seen = 1;
        do {
            try {
                drain();
            } catch (IOException | RuntimeException | Error e) {
                // Otherwise the connection would fall silent unnoticed.
                fail(e);
            }
            seen = writeRequests.addAndGet(-seen);
        } while (seen != 0);
    }

    /* If another thread is writing by then, that one asks again. */
    private void continueBlocking() {
        Executor threads = blockingThreads;
        if (threads != null && threadRequested.compareAndSet(false, true)) {
            threads.execute(
                    () -> {
                        threadRequested.set(false);
                        write(true);
                    });
        }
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

    @SuppressWarnings("NonAtomicVolatileUpdate") // one writing thread at a time
    private void complete(Piece piece) {
        current = null;
        if (piece.sent != NO_CALLBACK) {
            written++;
        }
        piece.sent.sent();
    }

    /*
     * Liberty may become ready just as it answers false, and then skips the callback. The second call detects this.
     */
    @SuppressWarnings("IdentityBinaryExpression") // the result can change between the calls
    private boolean isReady() {
        return stream.isReady() || stream.isReady();
    }

    @SuppressWarnings("ByteBufferBackingArray") // Headroom allocates the exact size
    private @Nullable Piece next() {
        byte[] close = closePayload.getAndSet(null);
        if (close != null) {
            closeSent = true;
            return new Piece(Opcode.CLOSE, close, NO_CALLBACK);
        }
        byte[] ping = pong.getAndSet(null);
        if (ping != null) {
            return new Piece(Opcode.PONG, ping, NO_CALLBACK);
        }
        ByteBuffer mark = pingDue.getAndSet(false) ? headroom.mark() : headroom.pingDue(mayPing);
        if (mark != null) {
            return new Piece(Opcode.PING, mark.array(), NO_CALLBACK);
        }
        if (onEnd != null || waiting.isEmpty()) {
            return null;
        }
        if (!mayBlock && headroom.isUsedUp()) {
            continueBlocking();
            return null;
        }
        return waiting.poll();
    }

    private void put(byte[] bytes) throws IOException {
        headroom.addWritten(bytes.length);
        buffered = (buffered + bytes.length) % BLOCK;
        unflushed = true;
        stream.write(bytes);
    }

    /*
     * Returns false if the flush must wait for the stream to become ready.
     */
    private boolean flush() throws IOException {
        if (!unflushed) {
            return true;
        }
        if (buffered > 0 && !mayBlock && !headroom.canFlush()) {
            boolean goesOn = blockingThreads != null || headroom.expectsPong(buffered);
            if (!closeSent && onEnd == null && goesOn) {
                continueBlocking();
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

    /** Builds a padding frame of the given size, or one block larger if no frame has that size. */
    static byte[] padding(int wanted) {
        boolean none =
                wanted < MIN_PADDING || FrameHead.bytes(wanted - 2) != FrameHead.bytes(wanted - 4);
        int bytes = none ? wanted + BLOCK : wanted;
        int head = FrameHead.bytes(bytes - 2);
        byte[] frame = Arrays.copyOf(FrameHead.of(Opcode.BINARY, bytes - head), bytes);
        int length = bytes - head - 2 - LENGTH_BYTES;
        frame[head] = MessageType.VERSION;
        frame[head + 1] = MessageType.PADDING;
        for (int i = 0; i < LENGTH_BYTES; i++) {
            int more = i < LENGTH_BYTES - 1 ? 0x80 : 0;
            frame[head + 2 + i] = (byte) ((length >>> (7 * i) & 0x7F) | more);
        }
        return frame;
    }

    /**
     * Builds padding for text clients from unsolicited pongs (RFC 6455, section 5.5.3). It has the
     * given size, or one block more if that is too short for a frame.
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
            piece.sent.failed("the connection is closed");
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
