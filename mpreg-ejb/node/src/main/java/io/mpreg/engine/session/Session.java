package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.CloseCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node's end of one client connection or bridge. It passes incoming frames to the decoder of
 * its dialect; replies and pushes leave through its {@link SessionCore}.
 *
 * <p><b>Threads.</b> Frames arrive one at a time; other calls may come from any thread. No method
 * blocks.
 */
public final class Session implements FrameReceiver {

    private static final Logger LOG = System.getLogger(Session.class.getName());

    private final SessionHost host;
    private final SessionCore core;
    private final SessionHandlers handlers;
    private final JsonRequests json;
    private final BinaryRequests binary;
    private final InputMemory incompleteFrame;
    private volatile Timers.@Nullable Timer expiry;

    Session(
            SessionHost host,
            Caller caller,
            SessionClient client,
            Channel channel,
            Dialect dialect) {
        this.host = host;
        this.core =
                new SessionCore(
                        host,
                        caller,
                        client,
                        channel,
                        dialect,
                        this::releaseMemory,
                        this::unregister);
        this.handlers = new SessionHandlers(core);
        this.json = new JsonRequests(core, handlers);
        this.binary = new BinaryRequests(core, handlers, json);
        this.incompleteFrame = new InputMemory(host.connectionMemory());
    }

    /** Ends the session when its token expires. */
    public void expireAt(Instant end) {
        Duration left = Duration.between(host.platform().clock().instant(), end);
        // Closing a channel may block, which the timer's thread must not.
        expiry =
                host.platform()
                        .timers()
                        .schedule(
                                left.isNegative() ? Duration.ZERO : left,
                                () -> host.platform().workers().execute(this::expired));
        if (core.isClosed()) {
            Timers.cancel(expiry);
        }
    }

    private void expired() {
        core.close(
                CloseCode.POLICY,
                ErrorCode.NOT_AUTHENTICATED.id()
                        + ": the token has expired; connect with a new one");
    }

    SessionCore core() {
        return core;
    }

    @Override
    public void frame(byte[] frame) {
        if (core.isClosed()) {
            return;
        }
        core.peerIsAlive();
        host.counts().received(frame.length);
        core.client().traffic().received(frame.length);
        if (frame.length > host.settings().maxFrame()) {
            skipped(frame, frame.length);
            return;
        }
        try {
            together(() -> decode(frame));
        } catch (RuntimeException | Error e) {
            core.abort(e);
        }
    }

    private void decode(byte[] frame) {
        if (!core.isBinary()) {
            json.decode(frame);
            return;
        }
        try {
            binary.decode(frame);
        } catch (BinaryException e) {
            core.malformed(MpregRequestException.field("frame", String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void together(Runnable frames) {
        host.cork().during(frames);
    }

    @Override
    public boolean reserve(long bytes) {
        return incompleteFrame.reserve(bytes);
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        core.peerIsAlive();
        MpregException why = refusal(bytes);
        together(
                () -> {
                    if (core.isBinary()) {
                        binary.skipped(prefix, why);
                    } else {
                        json.skipped(prefix, why);
                    }
                });
    }

    /** Builds the error for a skipped frame of the given length. */
    private MpregException refusal(long bytes) {
        int limit = host.settings().maxFrame();
        return bytes > limit
                ? MpregException.of(
                        ErrorCode.PAYLOAD_TOO_LARGE,
                        "the frame has "
                                + bytes
                                + " bytes, the node takes at most "
                                + limit
                                + " (mpreg.transport.max-frame)",
                        Map.of("limit", limit, "bytes", bytes))
                : host.memory().refusal("the frame");
    }

    @Override
    public void pong() {
        core.peerIsAlive();
    }

    @Override
    public void failed(Throwable failure) {
        LOG.log(Level.DEBUG, "a client connection failed", LogText.of(failure));
        core.closed(String.valueOf(failure), false, false);
    }

    @Override
    public void closed(String reason) {
        core.closed(reason, false, false);
    }

    @Override
    public void closed(String reason, int code) {
        boolean last =
                code == CloseCode.NORMAL
                        || code == CloseCode.GOING_AWAY
                        || code == CloseCode.NO_STATUS;
        core.closed(reason, last || code == CloseCode.RECONNECTING, last);
    }

    private void releaseMemory() {
        Timers.cancel(expiry);
        incompleteFrame.close();
        binary.close();
    }

    private void unregister() {
        handlers.close();
    }
}
