package io.mpreg.engine.consensus.raft;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The frames that wait for a replica. A follower forces its disk for each request, so consecutive
 * requests that have piled up are taken as one. Otherwise a disk that is slower than the leader's
 * would fall behind by the whole send window.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReplicaInbox {
    private static final long MAX_BYTES = 16 << 20;
    private static final int FRAME_OVERHEAD = 256;

    private record Waiting(RaftFrame frame, long weight) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    synchronized boolean isFull() {
        return bytes > MAX_BYTES;
    }

    synchronized void add(RaftFrame frame, int size) {
        long weight = (long) size + FRAME_OVERHEAD;
        waiting.add(new Waiting(frame, weight));
        bytes += weight;
    }

    /** Takes the next frame, or returns null if it was taken with an earlier one. */
    synchronized @Nullable RaftFrame take() {
        RaftFrame taken = null;
        while (!waiting.isEmpty()) {
            RaftFrame next = waiting.element().frame;
            RaftFrame longer = taken == null ? next : taken.joinedWith(next);
            if (longer == null) {
                break;
            }
            taken = longer;
            bytes -= waiting.remove().weight;
        }
        return taken;
    }
}
