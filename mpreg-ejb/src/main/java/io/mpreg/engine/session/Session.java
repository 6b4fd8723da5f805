package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.transport.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.bin.BinaryException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;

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
    private final Desks handlers;
    private final ObjectMessages json;
    private final CompactMessages binary;
    private final Holding incompleteFrame;

    Session(
            SessionHost host,
            Operations operations,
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
        this.handlers = new Desks(core);
        this.json = new ObjectMessages(core, handlers, operations);
        this.binary = new CompactMessages(core, handlers, json);
        this.incompleteFrame = new Holding(host.waiting());
    }

    /** Returns the id under which the monitor shows this session. */
    public String id() {
        return core.id();
    }

    SessionCore core() {
        return core;
    }

    @Override
    public void frame(byte[] frame) {
        if (core.isOver()) {
            return;
        }
        core.pong();
        host.counts().received(frame.length);
        if (frame.length > host.settings().maxFrame()) {
            skipped(frame, frame.length);
            return;
        }
        try {
            together(() -> decode(frame));
        } catch (RuntimeException | Error e) {
            core.broken(e);
        }
    }

    private void decode(byte[] frame) {
        if (!core.isBinary()) {
            json.take(frame);
            return;
        }
        try {
            binary.frame(frame);
        } catch (BinaryException e) {
            core.malformed(MpregRequestException.field("frame", String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void together(Runnable frames) {
        host.cork().during(frames);
    }

    @Override
    public boolean holds(long bytes) {
        return incompleteFrame.holds(bytes);
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        core.pong();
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

    /** The reason why a frame of that length was left out. */
    private MpregException refusal(long bytes) {
        int most = host.settings().maxFrame();
        return bytes > most
                ? MpregException.of(
                        ErrorCode.PAYLOAD_TOO_LARGE,
                        "the frame has "
                                + bytes
                                + " bytes, the node takes at most "
                                + most
                                + " (mpreg.transport.max-frame)",
                        Map.of("limit", most, "bytes", bytes))
                : host.memory().refusal("the frame");
    }

    @Override
    public void pong() {
        core.pong();
    }

    @Override
    public void failed(Throwable failure) {
        LOG.log(Level.DEBUG, "a client connection failed", LogText.of(failure));
        core.closed(String.valueOf(failure));
    }

    @Override
    public void closed(String reason) {
        core.closed(reason);
    }

    private void releaseMemory() {
        incompleteFrame.close();
        binary.close();
    }

    private void unregister() {
        handlers.close();
    }
}
