package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.link.LinkCounter;
import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.wire.bin.BinaryWriter;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one user that wait, in order, for room in one lane to one member. The outbox books
 * their memory, and its {@link OutboxPolicy} bounds them. Frames for a member that has left are
 * discarded.
 *
 * <p><b>Threads.</b> Thread-safe. One thread at a time sends the waiting frames. It calls neither
 * the link, nor a frame, nor a repair under the lock.
 */
public final class MemberOutbox {

    private static final Logger LOG = System.getLogger(MemberOutbox.class.getName());

    /** The size at which a frame takes no more entries. */
    private static final int FRAME_BYTES = 56 << 10;

    /** The heap of a waiting frame beyond its body. */
    private static final int FRAME_OVERHEAD = 64;

    /** The frames that the caller of {@link #send} takes on: its earlier entries, and its frame. */
    private static final int INLINE_FRAMES = 2;

    private enum State {
        /** Nothing waits. */
        IDLE,
        /** Frames wait for the first thread that claims them. */
        DUE,
        /** A thread sends, or will once the lane has room. */
        CLAIMED
    }

    private final MemberLinks links;
    private final Member to;
    private final Lane lane;
    private final OutboxPolicy policy;
    private final Runnable flusher = this::flush;

    // Changed under the lock.
    private volatile State state = State.IDLE;
    private final ArrayDeque<OutboxFrame> frames = new ArrayDeque<>(2);
    private long bytes;
    private boolean awaitsRepair;

    /** The entries behind the last of the frames, and the type of their frame. */
    private BinaryWriter entries = new BinaryWriter();

    private @Nullable FrameType entriesType;

    MemberOutbox(MemberLinks links, Member to, Lane lane, OutboxPolicy policy) {
        this.links = links;
        this.to = to;
        this.lane = lane;
        this.policy = policy;
    }

    /**
     * Appends an entry of a kind and a number, with further fields. The entries that gather while a
     * worker wakes up share a frame. The caller may hold locks.
     */
    public void write(FrameType type, int kind, long number, Consumer<BinaryWriter> fields) {
        synchronized (this) {
            if (!hasRoom()) {
                return;
            }
            if (type != entriesType) {
                seal();
                entriesType = type;
            }
            fields.accept(entries.begin(kind).number(number));
            if (entries.end().size() >= FRAME_BYTES) {
                seal();
            }
            if (!becomesDue()) {
                return;
            }
        }
        links.workers().execute(flusher);
    }

    /** Appends a frame that a worker sends. The caller may hold locks. */
    public void add(OutboxFrame frame) {
        if (append(frame)) {
            links.workers().execute(flusher);
        }
    }

    /** Sends a frame behind the waiting ones, on the calling thread if that is possible. */
    public void send(OutboxFrame frame) {
        boolean tried = state == State.IDLE;
        if (tried && attempt(frame)) {
            return;
        }
        append(frame);
        if (claim()) {
            if (tried) {
                awaitRoom();
            } else {
                drain(INLINE_FRAMES);
            }
        }
    }

    /** Sends a body, which must not change afterwards, as {@link #send(OutboxFrame)} does. */
    public void send(FrameType type, byte[] body) {
        send(new Encoded(type, body));
    }

    /** Appends a frame in place of the waiting ones, which count as withdrawn and dropped. */
    public void replace(FrameType type, byte[] body) {
        synchronized (this) {
            while (!frames.isEmpty()) {
                book(-frames.remove().bytes());
                countDrop();
            }
        }
        add(new Encoded(type, body));
    }

    /** Removes a waiting frame; returns false if it may have been sent. */
    public synchronized boolean withdraw(OutboxFrame frame) {
        boolean removed = frames.remove(frame);
        if (removed) {
            book(-frame.bytes());
        }
        return removed;
    }

    /** Runs a task when all that waits now has left. */
    public void whenSent(Runnable task) {
        send(marker(task));
    }

    /** Returns a place in the order of the frames at which a task runs, and nothing is sent. */
    private static OutboxFrame marker(Runnable task) {
        return member -> {
            task.run();
            return SendResult.QUEUED;
        };
    }

