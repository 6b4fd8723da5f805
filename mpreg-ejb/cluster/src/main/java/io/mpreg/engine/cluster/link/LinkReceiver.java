package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.FrameHandler;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.text.LogText;
import java.io.ByteArrayOutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of a link. It joins chunks to frames, and detects that batches were lost.
 *
 * <p><b>Threads.</b> Handlers run under its lock, so none runs after {@link #close}.
 */
final class LinkReceiver {
    private static final Logger LOG = System.getLogger(LinkReceiver.class.getName());

    private final Member from;
    private final LinkContext context;
    private final IntFunction<@Nullable FrameHandler> handlers;
    private final Runnable interrupted;

    /** The incomplete frame of each lane. */
    private final Map<Integer, ByteArrayOutputStream> partial = new HashMap<>();

    private int version;
    private int epoch;
    private int sequence;
    private long failures;
    private boolean closed;

    LinkReceiver(
            Member from,
            LinkContext context,
            IntFunction<@Nullable FrameHandler> handlers,
            Runnable interrupted) {
        this.from = from;
        this.context = context;
        this.handlers = handlers;
        this.interrupted = interrupted;
    }

    synchronized void receive(byte[] bytes, int offset, int length) {
        if (closed) {
            return;
        }
        context.counter(LinkCounter.BYTES_IN).add(length);
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
            int lane = readHeader(in);
            while (in.hasRemaining()) {
                int type = in.get() & 0xFF;
                int flags = in.get() & (LinkBatch.CONTINUED | LinkBatch.MORE);
                int size = in.getChar();
                int at = in.position();
                in.position(at + size);
                if (flags == 0) {
                    dispatch(type, bytes, at, size);
                } else {
                    assemble(lane, type, flags, bytes, at, size);
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            failed("a batch", e);
            interrupt();
        }
    }

    static boolean isOfLane(Lane lane, byte[] batch, int offset, int length) {
        return length >= LinkBatch.HEADER && batch[offset + 2] == lane.ordinal();
    }

    /* Returns the lane. The header of a later version may be longer. */
    private int readHeader(ByteBuffer in) {
        int start = in.position();
        int itsVersion = in.get() & 0xFF;
        int headerSize = in.get() & 0xFF;
        if (itsVersion == 0 || headerSize < LinkBatch.HEADER) {
            throw new IllegalArgumentException("the header is malformed");
        }
        int lane = in.get();
        int itsEpoch = in.getInt();
        int itsSequence = in.getInt();
        context.clock.observe(in.getLong());
        in.position(start + headerSize);
        if (version != 0 && (itsEpoch != epoch || itsSequence != sequence + 1)) {
            interrupt();
        }
        version = itsVersion;
        epoch = itsEpoch;
        sequence = itsSequence;
        return lane;
    }

    private void assemble(int lane, int type, int flags, byte[] bytes, int at, int size) {
        if ((flags & LinkBatch.CONTINUED) == 0) {
            discard(lane);
            partial.put(lane, new ByteArrayOutputStream());
        }
        ByteArrayOutputStream frame = partial.get(lane);
        if (frame == null) {
            // The frame began before an interruption.
            return;
        }
        if (frame.size() + (long) size > Math.min(context.budget.limit(), 1 << 30)) {
            throw new IllegalArgumentException("a frame is larger than mpreg.node.memory");
        }
        frame.write(bytes, at, size);
        context.memory.add(size);
        if ((flags & LinkBatch.MORE) == 0) {
            discard(lane);
            dispatch(type, frame.toByteArray(), 0, frame.size());
        }
    }

    private void dispatch(int type, byte[] bytes, int at, int size) {
        FrameHandler handler = handlers.apply(type);
        if (handler == null) {
            context.counter(LinkCounter.UNKNOWN_FRAMES).increment();
            return;
        }
        context.counter(LinkCounter.FRAMES_IN).increment();
        try {
            handler.handle(from, bytes, at, size);
        } catch (RuntimeException e) {
            failed("a frame of type " + type, e);
        }
    }

    private void failed(String what, RuntimeException cause) {
        context.counter(LinkCounter.FAILED_FRAMES).increment();
        if (Long.bitCount(++failures) == 1) {
            LOG.log(
                    Level.WARNING,
                    "MPREG-4001: "
                            + what
                            + " from node '"
                            + LogText.of(from.node())
                            + "' could not be handled and is skipped ("
                            + failures
                            + " so far)",
                    LogText.of(cause));
        }
    }

    private void interrupt() {
        discardAll();
        interrupted.run();
    }

    private void discard(int lane) {
        ByteArrayOutputStream frame = partial.remove(lane);
        if (frame != null) {
            context.memory.release(frame.size());
        }
    }

    private void discardAll() {
        List.copyOf(partial.keySet()).forEach(this::discard);
    }

    synchronized void close() {
        closed = true;
        discardAll();
    }
}
