package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sender of call frames. A frame for a full lane waits here, not yet encoded. Each belongs to
 * an attempt, so the limits of requests bound their number.
 *
 * <p><b>Threads.</b> Thread-safe. It calls neither the cluster nor a frame under a lock.
 */
final class CallSender {
    /** A frame that is encoded when its turn comes. */
    interface Frame {
        FrameType type();

        BinaryWriter encode();

        /** Returns false if the frame is no longer to be sent. */
        default boolean isWanted() {
            return true;
        }

        /**
         * Handles the end of the wait, unless the frame was withdrawn.
         *
         * @param sent false if the member has left or the frame was not wanted
         */
        default void left(boolean sent) {}
    }

    private final Cluster cluster;

    /** The frames for each member whose lane is full. Changed only under this object's lock. */
    private final Map<Member, ArrayDeque<Frame>> waiting = new ConcurrentHashMap<>();

    CallSender(Cluster cluster) {
        this.cluster = cluster;
    }

    void send(Member to, Frame frame) {
        if (!waiting.containsKey(to) && offer(to, frame)) {
            return;
        }
        boolean first;
        synchronized (this) {
            first = !waiting.containsKey(to);
            waiting.computeIfAbsent(to, member -> new ArrayDeque<>()).add(frame);
        }
        if (first) {
            drainLater(to);
        }
    }

    /** Sends a frame unless the lane is full. */
    SendResult trySend(Member to, FrameType type, BinaryWriter body) {
        return cluster.sendGathered(to, type, body.array(), body.size());
    }

    /** Removes a waiting frame; returns false if it may have been sent. */
    synchronized boolean withdraw(Member to, Frame frame) {
        ArrayDeque<Frame> frames = waiting.get(to);
        return frames != null && frames.remove(frame);
    }

    synchronized int waiting() {
        return waiting.values().stream().mapToInt(ArrayDeque::size).sum();
    }

    private boolean offer(Member to, Frame frame) {
        SendResult result = frame.isWanted() ? trySend(to, frame.type(), frame.encode()) : null;
        if (result == SendResult.FULL) {
            return false;
        }
        frame.left(result == SendResult.QUEUED);
        return true;
    }

    private void drainLater(Member to) {
        cluster.whenWritable(to, Lane.CALLS, () -> drain(to));
    }

    private void drain(Member to) {
        ArrayDeque<Frame> frames = Objects.requireNonNull(waiting.get(to));
        Frame next;
        do {
            synchronized (this) {
                next = frames.poll();
                if (next == null) {
                    waiting.remove(to);
                    return;
                }
            }
        } while (offer(to, next));
        synchronized (this) {
            frames.addFirst(next);
        }
        drainLater(to);
    }
}