    /** Sends the waiting frames on the calling thread, unless another one has begun to. */
    public void flush() {
        if (claim()) {
            drain(Integer.MAX_VALUE);
        }
    }

    /** Returns the number of waiting frames. */
    public synchronized int size() {
        return frames.size();
    }

    /** Returns whether the member has left and nothing waits. */
    boolean isObsolete() {
        return state == State.IDLE && !links.isOpen(to);
    }

    /** Returns whether the frame is the first, so that the caller must have it sent. */
    private boolean append(OutboxFrame frame) {
        synchronized (this) {
            if (frame.bytes() == 0 || hasRoom()) {
                seal();
                frames.add(frame);
                book(frame.bytes());
                return becomesDue();
            }
        }
        frame.left(false);
        return false;
    }

    /** Returns whether more bytes may wait, and otherwise counts a drop. */
    private boolean hasRoom() {
        // The reservation of nothing fails once the budget is exceeded.
        if (!awaitsRepair
                && (bytes < policy.granted()
                        || (bytes < policy.limit() && policy.memory().reserve(0)))) {
            return true;
        }
        awaitsRepair = policy.repair() != null;
        countDrop();
        return false;
    }

    private void countDrop() {
        policy.dropped().increment();
        links.increment(LinkCounter.OUTBOX_DROPPED);
    }

    private void book(int change) {
        bytes += change;
        if (change > 0) {
            policy.memory().add(change);
        } else if (change < 0) {
            policy.memory().release(-change);
        }
    }

    /** Makes a frame of the gathered entries. */
    private void seal() {
        if (entries.isEmpty()) {
            return;
        }
        frames.add(new Encoded(Objects.requireNonNull(entriesType), entries.toBytes()));
        book(frames.getLast().bytes());
        if (entries.size() > 2 * FRAME_BYTES) {
            entries = new BinaryWriter();
        } else {
            entries.clear();
        }
    }

    private boolean becomesDue() {
        boolean first = state == State.IDLE;
        if (first) {
            state = State.DUE;
        }
        return first;
    }

    private synchronized boolean claim() {
        boolean due = state == State.DUE;
        if (due) {
            state = State.CLAIMED;
        }
        return due;
    }

    /** Sends up to a number of frames, and leaves the others to a worker. */
    private void drain(int limit) {
        OutboxFrame sent = null;
        for (int left = limit; ; left--) {
            OutboxFrame frame;
            synchronized (this) {
                book(sent == null ? 0 : -sent.bytes());
                if (frames.isEmpty()) {
                    seal();
                }
                if (awaitsRepair && bytes == 0) {
                    awaitsRepair = false;
                    frames.addFirst(
                            marker(() -> Objects.requireNonNull(policy.repair()).accept(to)));
                }
                if (frames.isEmpty()) {
                    state = State.IDLE;
                    return;
                }
                if (left == 0) {
                    state = State.DUE;
                    break;
                }
                frame = frames.remove();
            }
            if (!attemptSafely(frame)) {
                synchronized (this) {
                    frames.addFirst(frame);
                }
                awaitRoom();
                return;
            }
            sent = frame;
        }
        links.workers().execute(flusher);
    }

    private void awaitRoom() {
        links.whenWritable(to, lane, () -> drain(Integer.MAX_VALUE));
    }

    /** Returns false if the lane is full. */
    private boolean attempt(OutboxFrame frame) {
        SendResult result = frame.isWanted() ? frame.send(to) : null;
        if (result == SendResult.FULL) {
            return false;
        }
        frame.left(result == SendResult.QUEUED);
        return true;
    }

    /* A frame that throws must not hold up those behind it. */
    private boolean attemptSafely(OutboxFrame frame) {
        try {
            return attempt(frame);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "MPREG-1500: a frame for another node has failed", e);
            countDrop();
            links.workers().execute(() -> frame.left(false));
            return true;
        }
    }

    private final class Encoded implements OutboxFrame {
        private final FrameType type;
        private final byte[] body;

        Encoded(FrameType type, byte[] body) {
            this.type = type;
            this.body = body;
        }

        @Override
        public SendResult send(Member member) {
            return links.send(member, lane, type, body);
        }

        @Override
        public int bytes() {
            return FRAME_OVERHEAD + body.length;
        }
    }
}
