package io.mpreg.web.socket;

import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.CloseFrame;
import jakarta.websocket.CloseReason;
import jakarta.websocket.RemoteEndpoint;
import jakarta.websocket.SendHandler;
import jakarta.websocket.SendResult;
import jakarta.websocket.Session;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel over the container's WebSocket API.
 *
 * <p>Some containers pass every asynchronous frame through two threads, which costs far more than
 * writing a small frame. This shows as sends that return before they complete. From then on the
 * sending thread writes small frames itself, as long as {@link Headroom} guarantees that this does
 * not block. It writes the other frames on threads of its own, if it has any.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, with one send at a time.
 */
public final class ContainerChannel implements Channel {

    private static final Logger LOG = System.getLogger(ContainerChannel.class.getName());

    private static final int MIN_BUFFER_LIMIT = 64 << 20;

    /**
     * Number of small sends that must return while in flight before we conclude that the container
     * hands frames to another thread.
     */
    private static final int PROOFS = 3;

    private final Session socket;
    private final RemoteEndpoint.Async async;
    private final RemoteEndpoint.Basic blocking;
    private final Headroom headroom = new Headroom(new SecureRandom());
    private final ChannelOptions options;
    private final boolean writesInline;
    private final AtomicBoolean closing = new AtomicBoolean();
    private @Nullable TextParts texts;
    private volatile @Nullable FrameReceiver receiver;

    private volatile @Nullable Executor blockingThreads;

    /** True once the container is known to hand frames to other threads. */
    private volatile boolean queues;

    /** Number of such sends so far. Used by the sending thread only. */
    private int queued;

    public ContainerChannel(Session socket, ChannelOptions options) {
        this(socket, options, !isUndertow(socket));
    }

    /**
     * Creates a channel.
     *
     * @param writesInline whether the container's blocking send writes on the calling thread. That
     *     of Undertow waits for an I/O thread, which only adds a thread hop.
     */
    ContainerChannel(Session socket, ChannelOptions options, boolean writesInline) {
        this.writesInline = writesInline;
        this.socket = socket;
        this.options = options;
        this.async = socket.getAsyncRemote();
        this.blocking = socket.getBasicRemote();
        async.setSendTimeout(options.sendTimeout().toMillis());
    }

    /**
     * Connects the channel to its receiver. Closes it and returns false if the acceptor refuses.
     */
    public boolean open(Function<Channel, FrameReceiver> acceptor) {
        // The receiver's heartbeat detects dead peers, not the container.
        socket.setMaxIdleTimeout(0);
        socket.setMaxTextMessageBufferSize(bufferLimit(options));
        socket.setMaxBinaryMessageBufferSize(bufferLimit(options));
        try {
            FrameReceiver made = acceptor.apply(this);
            texts = new TextParts(made, options.maxFrame());
            receiver = made;
        } catch (MpregException e) {
            close(CloseCode.TRY_LATER, String.valueOf(e.getMessage()));
            return false;
        }
        return true;
    }

    /*
     * The container disconnects above this limit; below it, an oversized frame gets an error reply. Undertow counts some bytes twice.
     */
    private static int bufferLimit(ChannelOptions options) {
        return (int)
                Math.min(Integer.MAX_VALUE, Math.max(MIN_BUFFER_LIMIT, 2L * options.maxFrame()));
    }

    /** Returns whether a connection is one of WildFly's web server. */
    public static boolean isUndertow(Session socket) {
        return socket.getClass().getName().startsWith("io.undertow.");
    }

    public FrameReceiver receiver() {
        return Objects.requireNonNull(receiver, "session");
    }

    /** Handles a text message or a part of one. */
    public void text(String part, boolean last) {
        if (options.binary()) {
            close(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        } else {
            Objects.requireNonNull(texts).take(part, last);
        }
    }

    /** Handles a binary message. */
    public void bytes(byte[] message) {
        if (options.binary()) {
            receiver().frame(message);
        } else {
            close(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        }
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        try {
            if (!queues) {
                sendAsync(frame, sent);
                return;
            }
            ByteBuffer mark = headroom.blockingPingDue();
            if (mark != null) {
                blocking.sendPing(mark);
            }
            Executor threads = blockingThreads;
            if (headroom.admitInline(frame.length)) {
                sendBlocking(frame, sent);
            } else if (threads != null) {
                threads.execute(() -> sendBlocking(frame, sent));
            } else {
                sendAsync(frame, sent);
            }
        } catch (IOException | RuntimeException e) {
            lost(sent, e);
        }
    }

    @Override
    public void blockOn(Executor threads, LongSupplier nanos) {
        blockingThreads = threads;
    }

    private void sendBlocking(byte[] frame, Sent sent) {
        try {
            if (options.binary()) {
                // The array is not shared, so the container may modify it.
                blocking.sendBinary(ByteBuffer.wrap(frame));
            } else {
                blocking.sendText(new String(frame, StandardCharsets.UTF_8));
            }
            sent.sent();
        } catch (IOException | RuntimeException e) {
            lost(sent, e);
        }
    }

    private void sendAsync(byte[] frame, Sent sent) {
        AsyncSend handed = new AsyncSend(sent);
        if (options.binary()) {
            async.sendBinary(ByteBuffer.wrap(frame), handed);
        } else {
            async.sendText(new String(frame, StandardCharsets.UTF_8), handed);
        }
        if (writesInline
                && !queues
                && frame.length <= Headroom.MAX_INLINE_FRAME
                && !handed.isComplete()) {
            queues = ++queued >= PROOFS;
        }
    }

    /*
     * A failed or timed-out send ends the connection.
     */
    private void lost(Sent sent, @Nullable Throwable failure) {
        sent.failed(String.valueOf(failure));
        failed(failure == null ? new IOException("a frame could not be sent") : failure);
    }

    @Override
    public void ping() {
        try {
            blocking.sendPing(
                    queues || headroom.isProbing() ? headroom.mark() : ByteBuffer.allocate(0));
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    @Override
    public void probe(Runnable read) {
        headroom.probe(read);
        ping();
    }

    @Override
    public boolean probeBlocks() {
        return true;
    }

    /** Handles a pong. */
    public void pong(ByteBuffer carried) {
        headroom.answered(carried);
        receiver().pong();
    }

    /** Closes the connection and reports the failure to the receiver. */
    public void failed(Throwable failure) {
        close(CloseCode.GOING_AWAY, "the connection failed");
        FrameReceiver ending = receiver;
        if (ending != null) {
            ending.failed(failure);
        }
    }

    @Override
    public void close(int code, String reason) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        try {
            socket.close(
                    new CloseReason(
                            CloseReason.CloseCodes.getCloseCode(code), CloseFrame.fitted(reason)));
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "the connection was closed already", e);
        }
    }

    /** The callback of an asynchronous send. */
    private final class AsyncSend implements SendHandler {

        private final Sent sent;
        private volatile boolean complete;

        AsyncSend(Sent sent) {
            this.sent = sent;
        }

        boolean isComplete() {
            return complete;
        }

        @Override
        public void onResult(SendResult result) {
            complete = true;
            if (result.isOK()) {
                sent.sent();
            } else {
                lost(sent, result.getException());
            }
        }
    }
}
