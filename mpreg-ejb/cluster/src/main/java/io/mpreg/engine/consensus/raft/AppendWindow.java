package io.mpreg.engine.consensus.raft;

import java.util.ArrayDeque;

/**
 * The consecutive requests with entries that one follower has not confirmed. Further ones may
 * follow them within a bound. After a loss only one request is open until the follower confirms it,
 * so a silent follower does not get the whole window again and again.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class AppendWindow {
    /** A quarter of a follower's inbox. */
    private static final long MAX_BYTES = 4 << 20;

    private record Request(long flowNumber, long lastIndex, int bytes) {}

    private final ArrayDeque<Request> open = new ArrayDeque<>();
    private long bytes;
    private boolean probing;

    /**
     * Notes a request that is on its way, with the entries after {@code previous} up to {@code
     * last}.
     */
    void sent(long flowNumber, long previous, long last, int size) {
        if (!open.isEmpty() && previous != end()) {
            lost();
        }
        open.add(new Request(flowNumber, last, size));
        bytes += size;
    }

    void confirmed(long index) {
        while (!open.isEmpty() && open.element().lastIndex <= index) {
            bytes -= open.remove().bytes;
            probing = false;
        }
    }

    /** Gives up the open requests. */
    void lost() {
        open.clear();
        bytes = 0;
        probing = true;
    }

    /** Returns whether a request was sent while the oldest open one was unanswered. */
    boolean wasSentAhead(long flowNumber) {
        return !open.isEmpty() && flowNumber > open.element().flowNumber;
    }

    /** Returns whether a request may follow the open ones. */
    boolean canExtend() {
        return !probing
                && !open.isEmpty()
                && open.size() < EntryPacer.MAX_ENTRIES
                && bytes < MAX_BYTES;
    }

    /** Returns the last index of the open requests, or 0. */
    long end() {
        return open.isEmpty() ? 0 : open.getLast().lastIndex;
    }
}
