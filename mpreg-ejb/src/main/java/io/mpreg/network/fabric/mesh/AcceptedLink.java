package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.CloseCode;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A connection that another node has dialled. This node only writes to it: after the handshake it
 * reads nothing but a goodbye.
 *
 * <p><b>Threads.</b> Frames arrive one at a time; everything else is safe for any thread.
 */
final class AcceptedLink implements FrameReceiver {
    private final MeshContext context;
    private final MeshLog log;
    private final Channel channel;
    private final String host;
    private final Admission admission;
    private final MeshHandshake handshake;
    private final LinkWriter writer;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean answered;
    private volatile Runnable onGoodbye = () -> {};

    /** The decision about a proven peer. */
    interface Admission {
        /** Admits the peer and sends it the answer, or refuses it. */
        void admit(AcceptedLink link, MeshHandshake.Proven proven, byte[] answer)
                throws PeerRefusedException;
    }

    AcceptedLink(
            MeshContext context, MeshLog log, Channel channel, String host, Admission admission) {
        this.context = context;
        this.log = log;
        this.channel = channel;
        this.host = host;
        this.admission = admission;
        this.handshake = context.handshake(false);
        this.writer = new LinkWriter(channel, this::close);
    }

    LinkWriter writer() {
        return writer;
    }

    void onGoodbye(Runnable action) {
        onGoodbye = action;
    }

    boolean isOpen() {
        return !closed.get();
    }

    @Override
    public void frame(byte[] frame) {
        if (answered || closed.get()) {
            if (frame.length > 0 && frame[0] == MeshCodec.GOODBYE) {
                onGoodbye.run();
            }
            return;
        }
        try {
            if (handshake.isChallenged()) {
                answered = true;
                admission.admit(this, handshake.readIdentity(frame), handshake.identity(""));
                channel.blockOn(context.threads(), context.platform().clock()::nanos);
            } else {
                handshake.readChallenge(frame);
                writer.send(handshake.challenge());
            }
        } catch (PeerRefusedException e) {
            refuse(e);
        } catch (IOException | RuntimeException e) {
            log.debug("a handshake failed", LogText.of(e));
            refuse(
                    new PeerRefusedException(
                            "the handshake is not that of a node; clients connect to /mpreg/ws"));
        }
    }

    private void refuse(PeerRefusedException refusal) {
        answered = true;
        context.counters().refused.increment();
        log.refusal("the caller at " + host, refusal);
        writer.send(refusal.toFrame());
        writer.whenIdle(() -> close(CloseCode.POLICY, "refused as a member"));
    }

    /** Closes the link without blocking and without calling back. */
    void close() {
        close(CloseCode.GOING_AWAY, "the link has ended");
    }

    private void close(int code, String reason) {
        if (closed.compareAndSet(false, true)) {
            // A container may wait until it can write the close frame.
            context.threads()
                    .execute(
                            () -> {
                                writer.close();
                                channel.close(code, reason);
                            });
        }
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        close(CloseCode.TOO_BIG, "the frame is too long for a handshake");
    }

    @Override
    public void pong() {
        // Signs of life count on the link that this node reads.
    }

    @Override
    public void failed(Throwable failure) {
        close();
    }

    @Override
    public void closed(String reason) {
        close();
    }
}
