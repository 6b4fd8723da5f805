package io.mpreg.network.tcp;

import io.mpreg.engine.time.Timers;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import org.jspecify.annotations.Nullable;

/**
 * The writing side of a connection. The sender writes head and payload with one system call; the
 * loop writes whatever a full socket has left over.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Writes never block and hold the lock;
 * callbacks run outside it.
 */
final class TcpOutput {

    private static final byte[] NOTHING = {};
    private static final String CLOSED = "the connection is closed";

    private final LoopSocket socket;
    private final TcpContext context;

    /** The frame being written; at first, the answer to the preface. */
    private @Nullable Frame current = new Frame(NOTHING, Preface.admission(), null);

    // The waiting frames, in the order of sending.
    private @Nullable Frame pong;
    private @Nullable Frame ping;
    private @Nullable Frame message;
    private @Nullable Frame last;

    /** True while the next write is left to {@link #resume}. */
    private boolean stalled = true;

    private boolean closed;
    private long written;
    private @Nullable IOException failure;
    private Timers.@Nullable Timer timeout;

    TcpOutput(LoopSocket socket, TcpContext context) {
        this.socket = socket;
        this.context = context;
    }

    void send(byte[] payload, Channel.Sent sent) {
        boolean taken;
        Channel.Sent done = null;
        synchronized (this) {
            taken = !closed;
            if (taken) {
                message = Frame.of(Opcode.BINARY, payload, sent);
                done = drain();
            }
        }
        if (done != null) {
            done.sent();
        } else if (!taken) {
            sent.failed(CLOSED);
        }
    }

    synchronized void ping(byte[] payload) {
        if (!closed) {
            ping = Frame.of(Opcode.PING, payload, null);
            drain();
        }
    }

    /** Answers a ping. Only the latest answer waits for a full socket. */
    synchronized void pong(byte[] payload) {
        if (!closed) {
            pong = Frame.of(Opcode.PONG, payload, null);
            drain();
        }
    }

    /** Sends a close frame after the waiting frames, and then ends the output. */
    synchronized void close(CloseFrame frame) {
        if (!closed) {
            closed = true;
            last = Frame.of(Opcode.CLOSE, frame.encode(), null);
            drain();
        }
    }

    /**
     * Writes the waiting frames once the socket is writable.
     *
     * @throws IOException if an earlier write has failed
     */
    void resume() throws IOException {
        Channel.Sent done;
        synchronized (this) {
            if (failure != null) {
                throw failure;
            }
            socket.ignore(SelectionKey.OP_WRITE);
            stalled = false;
            done = drain();
        }
        if (done != null) {
            done.sent();
        }
    }

    /* Writes until the socket is full, and returns the callback of a completed message. */
    private Channel.@Nullable Sent drain() {
        if (stalled) {
            return null;
        }
        Channel.Sent done = null;
        try {
            for (Frame frame = next(); frame != null; frame = next()) {
                if (!write(frame)) {
                    stall();
                    return done;
                }
                current = null;
                done = frame.sent == null ? done : frame.sent;
            }
            if (closed) {
                socket.shutdownOutput();
            }
        } catch (IOException e) {
            // The loop ends the connection, because a sender may hold locks.
            failure = e;
            stall();
        }
        return done;
    }

    private @Nullable Frame next() {
        if (current != null) {
            return current;
        }
        if (pong != null) {
            current = pong;
            pong = null;
        } else if (ping != null) {
            current = ping;
            ping = null;
        } else if (message != null) {
            current = message;
            message = null;
        } else {
            current = last;
            last = null;
        }
        return current;
    }

    private boolean write(Frame frame) throws IOException {
        ByteBuffer buffer = context.buffers().take();
        try {
            do {
                frame.copyRestTo(buffer.clear());
                int count = socket.stream().write(buffer.flip());
                frame.offset += count;
                written += count;
            } while (!buffer.hasRemaining() && !frame.isWritten());
            return frame.isWritten();
        } finally {
            context.buffers().release(buffer);
        }
    }

    private void stall() {
        stalled = true;
        socket.watch(SelectionKey.OP_WRITE);
        if (timeout == null && socket.isOpen()) {
            long before = written;
            timeout = context.timers().schedule(context.sendTimeout(), () -> checkProgress(before));
        }
    }

    private void checkProgress(long before) {
        synchronized (this) {
            timeout = null;
            if (!stalled) {
                return;
            }
            if (written > before) {
                stall();
                return;
            }
        }
        context.counters().sendTimeouts.increment();
        socket.abort("the peer has read nothing for mpreg.transport.send-timeout");
    }

    /** Drops the waiting frames of a closed socket. */
    void discard() {
        Frame lost;
        synchronized (this) {
            closed = true;
            lost = message == null ? current : message;
            current = null;
            message = null;
            Timers.cancel(timeout);
        }
        if (lost != null && lost.sent != null) {
            lost.sent.failed(CLOSED);
        }
    }

    /** A frame and the number of its bytes that are written. */
    private static final class Frame {
        final byte[] head;
        final byte[] payload;
        final Channel.@Nullable Sent sent;
        int offset;

        Frame(byte[] head, byte[] payload, Channel.@Nullable Sent sent) {
            this.head = head;
            this.payload = payload;
            this.sent = sent;
        }

        static Frame of(int opcode, byte[] payload, Channel.@Nullable Sent sent) {
            return new Frame(FrameHead.of(opcode, payload.length), payload, sent);
        }

        void copyRestTo(ByteBuffer buffer) {
            if (offset < head.length) {
                buffer.put(head, offset, head.length - offset);
            }
            int from = Math.max(0, offset - head.length);
            buffer.put(payload, from, Math.min(payload.length - from, buffer.remaining()));
        }

        boolean isWritten() {
            return offset == head.length + payload.length;
        }
    }
}
