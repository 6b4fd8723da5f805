package io.mpreg.network.federation;

import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.ws.CloseCode;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that another cluster's gateway has opened.
 *
 * <p><b>Threads.</b> Frames arrive one at a time; everything else is safe for any thread.
 */
final class AcceptedSocket implements Channel, FrameReceiver {

    private final Channel channel;
    private final Executor threads;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private volatile @Nullable LinkListener listener;

    AcceptedSocket(Channel channel, Executor threads) {
        this.channel = channel;
        this.threads = threads;
    }

    void deliverTo(LinkListener to) {
        listener = to;
        onEnd(to::closed);
    }

    /** Runs an action with the reason once the socket has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // the actions do not throw
    void onEnd(Consumer<String> action) {
        ended.thenAccept(action);
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        // An application's interrupted thread must not fail the link that all others share.
        boolean interrupted = Thread.interrupted();
        try {
            channel.send(frame, sent);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close(int code, String reason) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        Runnable close =
                () -> {
                    ended.complete(reason);
                    channel.close(code, reason);
                };
        try {
            // A container may wait until it can write the close frame.
            threads.execute(close);
        } catch (IllegalStateException | RejectedExecutionException stopping) {
            close.run();
        }
    }

    @Override
    public void frame(byte[] frame) {
        if (!closing.get()) {
            Objects.requireNonNull(listener).frame(frame);
        }
    }

    @Override
    public void skipped(byte[] prefix, long bytes) {
        close(CloseCode.TOO_BIG, "a frame is longer than " + LinkListener.MAX_FRAME + " bytes");
    }

    @Override
    public void pong() {
        // The link has heartbeats of its own.
    }

    @Override
    public void failed(Throwable failure) {
        closed("the connection was cut");
    }

    @Override
    public void closed(String reason) {
        ended.complete(reason);
    }
}
