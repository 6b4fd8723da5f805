package io.mpreg.web.socket;

import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Interruptible;
import io.mpreg.concurrent.TaskProperties;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.CloseFrame;
import io.mpreg.wire.ws.FrameDecoder;
import io.mpreg.wire.ws.Opcode;
import io.mpreg.wire.ws.ProtocolViolation;
import jakarta.enterprise.concurrent.ManagedExecutors;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpUpgradeHandler;
import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel that reads and writes WebSocket frames itself, over Open Liberty's upgraded streams.
 *
 * <p>Liberty's own WebSockets read 8 KiB at a time, with two thread hops each. This class reads all
 * available bytes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; Liberty reads with one at a time.
 */
public final class StreamChannel
        implements HttpUpgradeHandler, ReadListener, FrameDecoder.Sink, Channel {

    private static final Logger LOG = System.getLogger(StreamChannel.class.getName());

    /** Time that the peer has to answer a close frame, and the container to close. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** A read of this size suggests that more data is available. */
    private static final int READ_AGAIN_BYTES = 8 << 10;

    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Interruptible releasing = new Interruptible(this::closeConnection);
    private @Nullable Setup setup;
    private @Nullable WebConnection connection;
    private @Nullable ServletInputStream input;
    private @Nullable StreamOutput output;

    /** Null once further input is ignored. */
    private @Nullable FrameDecoder decoder;

    private volatile @Nullable FrameReceiver receiver;
    private final AtomicBoolean watching = new AtomicBoolean();
    private volatile @Nullable Future<?> watch;
    private volatile @Nullable Future<?> closeTimer;

    /** Creates an unconfigured channel, for the container. */
    public StreamChannel() {}

    /**
     * The dependencies of a channel, which the container cannot pass to its constructor.
     *
     * @param acceptor creates the receiver of incoming frames
     * @param timer enforces the send and close timeouts
     */
    public record Setup(
            ChannelOptions options,
            Function<Channel, FrameReceiver> acceptor,
            ReadBuffers buffers,
            ScheduledExecutorService timer) {}

    /** Supplies the dependencies. Must precede {@link #init}. */
    public void configure(Setup as) {
        setup = as;
    }

    private Setup setup() {
        return Objects.requireNonNull(setup);
    }

    private StreamOutput output() {
        return Objects.requireNonNull(output);
    }

    @Override
    public void init(WebConnection made) {
        connection = made;
        try {
            input = made.getInputStream();
            Headroom headroom = new Headroom(new SecureRandom());
            int data = setup().options().opcode();
            StreamOutput out =
                    new StreamOutput(made.getOutputStream(), data, headroom, this::failed);
            output = out;
            made.getOutputStream().setWriteListener(out);
            decoder = setup().options().decoder(this);
            open();
            Objects.requireNonNull(input).setReadListener(this);
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    private void open() {
        try {
            receiver = setup().acceptor().apply(this);
        } catch (MpregException e) {
            close(CloseCode.TRY_LATER, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void onDataAvailable() {
        byte[] buffer = setup().buffers().take();
        try {
            ServletInputStream from = Objects.requireNonNull(input);
            int read = buffer.length;
            // More data rarely follows a short read, and Liberty checks for it anyway.
            while (read >= READ_AGAIN_BYTES
                    && !ended.get()
                    && from.isReady()
                    && (read = from.read(buffer)) > 0) {
                take(buffer, read);
            }
        } catch (IOException | RuntimeException | Error e) {
            failed(e);
        } finally {
            setup().buffers().release(buffer);
        }
    }

    private void take(byte[] bytes, int count) {
        FrameReceiver to = receiver;
        if (to == null) {
            decode(bytes, count);
        } else {
            to.together(() -> decode(bytes, count));
            FrameDecoder frames = decoder;
            if (frames != null && frames.isWithinMessage()) {
                // A long message takes time, so partial data counts as a sign of life.
                to.pong();
            }
        }
    }

    private void decode(byte[] bytes, int count) {
        FrameDecoder frames = decoder;
        if (frames == null) {
            return;
        }
        try {
            frames.take(bytes, 0, count);
        } catch (ProtocolViolation e) {
            decoder = null;
            // Close the receiver first, so that it flushes its replies to earlier frames.
            closed(String.valueOf(e.getMessage()), e.closeCode());
            close(e.closeCode(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void message(byte[] bytes) {
        FrameReceiver to = receiver;
        if (to != null && !closing.get()) {
            to.frame(bytes);
        }
    }

    @Override
    public boolean reserve(long bytes) {
        FrameReceiver to = receiver;
        return to == null || to.reserve(bytes);
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        FrameReceiver to = receiver;
        if (to != null && !closing.get()) {
            to.skipped(prefix, bytes);
        }
    }

    @Override
    public void control(int opcode, byte[] payload) throws ProtocolViolation {
        switch (opcode) {
            case Opcode.PING -> output().pong(payload);
            case Opcode.PONG -> pong(payload);
            default -> {
                int code = CloseFrame.decode(payload).answerCode();
                closed("closed by the client with " + code, code);
                close(code, "");
                end();
            }
        }
    }

    private void pong(byte[] payload) {
        output().answered(ByteBuffer.wrap(payload));
        FrameReceiver to = receiver;
        if (to != null) {
            to.pong();
        }
    }

    @Override
    public void onAllDataRead() {
        failed(new IOException("the client has cut the connection"));
    }

    @Override
    public void onError(Throwable failure) {
        failed(failure);
    }

    /** Reports a failure to the receiver and ends the connection. */
    private void failed(Throwable failure) {
        closing.set(true);
        FrameReceiver ending = receiver;
        try {
            if (ending != null) {
                ending.failed(failure);
            }
        } finally {
            end();
        }
    }

    private void closed(String reason, int code) {
        FrameReceiver ending = receiver;
        if (ending != null) {
            ending.closed(reason, code);
        }
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        output().send(frame, sent);
        if (output().isBehind()) {
            watch();
        }
    }

    /*
     * Fails the connection if no message is written within the send timeout.
     */
    private void watch() {
        long before = output().written();
        if (!watching.compareAndSet(false, true)) {
            return;
        }
        Future<?> made =
                schedule(
                        () -> {
                            watching.set(false);
                            if (!ended.get() && output().isBehind()) {
                                if (output().written() == before) {
                                    failed(new IOException("a frame could not be sent"));
                                } else {
                                    watch();
                                }
                            }
                        },
                        setup().options().sendTimeout());
        watch = made;
        if (made == null) {
            watching.set(false);
        }
    }

    private @Nullable Future<?> schedule(Runnable action, Duration time) {
        // The calling thread may belong to an application that has published a message.
        Runnable task =
                ManagedExecutors.managedTask(action, TaskProperties.OUTLIVES_SUBMITTER, null);
        try {
            return setup().timer().schedule(task, time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "cannot schedule a timeout; the server is stopping", e);
            return null;
        }
    }

    @Override
    public void blockOn(Executor threads, LongSupplier nanos) {
        output().blockOn(threads, nanos);
    }

    @Override
    public boolean delaysShutdown() {
        return true;
    }

    @Override
    public void ping() {
        output().ping();
    }

    @Override
    public void probe(Runnable read) {
        output().probe(read);
    }

    @Override
    public void close(int code, String reason) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        output().close(new CloseFrame(code, reason).encode());
        if (code == CloseCode.GOING_AWAY) {
            // The application may be stopping, so a timer might never run.
            end();
        } else {
            endLater();
        }
    }

    private void endLater() {
        Future<?> later = schedule(this::end, CLOSE_TIMEOUT);
        closeTimer = later;
        if (later == null) {
            end();
        } else if (ended.get()) {
            later.cancel(false);
        }
    }

    /* Gives the connection back to the container. */
    private void end() {
        if (!ended.compareAndSet(false, true)) {
            return;
        }
        cancel(closeTimer);
        cancel(watch);
        StreamOutput out = output;
        if (out == null) {
            release();
        } else {
            out.end(this::release);
        }
    }

    private static void cancel(@Nullable Future<?> task) {
        if (task != null) {
            task.cancel(false);
        }
    }

    /*
     * Liberty cancels its pending read, and waits without a limit for that read's callback, which
     * may never come. After an interrupt it goes on closing.
     */
    private void release() {
        if (!releasing.run()) {
            LOG.log(
                    Level.INFO,
                    "the server did not close a connection within {0} s, and was interrupted",
                    CLOSE_TIMEOUT.toSeconds());
        }
    }

    private void closeConnection() {
        Future<?> limit = schedule(releasing::interrupt, CLOSE_TIMEOUT);
        try {
            Objects.requireNonNull(connection).close();
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "the connection was closed already", e);
        } finally {
            cancel(limit);
        }
    }

    @Override
    public void destroy() {
        closing.set(true);
        closed("the server has closed the connection", CloseCode.GOING_AWAY);
        StreamOutput out = output;
        if (out != null) {
            out.onError(new IOException("the server has closed the connection"));
        }
    }
}
