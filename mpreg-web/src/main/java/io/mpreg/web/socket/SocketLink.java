package io.mpreg.web.socket;

import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.Channel;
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
final class SocketLink implements Channel {

    private static final Logger LOG = System.getLogger(SocketLink.class.getName());

    private static final int LARGEST = 64 << 20;

    /**
     * How many small frames have to be under way when their sending returns, to prove something.
     */
    private static final int PROOFS = 3;

    private final Session socket;
    private final RemoteEndpoint.Async later;
    private final RemoteEndpoint.Basic now;
    private final Headroom headroom = new Headroom(new SecureRandom());
    private final ChannelOptions options;
    private final AtomicBoolean closing = new AtomicBoolean();
    private @Nullable TextParts texts;
    private volatile @Nullable FrameReceiver session;

    /** Whether the container has proven to hand frames to other threads. */
    private volatile boolean queues;

    /** How often it has; of the one who sends. */
    private int queued;

    SocketLink(Session socket, ChannelOptions options) {
        this.socket = socket;
        this.options = options;
        this.later = socket.getAsyncRemote();
        this.now = socket.getBasicRemote();
        later.setSendTimeout(options.sendTimeout().toMillis());
    }

    /** A link with a session; none if the connection was refused. */
    boolean open(Function<Channel, FrameReceiver> acceptor) {
        // The heartbeat of the session decides, not the container.
        socket.setMaxIdleTimeout(0);
        socket.setMaxTextMessageBufferSize(largest(options));
        socket.setMaxBinaryMessageBufferSize(largest(options));
        try {
            FrameReceiver made = acceptor.apply(this);
            texts = new TextParts(made, options.maxFrame());
            session = made;
        } catch (MpregException e) {
            close(CloseCode.TRY_LATER, String.valueOf(e.getMessage()));
            return false;
        }
        return true;
    }

    /* Beyond, the container ends the connection; up to there the session answers what is too long.
     * Undertow counts some bytes twice. */
    private static int largest(ChannelOptions options) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(LARGEST, 2L * options.maxFrame()));
    }

    FrameReceiver session() {
        return Objects.requireNonNull(session, "session");
    }

    /** A text came, or a part of one. */
    void text(String part, boolean last) {
        if (options.binary()) {
            close(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        } else {
            Objects.requireNonNull(texts).take(part, last);
        }
    }

    /** Bytes came. */
    void bytes(byte[] message) {
        if (options.binary()) {
            session().frame(message);
        } else {
            close(CloseCode.UNSUPPORTED, options.wrongTypeReason());
        }
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        try {
            if (!queues) {
                hand(frame, sent);
                return;
            }
            ByteBuffer mark = headroom.due();
            if (mark != null) {
                now.sendPing(mark);
            }
            if (headroom.takes(frame.length)) {
                write(frame);
                sent.sent();
            } else {
                hand(frame, sent);
            }
        } catch (IOException | RuntimeException e) {
            lost(sent, e);
        }
    }

    private void write(byte[] frame) throws IOException {
        if (options.binary()) {
            // The frame is written for this send alone: a container may change it in place.
            now.sendBinary(ByteBuffer.wrap(frame));
        } else {
            now.sendText(new String(frame, StandardCharsets.UTF_8));
        }
    }

    private void hand(byte[] frame, Sent sent) {
        Handed handed = new Handed(sent);
        if (options.binary()) {
            later.sendBinary(ByteBuffer.wrap(frame), handed);
        } else {
            later.sendText(new String(frame, StandardCharsets.UTF_8), handed);
        }
        if (!queues && frame.length <= Headroom.LARGEST && !handed.isThrough()) {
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
            now.sendPing(queues ? headroom.mark() : ByteBuffer.allocate(0));
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    /** A ping was answered. */
    void pong(ByteBuffer carried) {
        headroom.answered(carried);
        session().pong();
    }

    /** The connection is of no more use. */
    void failed(Throwable failure) {
        close(CloseCode.GOING_AWAY, "the connection failed");
        FrameReceiver ending = session;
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
    private final class Handed implements SendHandler {

        private final Sent sent;
        private volatile boolean through;

        Handed(Sent sent) {
            this.sent = sent;
        }

        boolean isThrough() {
            return through;
        }

        @Override
        public void onResult(SendResult result) {
            through = true;
            if (result.isOK()) {
                sent.sent();
            } else {
                lost(sent, result.getException());
            }
        }
    }
}
