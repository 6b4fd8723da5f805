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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket and its session.
 *
 * <p>A container that hands each frame to a thread of its own, and that to another one, spends many
 * times what the writing of a small frame takes. Such a container shows in the first frames: their
 * sending has returned and they are not through. From then on small frames are written by whoever
 * sends them, as long as {@link Headroom} knows that this does not wait.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; its session sends one frame at a time.
 */
public final class ContainerChannel implements Channel {

    private static final Logger LOG = System.getLogger(ContainerChannel.class.getName());

    private static final int MIN_BUFFER_LIMIT = 64 << 20;

    /**
     * How many small frames have to be under way when their sending returns, to prove something.
     */
    private static final int PROOFS = 3;

    private final Session socket;
    private final RemoteEndpoint.Async async;
    private final RemoteEndpoint.Basic blocking;
    private final Headroom headroom = new Headroom(new SecureRandom());
    private final ChannelOptions options;
    private final AtomicBoolean closing = new AtomicBoolean();
    private @Nullable TextParts texts;
    private volatile @Nullable FrameReceiver receiver;

    /** Whether the container has proven to hand frames to other threads. */
    private volatile boolean queues;

    /** How often it has; of the one who sends. */
    private int queued;

    public ContainerChannel(Session socket, ChannelOptions options) {
        this.socket = socket;
        this.options = options;
        this.async = socket.getAsyncRemote();
        this.blocking = socket.getBasicRemote();
        async.setSendTimeout(options.sendTimeout().toMillis());
    }

    /** A link with a session; none if the connection was refused. */
    public boolean open(Function<Channel, FrameReceiver> acceptor) {
        // The heartbeat of the session decides, not the container.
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

    /* Beyond, the container ends the connection; up to there the session answers what is too long.
     * Undertow counts some bytes twice. */
    private static int bufferLimit(ChannelOptions options) {
        return (int)
                Math.min(Integer.MAX_VALUE, Math.max(MIN_BUFFER_LIMIT, 2L * options.maxFrame()));
    }

    public FrameReceiver receiver() {
        return Objects.requireNonNull(receiver, "session");
    }

    /** A text came, or a part of one. */
    public void text(String part, boolean last) {
        if (options.binary()) {
            close(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        } else {
            Objects.requireNonNull(texts).take(part, last);
        }
    }

    /** Bytes came. */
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
            if (headroom.admitInline(frame.length)) {
                sendBlocking(frame);
                sent.sent();
            } else {
                sendAsync(frame, sent);
            }
        } catch (IOException | RuntimeException e) {
            lost(sent, e);
        }
    }

    private void sendBlocking(byte[] frame) throws IOException {
        if (options.binary()) {
            // The frame is written for this send alone: a container may change it in place.
            blocking.sendBinary(ByteBuffer.wrap(frame));
        } else {
            blocking.sendText(new String(frame, StandardCharsets.UTF_8));
        }
    }

    private void sendAsync(byte[] frame, Sent sent) {
        AsyncSend handed = new AsyncSend(sent);
        if (options.binary()) {
            async.sendBinary(ByteBuffer.wrap(frame), handed);
        } else {
            async.sendText(new String(frame, StandardCharsets.UTF_8), handed);
        }
        if (!queues && frame.length <= Headroom.MAX_INLINE_FRAME && !handed.isComplete()) {
            queues = ++queued >= PROOFS;
        }
    }

    /* Who does not take a frame in its time does not get another one. */
    private void lost(Sent sent, @Nullable Throwable failure) {
        sent.failed(String.valueOf(failure));
        failed(failure == null ? new IOException("a frame was not taken") : failure);
    }

    @Override
    public void ping() {
        try {
            blocking.sendPing(queues ? headroom.mark() : ByteBuffer.allocate(0));
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    /** A ping was answered. */
    public void pong(ByteBuffer carried) {
        headroom.answered(carried);
        receiver().pong();
    }

    /** The connection is of no more use. */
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

    /** A frame that the container sends. */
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
