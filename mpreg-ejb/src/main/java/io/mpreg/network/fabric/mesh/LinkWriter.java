package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.transport.spi.Channel;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The frames that wait for a channel, which takes one at a time. While the channel is free, the
 * sending thread writes its frame itself.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Nothing is called under the lock.
 */
final class LinkWriter implements Channel.Sent {
    /** Twice the send window, so that only repetitions are ever dropped. */
    static final int MAX_BYTES = 8 << 20;

    private final Channel channel;
    private final Runnable onFailure;
    private final ArrayDeque<byte[]> frames = new ArrayDeque<>();
    private final ArrayDeque<Runnable> waiters = new ArrayDeque<>();
    private int bytes;
    private boolean inFlight;
    private boolean draining;
    private boolean closed;

    LinkWriter(Channel channel, Runnable onFailure) {
        this.channel = channel;
        this.onFailure = onFailure;
    }

    /** Sends a frame, or returns false if the link is closed or full. */
    boolean send(byte[] frame) {
        synchronized (this) {
            if (closed || bytes + frame.length > MAX_BYTES) {
                return false;
            }
            frames.add(frame);
            bytes += frame.length;
            if (draining || inFlight) {
                return true;
            }
            draining = true;
        }
        drain();
        return true;
    }

    /** Runs an action once all frames are written or lost. */
    void whenIdle(Runnable action) {
        synchronized (this) {
            if (!closed && (draining || inFlight)) {
                waiters.add(action);
                return;
            }
        }
        action.run();
    }

    @Override
    public void sent() {
        synchronized (this) {
            inFlight = false;
            if (draining) {
                return;
            }
            draining = true;
        }
        drain();
    }

    private void drain() {
        List<Runnable> due;
        while (true) {
            byte[] frame;
            synchronized (this) {
                if (inFlight || frames.isEmpty()) {
                    draining = false;
                    due = inFlight ? List.of() : takeWaiters();
                    break;
                }
                frame = frames.remove();
                bytes -= frame.length;
                inFlight = true;
            }
            write(frame);
        }
        due.forEach(Runnable::run);
    }

    /* An application's interrupted thread must not fail the link that all others share. */
    private void write(byte[] frame) {
        boolean interrupted = Thread.interrupted();
        try {
            channel.send(frame, this);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized List<Runnable> takeWaiters() {
        if (waiters.isEmpty()) {
            return List.of();
        }
        List<Runnable> due = List.copyOf(waiters);
        waiters.clear();
        return due;
    }

    @Override
    public void failed(String reason) {
        onFailure.run();
    }

    /** Drops the waiting frames. */
    void close() {
        synchronized (this) {
            closed = true;
            frames.clear();
        }
        takeWaiters().forEach(Runnable::run);
    }
}
