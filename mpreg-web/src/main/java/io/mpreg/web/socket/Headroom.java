package io.mpreg.web.socket;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how many bytes can be written to a connection without blocking.
 *
 * <p>Unread bytes sit in the socket buffers of both ends, which together hold more than {@link
 * #LIMIT}. A pong proves that the peer has read everything before its ping. Pings carry a random
 * number, so a peer cannot confirm bytes it has not read.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; frames are sent one at a time.
 */
final class Headroom {

    /** Maximum unconfirmed bytes for a blocking write. */
    static final int LIMIT = 32 << 10;

    /** Largest frame for a blocking write; larger frames would use up the headroom. */
    static final int MAX_INLINE_FRAME = LIMIT / 2;

    /** Above this, even a ping might block, so only the heartbeat sends them. */
    private static final int MAX_UNREAD_FOR_PING = 3 * LIMIT;

    /** Maximum unconfirmed bytes for non-blocking writes. */
    private static final int MAX_UNREAD = 32 * LIMIT;

    /** Size of a ping frame. */
    private static final int PING = 2 + Long.BYTES;

    private final RandomGenerator random;

    // Guarded by this.
    private long written;
    private long read;
    private boolean wanted;
    private @Nullable Mark asked;

    /** The action of the unanswered probe. Each later ping carries it. */
    private @Nullable Runnable probe;

    Headroom(RandomGenerator random) {
        this.random = random;
    }

    /** Counts a frame, and returns whether the calling thread may write it. */
    synchronized boolean admitInline(int bytes) {
        boolean small = bytes <= MAX_INLINE_FRAME;
        boolean fits = written - read + bytes <= LIMIT;
        wanted |= small;
        written += bytes;
        return small && fits;
    }

    /** Returns the payload of a ping to send with a blocking write, or null if none is due. */
    synchronized @Nullable ByteBuffer blockingPingDue() {
        long unread = written - read;
        if (!wanted || asked != null || unread < LIMIT / 2 || unread > MAX_UNREAD_FOR_PING) {
            return null;
        }
        return mark();
    }

    /** Counts the bytes of a non-blocking write. */
    synchronized void addWritten(int bytes) {
        written += bytes;
    }

    /** Returns whether a flush is certain not to block. */
    synchronized boolean canFlush() {
        return written - read <= LIMIT;
    }

    /** Returns whether writing must pause until the peer confirms more. */
    synchronized boolean isUsedUp() {
        return written - read > MAX_UNREAD;
    }

    /**
     * Returns whether an unanswered ping has left the buffer.
     *
     * @param kept the number of bytes still buffered
     */
    synchronized boolean expectsPong(int kept) {
        return asked != null && asked.written() + PING <= written - kept;
    }

    /** Returns the payload of a ping to send with a non-blocking write, or null if none is due. */
    synchronized @Nullable ByteBuffer pingDue(BooleanSupplier allowed) {
        return asked == null && written - read >= LIMIT / 2 && allowed.getAsBoolean()
                ? mark()
                : null;
    }

    /** Marks the current position and returns the payload for its ping. */
    synchronized ByteBuffer mark() {
        wanted = false;
        Mark mark = new Mark(random.nextLong(), written, probe);
        asked = mark;
        return ByteBuffer.allocate(Long.BYTES).putLong(mark.number()).flip();
    }

    /** Sets the action for the pong of any later ping. */
    synchronized void probe(Runnable action) {
        probe = action;
    }

    synchronized boolean isProbing() {
        return probe != null;
    }

    /** Handles a pong. Ignores it unless it answers the latest ping. */
    void answered(ByteBuffer carried) {
        Runnable proven = take(carried);
        if (proven != null) {
            proven.run();
        }
    }

    private synchronized @Nullable Runnable take(ByteBuffer carried) {
        Mark mark = asked;
        if (mark == null
                || carried.remaining() != Long.BYTES
                || carried.getLong(carried.position()) != mark.number()) {
            return null;
        }
        read = mark.written();
        asked = null;
        if (mark.probe() != null) {
            probe = null;
        }
        return mark.probe();
    }

    /** A ping's number, its position in the stream, and the probe that it answers. */
    private record Mark(long number, long written, @Nullable Runnable probe) {}
}
