package io.mpreg.network.tcp;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameDecoder;
import io.mpreg.wire.ws.FrameHeadDecoder;
import io.mpreg.wire.ws.Opcode;
import io.mpreg.wire.ws.ProtocolViolation;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An admitted connection. The loop's thread decodes its frames and runs their receiver.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; one reads at a time.
 */
final class TcpChannel implements Channel, SelectorLoop.Handler, FrameDecoder.Sink {

    /** Time that the peer has to hang up after a close frame. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final LoopSocket socket;
    private final TcpContext context;
    private final Purpose purpose;
    private final TcpOutput output;
    private final FrameDecoder decoder;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile @Nullable FrameReceiver receiver;
    private final AtomicReference<@Nullable OpenProbe> probe = new AtomicReference<>();

    /** The number of probes; one is sent at a time. */
    private long probes;

    /** An unanswered probe, with the payload of its ping. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record OpenProbe(byte[] payload, Runnable read) {}

    private TcpChannel(LoopSocket socket, TcpContext context, Purpose purpose, int maxFrame) {
        this.socket = socket;
        this.context = context;
        this.purpose = purpose;
        this.output = new TcpOutput(socket, context);
        this.decoder =
                new FrameDecoder(
                        this,
                        FrameHeadDecoder.ofServer(),
                        "the TCP transport",
                        Opcode.BINARY,
                        maxFrame);
    }

    /**
     * Connects a socket to its service, and answers the preface.
     *
     * @throws io.mpreg.api.MpregException if the service or the limit of clients refuses; nothing
     *     is written then
     */
    static void open(
            LoopSocket socket, TcpContext context, Purpose purpose, TcpAdmission.Service service) {
        TcpChannel channel = new TcpChannel(socket, context, purpose, service.maxFrame());
        AtomicInteger open = context.counters().open(purpose);
        int limit = context.settings().maxClients();
        try {
            if (open.incrementAndGet() > limit && purpose == Purpose.CLIENT) {
                context.counters().overLimit.increment();
                throw MpregLimitException.of(
                        "the node has too many clients (" + TcpSettings.CONNECTIONS + ")", limit);
            }
            channel.receiver = service.acceptor().apply(channel);
        } catch (RuntimeException | Error e) {
            open.decrementAndGet();
            throw e;
        }
        socket.handleBy(channel);
        socket.watch(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        if (!socket.isOpen()) {
            socket.abort("the connection was closed during its admission");
        }
    }

    private FrameReceiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // the loop has allocated the buffer
    public void ready(int operations, ByteBuffer buffer) throws IOException {
        if ((operations & SelectionKey.OP_WRITE) != 0) {
            output.resume();
        }
        if ((operations & SelectionKey.OP_READ) == 0) {
            return;
        }
        int count = socket.stream().read(buffer);
        if (count < 0) {
            throw new EOFException("the peer has cut the connection");
        }
        if (count == 0 || closing.get()) {
            return;
        }
        if (purpose == Purpose.MEMBER) {
            takeAside(Arrays.copyOf(buffer.array(), count));
        } else {
            take(buffer.array(), count);
        }
    }

    /* A member sends only its proof, keepalives and a goodbye this way, and handling them may block. */
    private void takeAside(byte[] bytes) {
        socket.ignore(SelectionKey.OP_READ);
        Runnable task =
                () -> {
                    try {
                        take(bytes, bytes.length);
                        socket.watch(SelectionKey.OP_READ);
                    } catch (RuntimeException | Error e) {
                        SelectorLoop.report(e);
                        failed(e);
                    }
                };
        try {
            context.blocking().execute(task);
        } catch (RejectedExecutionException | IllegalStateException noThread) {
            // A stopping server creates no threads, and the hand-over still needs the link.
            task.run();
        }
    }

    private void take(byte[] bytes, int count) {
        receiver().together(() -> decode(bytes, count));
        if (decoder.isWithinMessage()) {
            // A long message takes time, so partial data counts as a sign of life.
            receiver().pong();
        }
    }

    private void decode(byte[] bytes, int count) {
        try {
            decoder.take(bytes, 0, count);
        } catch (ProtocolViolation e) {
            // Close the receiver first, so that it flushes its replies to earlier frames.
            receiver().closed(String.valueOf(e.getMessage()));
            close(e.closeCode(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void message(byte[] bytes) {
        if (!closing.get()) {
            receiver().frame(bytes);
        }
    }

    @Override
    public boolean reserve(long bytes) {
        return receiver().reserve(bytes);
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        if (!closing.get()) {
            receiver().skipped(prefix, bytes);
        }
    }

    @Override
    public void control(int opcode, byte[] payload) throws ProtocolViolation {
        switch (opcode) {
            case Opcode.PING -> output.pong(payload);
            case Opcode.PONG -> pong(payload);
            default -> {
                int code = CloseFrame.decode(payload).answerCode();
                receiver().closed("closed by the client with " + code, code);
                close(code, "");
            }
        }
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        output.send(frame, sent);
    }

    @Override
    public void ping() {
        // A peer may answer only the latest ping, so each one repeats the open probe.
        OpenProbe open = probe.get();
        output.ping(open == null ? new byte[0] : open.payload);
    }

    @Override
    public void probe(Runnable read) {
        probe.set(new OpenProbe(ByteBuffer.allocate(Long.BYTES).putLong(++probes).array(), read));
        ping();
    }

    private void pong(byte[] payload) {
        receiver().pong();
        OpenProbe open = probe.get();
        if (open != null && Arrays.equals(open.payload, payload)) {
            probe.set(null);
            open.read.run();
        }
    }

    @Override
    public void close(int code, String reason) {
        if (closing.compareAndSet(false, true)) {
            context.timers().schedule(CLOSE_TIMEOUT, () -> socket.abort(reason));
            output.close(new CloseFrame(code, reason));
        }
    }

    @Override
    public void failed(Throwable failure) {
        if (!ended.compareAndSet(false, true)) {
            return;
        }
        closing.set(true);
        context.counters().open(purpose).decrementAndGet();
        try {
            socket.close();
            output.discard();
        } finally {
            receiver().failed(failure);
        }
    }
}
